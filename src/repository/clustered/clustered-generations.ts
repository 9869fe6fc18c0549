import { join } from "node:path";
import { CodedError, type RepositoryName, zoneText } from "../../base/index.ts";
import type { LocalPack } from "../../refs/index.ts";
import {
  type CheckOptions,
  type Generation,
  type HistoryEntry,
  layerOf,
  newestForClient,
  type Pack,
  type RepositoryStorage,
  type UnreadableEntry,
} from "../../storage/index.ts";
import type {
  CheckResult,
  CopiesRequest,
  CopiesResult,
  GarbageResult,
  Generations,
  PlacementChange,
  PurgeRequest,
  PurgeResult,
  RepositoryChange,
  RestoreChoice,
  RestoreResult,
} from "../generations.ts";
import type { RepositoryVersion } from "../repository-version.ts";
import { generationSizeBytes } from "./catalog-entry.ts";
import { purgeCache } from "./purge/purge-cache.ts";
import { type PurgeDeps, purgeRepository } from "./purge/purge-repository.ts";
import { ClusteredVersion, type ClusteredVersionDeps } from "./read/clustered-version.ts";
import { type CheckRepositoryDeps, checkRepository } from "./repair/check-repository.ts";
import { checkLocalCopies } from "./repair/local-copies.ts";
import { ScratchDirs } from "./scratch-dirs.ts";
import { checkSharedCatalog, type SharedCatalogDeps } from "./shared-catalog.ts";

export interface ClusteredGenerationsDeps extends PurgeDeps, CheckRepositoryDeps, SharedCatalogDeps, ClusteredVersionDeps {
  readonly storage: RepositoryStorage;
  /** Called after each change, to update the catalog. */
  readonly onChanged: (generation: Generation) => void;
}

/** The earlier generations of the repositories in the object store. */
export class ClusteredGenerations implements Generations {
  readonly #deps: ClusteredGenerationsDeps;

  constructor(deps: ClusteredGenerationsDeps) {
    this.#deps = deps;
  }

  storedPaths(signal: AbortSignal): AsyncIterable<readonly string[]> {
    return this.#deps.storage.repair.paths(signal);
  }

