import { type BackupReader, CodedError, type RepositoryName, zoneText } from "../../base/index.ts";
import {
  type Artifact,
  type Backup,
  type Generation,
  type HistoryEntry,
  ifDamaged,
  newestForClient,
  type Pack,
  type RepositoryStorage,
  type UnreadableEntry,
} from "../../storage/index.ts";
import type {
  BackupChoice,
  BackupRestoreResult,
  CheckRequest,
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
import { restoredHooks } from "./attachments/restored-hooks.ts";
import { PackCopies } from "./pack-copies.ts";
import { purgeCache } from "./purge/purge-cache.ts";
import { type PurgeDeps, purgeRepository } from "./purge/purge-repository.ts";
import { ClusteredVersion, type ClusteredVersionDeps } from "./read/clustered-version.ts";
import { type CheckRepositoryDeps, checkRepository } from "./repair/check-repository.ts";
import { checkLocalCopies } from "./repair/local-copies.ts";
import { type RestoreFromBackupDeps, restoreFromBackup } from "./restore-from-backup.ts";
import { checkSharedCatalog, type SharedCatalogDeps } from "./shared-catalog.ts";

export interface ClusteredGenerationsDeps extends PurgeDeps, CheckRepositoryDeps, SharedCatalogDeps, ClusteredVersionDeps {
  readonly storage: RepositoryStorage;
  readonly attachments: RestoreFromBackupDeps["attachments"];
  /** Called after each change, to update the catalog. */
  readonly onChanged: (generation: Generation) => void;
  /** Called with the newest generation after a repair, to correct the catalog. */
  readonly onRepaired: (generation: Generation) => void;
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
    const { storage, cache, attachments } = this.#deps;
    const { generation: n, names, confirmed } = choice;
    const earlier = await this.#liveGeneration(path, n, signal);
    const fetch = (artifact: Artifact, file: string, limited: AbortSignal) =>
      storage.fetchArtifact(earlier, artifact, file, limited).catch(withRestoreRemedy);
    await using packs = new PackCopies(fetch, cache);
    const copies = (wanted: readonly Pack[], limited: AbortSignal) => packs.copy(wanted, limited);
    const live = await storage.newest(path, signal).catch(ifDamaged(undefined));
    const { addsHooks, attach } = await restoredHooks({ earlier, live, names }, attachments, attachments, signal);
    try {
      if (choice.isDryRun)
        return { generation: 0, plan: { ...(await storage.previewRestore({ path, earlier, names }, signal)), addsHooks } };
      const { generation, plan } = await storage.restore({ path, earlier, names, confirmed, copies, attach }, signal);
      this.#deps.onChanged(generation);
      return { generation: generation.n, plan: { ...plan, addsHooks } };
    } catch (error) {
      if (CodedError.is(error, "artifact_missing")) throw notRetained(earlier, error);
      return locateDamage(error);
    }
  }

  async restoreFromBackup({ relativePath }: RepositoryName, choice: BackupChoice, signal: AbortSignal): Promise<BackupRestoreResult> {
    const backup = await this.#openBackup(choice.backup, signal);
    return await restoreFromBackup(relativePath, choice, backup, this.#deps, signal).catch(locateDamage);
  }

  async check({ relativePath }: RepositoryName, request: CheckRequest, signal: AbortSignal): Promise<CheckResult> {
    const backup = request.backup && (await this.#openBackup(request.backup, signal));
    const result = await checkRepository(relativePath, { content: request.content, repair: request.repair, backup }, this.#deps, signal);
    // A record that was copied back leaves no other trace. The check has reported one that is still unreadable.
    const newest = request.repair ? await this.#deps.storage.newest(relativePath, signal).catch(() => undefined) : undefined;
    if (newest) this.#deps.onRepaired(newest);
    return result;
  }

  checkCopies({ relativePath }: RepositoryName, request: CopiesRequest, signal: AbortSignal): Promise<CopiesResult> {
    return checkLocalCopies(relativePath, request, this.#deps, signal);
  }

  async collect({ relativePath }: RepositoryName, options: { readonly atOnce: boolean }, signal: AbortSignal): Promise<GarbageResult> {
    const { storage } = this.#deps;
    const [newest] = await storage.history(relativePath, { limit: 1, skipsRefs: true }, signal);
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
    const [found] = await this.#deps.storage.historyPastDamage(path, { from: n, limit: 1, skipsRefs: true }, signal);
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

  #openBackup(reader: BackupReader, signal: AbortSignal): Promise<Backup> {
    const { storage, cache } = this.#deps;
    return storage.openBackup(reader, (neededBytes) => cache.quarantine(neededBytes), signal);
  }
}

function changeOf(entry: HistoryEntry | UnreadableEntry): RepositoryChange {
  if ("unreadable" in entry)
    return { generation: entry.unreadable, repoId: undefined, kind: "damaged", actor: "", node: "", writtenAtMs: 0, refs: undefined };
  const { generation, changes, omitsLosses, previous } = entry;
  const { n, repoId, change, writer, writtenAtMs } = generation;
  const refs = changes?.map(({ name, before, after }) => ({ name, oldOid: before?.oid, newOid: after?.oid }));
  return {
    generation: n,
    repoId,
    kind: change?.kind ?? "",
    actor: change?.actor ?? "",
    node: writer,
    writtenAtMs,
    refs,
    omitsLosses,
    previous,
  };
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
  const message = "a file of that generation is damaged; restore it with --from BACKUP, or choose another generation";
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
