import { type ListedObject, listAll, type ObjectStore } from "../../objectstore/index.ts";
import { attachmentKey, inheritanceKey, lfsPrefix, parseLfsKey, withoutRecordKey } from "../lfs/lfs-keys.ts";
import { artifactsPrefix, parseArtifactName } from "../records/keys.ts";
import { withoutLabel } from "../records/labels.ts";

/** The files that a pool held when a collection began. */
export interface PoolFiles {
  /** By name. */
  readonly artifacts: ReadonlyMap<string, ListedObject>;
  readonly lfsObjects: readonly ListedObject[];
  /** The incarnations that have uploaded LFS objects, or artifacts in more than one transaction. Each of them must have had a record. */
  readonly written: ReadonlySet<string>;
  /** The incarnations that have or inherit LFS objects. */
  readonly withLfsObjects: ReadonlySet<string>;
}

export async function listPoolFiles(store: ObjectStore, poolId: string, signal: AbortSignal): Promise<PoolFiles> {
  const prefix = artifactsPrefix(poolId);
  const artifacts = new Map((await listAll(store, prefix, signal)).map((object) => [object.key.slice(prefix.length), object]));
  const lfsObjects = await listAll(store, lfsPrefix(poolId), signal);
  const withLfsObjects = new Set(lfsObjects.flatMap(({ key }) => parseLfsKey(key)?.repoId ?? []));
  const written = incarnationsWithSeveralTransactions(artifacts.keys());
  const keys = new Set(lfsObjects.map(({ key }) => key));
  for (const key of keys) {
    const repoId = parseLfsKey(key)?.repoId;
    if (repoId === undefined || keys.has(withoutRecordKey({ poolId, repoId }))) continue;
    // Only these are otherwise written before the first record.
    if (key !== inheritanceKey({ poolId, repoId }) && key !== attachmentKey({ poolId, repoId }, "custom-hooks")) written.add(repoId);
  }
  return { artifacts, lfsObjects, written, withLfsObjects };
}

function incarnationsWithSeveralTransactions(names: Iterable<string>): Set<string> {
  const transactions = new Map<string, string>();
  const incarnations = new Set<string>();
  for (const name of names) {
    const parts = parseArtifactName(name);
    if (!parts) continue;
    const transaction = withoutLabel(parts.txid);
    if ((transactions.get(parts.repoId) ?? transaction) !== transaction) incarnations.add(parts.repoId);
    transactions.set(parts.repoId, transaction);
  }
  return incarnations;
}
