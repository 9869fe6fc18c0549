import { join } from "node:path";
import { CodedError, type RepositoryName, zoneText } from "../../base/index.ts";
import type { RepositoryCache } from "../../cache/index.ts";
import type { LocalPack } from "../../refs/index.ts";
import type { Generation, HistoryEntry, Pack, RepositoryStorage, StorageUpkeep } from "../../storage/index.ts";
import type { CheckResult, GarbageResult, Generations, PlacementChange, RepositoryChange } from "../generations.ts";
import { ClusteredVersion, type ClusteredVersionDeps } from "./clustered-version.ts";
import { generationSizeBytes } from "./generation-size.ts";
import { checkSharedCatalog, type SharedCatalogDeps } from "./shared-catalog.ts";

export interface ClusteredGenerationsDeps extends ClusteredVersionDeps, SharedCatalogDeps {
  readonly storage: RepositoryStorage & StorageUpkeep;
  readonly cache: RepositoryCache;
  /** Drops the objects of a repository that no ref reaches. */
  readonly prune: (relativePath: string, signal: AbortSignal) => Promise<void>;
  /** Called after each change, so that the catalog learns of it. */
  readonly onChanged: (generation: Generation) => void;
}

/** How many generations a check follows back. */
const checkedGenerations = 1000;

/** The earlier generations of the repositories in the object store. */
export class ClusteredGenerations implements Generations {
  readonly #deps: ClusteredGenerationsDeps;

  constructor(deps: ClusteredGenerationsDeps) {
    this.#deps = deps;
  }

  async history(
    { relativePath }: RepositoryName,
    from: number | undefined,
    limit: number,
    signal: AbortSignal,
  ): Promise<readonly RepositoryChange[]> {
    const entries = await this.#deps.storage.history(relativePath, { limit, ...(from === undefined ? {} : { from }) }, signal);
    if (entries.length === 0) throw notFound(relativePath);
    return entries.map(changeOf);
  }

  async restore({ relativePath: path }: RepositoryName, n: number, signal: AbortSignal): Promise<number> {
    const { storage, cache } = this.#deps;
    const [found] = await storage.history(path, { from: n, limit: 1 }, signal);
    if (!found) throw notFound(path);
    if (found.generation.n !== n)
      throw new CodedError("not_found", "the repository has no such generation", { relativePath: path, generation: n });
    const earlier = found.generation;
    if (earlier.state === "deleted") {
      throw new CodedError("invalid_argument", "the repository was removed in that generation; choose an earlier one", { generation: n });
    }
    const quarantines: AsyncDisposable[] = [];
    const copies = async (packs: readonly Pack[], limited: AbortSignal) => {
      const quarantine = await cache.quarantine(generationSizeBytes({ ...earlier, packs }));
      quarantines.push(quarantine);
      return await this.#download(earlier, packs, quarantine.dir, limited);
    };
    try {
      const restored = await storage.restore({ path, earlier, copies }, signal);
      this.#deps.onChanged(restored);
      return restored.n;
    } catch (error) {
      throw CodedError.is(error, "artifact_missing") ? tooOld(earlier, error) : error;
    } finally {
      // After a lost race there is more than one.
      for (const quarantine of quarantines) await quarantine[Symbol.asyncDispose]();
    }
  }

  async check({ relativePath }: RepositoryName, { content }: { readonly content: boolean }, signal: AbortSignal): Promise<CheckResult> {
    const { storage, cache } = this.#deps;
    const newest = await storage.newest(relativePath, signal);
    if (!newest) throw notFound(relativePath);
    await using quarantine = await cache.quarantine();
    const scratch = content ? join(quarantine.dir, "file") : undefined;
    const stored = await storage.verify(newest, { generations: checkedGenerations, scratch }, signal);
    try {
      const { complaints, repairedFiles } = await this.#checkLocal(newest, signal);
      return { ...stored, problems: [...stored.problems, ...complaints], repairedFiles };
    } catch (error) {
      // Git cannot look at a repository of which the store has lost something. The problems say what.
      const problems = stored.problems.length > 0 ? stored.problems : damagedInStore(error);
      if (signal.aborted || problems.length === 0) throw error;
      return { ...stored, problems, repairedFiles: 0 };
    }
  }

