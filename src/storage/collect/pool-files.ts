import { attachmentKey } from "../attachment-key.ts";
import { artifactsPrefix, parseArtifactName } from "../keys.ts";
import { inheritanceKey, largeFilesPrefix, parseLargeFileKey } from "../large-files/large-file-keys.ts";
import { listAll } from "../list-all.ts";
import type { ListedObject, ObjectStore } from "../object-store.ts";

/** The files that a pool held when a collection began. */
export interface PoolFiles {
  /** By name. */
  readonly artifacts: ReadonlyMap<string, ListedObject>;
  readonly largeFiles: readonly ListedObject[];
  /** The lives that have uploaded LFS objects, or artifacts in more than one transaction. Each of them must have had a record. */
  readonly written: ReadonlySet<string>;
  /** The lives that have or inherit LFS objects. */
  readonly withLargeFiles: ReadonlySet<string>;
}

export async function listPoolFiles(store: ObjectStore, poolId: string, signal: AbortSignal): Promise<PoolFiles> {
  const prefix = artifactsPrefix(poolId);
  const artifacts = new Map((await listAll(store, prefix, signal)).map((object) => [object.key.slice(prefix.length), object]));
  const largeFiles = await listAll(store, largeFilesPrefix(poolId), signal);
  const withLargeFiles = new Set(largeFiles.flatMap(({ key }) => parseLargeFileKey(key)?.repoId ?? []));
  const written = livesWithSeveralTransactions(artifacts.keys());
  for (const { key } of largeFiles) {
    const repoId = parseLargeFileKey(key)?.repoId;
    if (repoId === undefined) continue;
    // Only these are written before the first record.
    if (key !== inheritanceKey({ poolId, repoId }) && key !== attachmentKey({ poolId, repoId }, "custom-hooks")) written.add(repoId);
  }
  return { artifacts, largeFiles, written, withLargeFiles };
}

function livesWithSeveralTransactions(names: Iterable<string>): Set<string> {
  const transactions = new Map<string, string>();
  const lives = new Set<string>();
  for (const name of names) {
    const parts = parseArtifactName(name);
    if (!parts) continue;
    if ((transactions.get(parts.repoId) ?? parts.txid) !== parts.txid) lives.add(parts.repoId);
    transactions.set(parts.repoId, parts.txid);
  }
  return lives;
}