  async idOf({ relativePath }: RepositoryName, signal: AbortSignal): Promise<string | undefined> {
    return (await newestForClient(this.#deps.storage, relativePath, signal))?.repoId;
  }

  async history(
    { relativePath }: RepositoryName,
    from: number | undefined,
    limit: number,
    signal: AbortSignal,
  ): Promise<readonly RepositoryChange[]> {
    const entries = await this.#deps.storage.historyPastDamage(
      relativePath,
      { limit, skipsLeaseRecords: true, ...(from === undefined ? {} : { from }) },
      signal,
    );
    if (entries.length === 0) throw notFound(relativePath);
    return entries.map(changeOf);
  }

  async open({ relativePath }: RepositoryName, n: number, signal: AbortSignal): Promise<RepositoryVersion> {
    const generation = await this.#liveGeneration(relativePath, n, signal);
    return new ClusteredVersion(await this.#deps.cache.acquireGeneration(generation, signal), this.#deps);
  }

  async restore({ relativePath: path }: RepositoryName, choice: RestoreChoice, signal: AbortSignal): Promise<RestoreResult> {
    const { storage, cache } = this.#deps;
    const { generation: n, names, confirmed } = choice;
    const earlier = await this.#liveGeneration(path, n, signal);
    // After a lost race there is more than one.
    await using scratch = new ScratchDirs(cache);
    const copies = async (packs: readonly Pack[], limited: AbortSignal) => {
      const dir = await scratch.create(generationSizeBytes({ ...earlier, packs }));
      return await this.#download(earlier, packs, dir, limited).catch(withRestoreRemedy);
    };
    try {
      if (choice.isDryRun) return { generation: 0, plan: await storage.previewRestore({ path, earlier, names }, signal) };
      const { generation, plan } = await storage.restore({ path, earlier, names, confirmed, copies }, signal);
      this.#deps.onChanged(generation);
      return { generation: generation.n, plan };
    } catch (error) {
      if (CodedError.is(error, "artifact_missing")) throw notRetained(earlier, error);
      return locateDamage(error);
    }
  }

  check({ relativePath }: RepositoryName, options: CheckOptions, signal: AbortSignal): Promise<CheckResult> {
    return checkRepository(relativePath, options, this.#deps, signal);
  }

  checkCopies({ relativePath }: RepositoryName, request: CopiesRequest, signal: AbortSignal): Promise<CopiesResult> {
    return checkLocalCopies(relativePath, request, this.#deps, signal);
  }

  async collect({ relativePath }: RepositoryName, options: { readonly atOnce: boolean }, signal: AbortSignal): Promise<GarbageResult> {
    const { storage } = this.#deps;
    const [newest] = await storage.history(relativePath, { limit: 1 }, signal);
    if (!newest) throw notFound(relativePath);
    if (options.atOnce && newest.generation.state === "live") await this.#deps.prune(relativePath, signal);
    const { deleted, deletedBytes, heldBack, unaccounted } = await storage
      .collect(newest.generation.poolId, options, signal)
      .catch(locateDamage);
    return { deletedFiles: deleted, deletedBytes, heldBackFiles: heldBack, unaccountedFiles: unaccounted };
  }

  purge({ relativePath }: RepositoryName, request: PurgeRequest, signal: AbortSignal): Promise<PurgeResult> {
    return purgeRepository(relativePath, request, this.#deps, signal).catch(locateDamage);
  }

  purgeCache(relativePath: string, signal: AbortSignal): Promise<void> {
    return purgeCache(relativePath, this.#deps, signal);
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

  async #liveGeneration(path: string, n: number, signal: AbortSignal): Promise<Generation> {
    const [found] = await this.#deps.storage.historyPastDamage(path, { from: n, limit: 1 }, signal);
    if (!found) throw notFound(path);
    if ("unreadable" in found && found.unreadable === n) {
      throw new CodedError("corrupt", "the record of that generation is damaged or lost; choose another one from gitaly repo history", {
        relativePath: path,
        generation: n,
      });
    }
    if ("unreadable" in found || found.generation.n !== n)
      throw new CodedError("not_found", "the repository has no such generation", { relativePath: path, generation: n });
    const earlier = found.generation;
    if (earlier.state === "deleted") {
      throw new CodedError("invalid_argument", "the repository was removed in that generation; choose an earlier one", { generation: n });
    }
    return earlier;
  }

  async #download(generation: Generation, packs: readonly Pack[], dir: string, signal: AbortSignal): Promise<LocalPack[]> {
    const local: LocalPack[] = [];
    for (const [i, stored] of packs.entries()) {
      const { pack, index, bitmap, objectCount } = stored;
      const files = { packFile: join(dir, `${i}.pack`), indexFile: join(dir, `${i}.idx`), objectCount, layer: layerOf(stored) };
      await this.#deps.storage.fetchArtifact(generation, pack, files.packFile, signal);
      await this.#deps.storage.fetchArtifact(generation, index, files.indexFile, signal);
      const bitmapFile = join(dir, `${i}.bitmap`);
      if (bitmap) await this.#deps.storage.fetchArtifact(generation, bitmap, bitmapFile, signal);
      local.push(bitmap ? { ...files, bitmapFile } : files);
    }
    return local;
  }
}

function changeOf(entry: HistoryEntry | UnreadableEntry): RepositoryChange {
  if ("unreadable" in entry)
    return { generation: entry.unreadable, repoId: undefined, kind: "damaged", actor: "", node: "", writtenAtMs: 0, refs: undefined };
  const { generation, changes } = entry;
  const { n, repoId, change, writer, writtenAtMs } = generation;
  const refs = changes?.map(({ name, before, after }) => ({ name, oldOid: before?.oid, newOid: after?.oid }));
  return { generation: n, repoId, kind: change?.kind ?? "", actor: change?.actor ?? "", node: writer, writtenAtMs, refs };
}

/** Garbage collection has deleted what the generation needs, unless the store lost it. */
function notRetained({ path, n }: Generation, cause: CodedError): CodedError {
  return new CodedError(
    "not_found",
    "the generation is no longer retained: it was replaced longer ago than storage.retention, it was purged, or the store has lost one of its files",
    { relativePath: path, generation: n },
    { cause },
  );
}

/** A check covers only the files of the newest generation, so it is no remedy here. */
function withRestoreRemedy(cause: unknown): never {
  if (!CodedError.is(cause, "corrupt")) throw cause;
  const message = "a file of that generation is damaged; copy it from a backup, or choose another generation";
  throw new CodedError("corrupt", message, cause.fields, { cause });
}

function notFound(relativePath: string): CodedError {
  return new CodedError("repository_not_found", "repository not found", { relativePath });
}

/**
 * A rejection handler for an operator's command. Clients see only an error's message, and the damage may be in another repository of the
 * pool than the one that they named, so this adds to the message where it is.
 */
function locateDamage(error: unknown): never {
  if (!CodedError.is(error, "corrupt")) throw error;
  const { relativePath, path, generation, key } = error.fields;
  const location = Object.entries({ repository: relativePath ?? path, generation, key })
    .filter(([, value]) => value !== undefined)
    .map(([name, value]) => `${name}: ${value}`);
  throw location.length === 0 ? error : new CodedError("corrupt", `${error.message} (${location.join(", ")})`, error.fields);
}