  async collect({ relativePath }: RepositoryName, options: { readonly atOnce: boolean }, signal: AbortSignal): Promise<GarbageResult> {
    const { storage } = this.#deps;
    const [newest] = await storage.history(relativePath, { limit: 1 }, signal);
    if (!newest) throw notFound(relativePath);
    if (options.atOnce && newest.generation.state === "live") await this.#deps.prune(relativePath, signal);
    const { deleted, deletedBytes, heldBack, unaccounted } = await storage.collect(newest.generation.poolId, options, signal);
    return { deletedFiles: deleted, deletedBytes, heldBackFiles: heldBack, unaccountedFiles: unaccounted };
  }

  async setExpiry({ relativePath }: RepositoryName, expiresAtMs: number, signal: AbortSignal): Promise<void> {
    this.#deps.onChanged(await this.#deps.storage.setExpiry(relativePath, expiresAtMs, signal));
  }

  async setPlacement({ relativePath }: RepositoryName, { replicas, zone }: PlacementChange, signal: AbortSignal): Promise<void> {
    // The other nodes learn of a placement through the catalog.
    checkSharedCatalog(this.#deps);
    const settings = { ...(replicas !== undefined && { replicas }), ...(zone && { placement: zoneText(zone) }) };
    this.#deps.onChanged(await this.#deps.storage.changeSettings(relativePath, settings, signal));
  }

  /** Replaces damaged files of this node, and has git check every object and reference. */
  async #checkLocal(newest: Generation, signal: AbortSignal): Promise<{ complaints: readonly string[]; repairedFiles: number }> {
    const { cache } = this.#deps;
    await using lease = await cache.acquireGeneration(newest, signal);
    const repairedFiles = await cache.reportDamage(lease, signal);
    const complaints = await new ClusteredVersion(lease, this.#deps).complaints(signal);
    return { complaints: complaints.split("\n").filter((line) => line !== ""), repairedFiles };
  }

  async #download(generation: Generation, packs: readonly Pack[], dir: string, signal: AbortSignal): Promise<LocalPack[]> {
    const local: LocalPack[] = [];
    for (const [i, { pack, index, bitmap, objectCount }] of packs.entries()) {
      const files = { packFile: join(dir, `${i}.pack`), indexFile: join(dir, `${i}.idx`), objectCount };
      await this.#deps.storage.fetchArtifact(generation, pack, files.packFile, signal);
      await this.#deps.storage.fetchArtifact(generation, index, files.indexFile, signal);
      const bitmapFile = join(dir, `${i}.bitmap`);
      if (bitmap) await this.#deps.storage.fetchArtifact(generation, bitmap, bitmapFile, signal);
      local.push(bitmap ? { ...files, bitmapFile } : files);
    }
    return local;
  }
}

function changeOf({ generation, changes }: HistoryEntry): RepositoryChange {
  const { n, change, writer, writtenAtMs } = generation;
  const refs = changes?.map(({ name, before, after }) => ({ name, oldOid: before?.oid, newOid: after?.oid }));
  return { generation: n, kind: change?.kind ?? "", actor: change?.actor ?? "", node: writer, writtenAtMs, refs };
}

/** A download that does not match its name. Without `content`, only the need for the file shows this. */
function damagedInStore(error: unknown): readonly string[] {
  const artifact = CodedError.is(error, "corrupt") ? error.fields["artifact"] : undefined;
  return typeof artifact === "string" ? [`the store's file ${artifact} is damaged`] : [];
}

/** Garbage collection has deleted what the generation needs, so nothing is wrong with the store. */
function tooOld({ path, n }: Generation, cause: CodedError): CodedError {
  return new CodedError(
    "not_found",
    "the generation is no longer retained: it was replaced longer ago than storage.retention",
    { relativePath: path, generation: n },
    { cause },
  );
}

function notFound(relativePath: string): CodedError {
  return new CodedError("repository_not_found", "repository not found", { relativePath });
}
