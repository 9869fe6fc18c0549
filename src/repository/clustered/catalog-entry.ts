import { type CatalogChange, type CatalogEntry, type RepositorySource, removal } from "../../catalog/index.ts";
import type { Generation, RepositoryScan } from "../../storage/index.ts";

/** Builds the catalog's entry for a generation. */
export function catalogEntry(generation: Generation, refCount: number): CatalogEntry {
  return {
    path: generation.path,
    repoId: generation.repoId,
    objectFormat: generation.objectFormat,
    head: generation.head,
    generation: generation.n,
    sizeBytes: generationSizeBytes(generation),
    refCount,
    packCount: generation.packs.length,
    replicas: generation.settings.replicas,
    placement: generation.settings.placement,
    createdAtMs: generation.createdAtMs,
    updatedAtMs: generation.writtenAtMs,
    expiresAtMs: generation.expiresAtMs,
  };
}

/** The size of everything that a generation's manifest names, in bytes. */
export function generationSizeBytes(generation: Generation): number {
  let sizeBytes = generation.inlineRefTable.length;
  for (const table of generation.refTables) sizeBytes += table.sizeBytes;
  for (const { pack, index, reverseIndex, bitmap } of generation.packs) {
    sizeBytes += pack.sizeBytes + index.sizeBytes + (reverseIndex?.sizeBytes ?? 0) + (bitmap?.sizeBytes ?? 0);
  }
  return sizeBytes;
}

/** Lists the store's repositories as rows for the catalog. */
export function createRepositorySource(scan: RepositoryScan): RepositorySource {
  return {
    pages: (signal) => scan.pages(signal),
    hasNewer: (path, generation, signal) => scan.hasNewer(path, generation, signal),
    newest: async (repository, signal): Promise<CatalogChange | undefined> => {
      const newest = await scan.newest(repository, signal);
      if (!newest) return undefined;
      const { path, repoId, n, createdAtMs, writtenAtMs } = newest;
      if (newest.state === "deleted") return removal({ path, repoId, generation: n, createdAtMs, updatedAtMs: writtenAtMs });
      return { ...catalogEntry(newest, await scan.refCount(newest, signal)), removed: false };
    },
  };
}
