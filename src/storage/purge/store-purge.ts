import { CodedError } from "../../base/index.ts";
import { inBatches, type ListedObject, listAll, readStoreTime } from "../../objectstore/index.ts";
import type { ObjectFormat } from "../../refs/index.ts";
import { fetchArtifactFile } from "../artifacts/fetch-artifact.ts";
import { listPoolFiles } from "../collect/pool-files.ts";
import { type Member, PoolMembers, type PoolMembersOptions } from "../collect/pool-members.ts";
import type { ChangeDeps } from "../commit/change-repository.ts";
import { forksOfAcceptedKey, parseLfsKey } from "../lfs/lfs-keys.ts";
import { ifDamaged } from "../records/damage-error.ts";
import type { Artifact, Generation } from "../records/generation.ts";
import { firstOfIncarnation } from "../records/incarnation-span.ts";
import {
  artifactsPrefix,
  encodeRepositoryPath,
  forkMarkersPrefix,
  markersPrefix,
  parseMarkerName,
  purgeTimesPrefix,
  tombstonesPrefix,
} from "../records/keys.ts";

/** The copies of some LFS objects in a pool. */
interface LfsCopies {
  /** The objects of which there is any copy. */
  readonly found: readonly string[];
  /** Contents and unverified uploads that the purge deletes. */
  readonly contentKeys: readonly string[];
  readonly receiptKeys: readonly string[];
  /** The other repositories that keep a copy. */
  readonly holders: readonly string[];
  /** Copies that stay although no repository is known to keep them. */
  readonly strayKeys: readonly string[];
}

/** A pool that a path uses or has used. */
export interface UsedPool {
  readonly path: string;
  readonly poolId: string;
  readonly objectFormat: ObjectFormat;
  /** The incarnations of the path in this pool. */
  readonly repoIds: ReadonlySet<string>;
  /** The incarnations that those were forked from. */
  readonly ancestors: ReadonlySet<string>;
}

/** What a purge needs of the store, besides a collection. Errors: `store_unavailable`, `corrupt`. */
export interface StorePurge {
  /** The pools of every repository that ever had this path. Empty if there never was one. */
  poolsOf(path: string, signal: AbortSignal): Promise<readonly UsedPool[]>;

  /** Records that the path's incarnations were purged now, so that purges of their forks do not retain their earlier generations. */
  recordPurge(pool: UsedPool, signal: AbortSignal): Promise<void>;

  /** All artifacts of the pool. Errors: `conflict` while a repository is being created in it. */
  artifacts(pool: UsedPool, signal: AbortSignal): Promise<readonly HeldArtifact[]>;

  /** Streams an artifact into a new file, and verifies it. Errors: `artifact_missing`. */
  fetch(pool: UsedPool, artifact: Artifact, file: string, signal: AbortSignal): Promise<void>;

  /** Deletes the path's copies of LFS objects, and reports which other repositories have one. Errors: as `artifacts`. */
  deleteLfsObjects(pool: UsedPool, oids: readonly string[], signal: AbortSignal): Promise<LfsCopies>;

  /** The names of the pool's artifacts. */
  storedNames(pool: UsedPool, signal: AbortSignal): Promise<readonly string[]>;

  /** The ids of all incarnations that are known to have used the pool. */
  incarnations(pool: UsedPool, signal: AbortSignal): Promise<readonly string[]>;
}

export function createStorePurge(options: PoolMembersOptions, deps: ChangeDeps): StorePurge {
  const { store } = deps;
  const namesBelow = async (prefix: string, signal: AbortSignal) =>
    (await listAll(store, prefix, signal)).map(({ key }) => key.slice(prefix.length));
  return {
    poolsOf: (path, signal) => poolsOf(path, deps, signal),
    recordPurge: ({ poolId, repoIds }, signal) =>
      inBatches([...repoIds], (repoId) => store.put(purgeTimesPrefix(poolId) + repoId, new Uint8Array(), signal)),
    async artifacts(pool, signal) {
      const { files, holders } = await survey(pool, options, deps, signal);
      return [...files.artifacts].map(([name, { sizeBytes }]) => ({ name, sizeBytes, holders: holders.get(name) ?? [] }));
    },
    fetch: ({ poolId }, artifact, file, signal) => fetchArtifactFile(deps, poolId, artifact, file, signal),
    async deleteLfsObjects(pool, oids, signal) {
      const { files, members } = await survey(pool, options, deps, signal);
      await members.readEnded(pool.ancestors, signal);
      const copies = classifyCopies(pool, oids, files.lfsObjects, members.incarnations);
      // Receipts go first: one without its content would look like a lost object.
      for (const keys of [copies.receiptKeys, copies.contentKeys]) await inBatches(keys, (key) => store.delete(key, signal));
      return copies;
    },
    storedNames: ({ poolId }, signal) => namesBelow(artifactsPrefix(poolId), signal),
    async incarnations({ poolId, repoIds, ancestors }, signal) {
      const ids = [...repoIds, ...ancestors];
      // In this order, an incarnation that ends meanwhile is not missed.
      for (const prefixOf of [markersPrefix, forkMarkersPrefix, tombstonesPrefix]) {
        for (const name of await namesBelow(prefixOf(poolId), signal)) ids.push(parseMarkerName(name)?.repoId ?? name);
      }
      return ids;
    },
  };
}

async function poolsOf(path: string, deps: ChangeDeps, signal: AbortSignal): Promise<readonly UsedPool[]> {
  const pools = new Map<string, UsedPool>();
  // A lost record must not hide the incarnations before it.
  const readableUpTo = async (from: number) => {
    let found: Generation | undefined;
    for (let n = from; n > 0 && !found; n--) found = await deps.reader.slot(path, n, signal).catch(ifDamaged(undefined));
    return found;
  };
  for (let last = await readableUpTo((await deps.reader.newestNumber(encodeRepositoryPath(path), signal)) ?? 0); last; ) {
    const { n, poolId, repoId, objectFormat, ancestors } = await firstOfIncarnation(last, deps, signal);
    const known = pools.get(poolId);
    const incarnations = { repoIds: new Set(known?.repoIds).add(repoId), ancestors: new Set([...(known?.ancestors ?? []), ...ancestors]) };
    pools.set(poolId, { path, poolId, objectFormat, ...incarnations });
    last = await readableUpTo(n - 1);
  }
  return [...pools.values()];
}

async function survey({ path, poolId }: UsedPool, options: PoolMembersOptions, deps: ChangeDeps, signal: AbortSignal) {
  const storeTime = await readStoreTime(deps, signal);
  const files = await listPoolFiles(deps.store, poolId, signal);
  const holders = new Map<string, string[]>();
  const onRetained = (holder: string, names: Iterable<string>) => {
    for (const name of names) {
      const known = holders.get(name);
      if (known) known.push(holder);
      else holders.set(name, [holder]);
    }
  };
  const members = new PoolMembers(poolId, files, { ...options, purgedPath: path }, { ...deps, storeTime, onRetained });
  if (!(await members.readMarkers(signal))) {
    const message = "a fork of the repository is being created; try again, at the latest after storage.pending_timeout";
    throw new CodedError("conflict", message, { relativePath: path });
  }
  return { files, members, holders };
}

/** A purge deletes the copies of its own incarnations, and of those ancestors that have ended, which no other purge could reach. */
function classifyCopies(
  own: { readonly repoIds: ReadonlySet<string>; readonly ancestors: ReadonlySet<string> },
  oids: readonly string[],
  objects: readonly ListedObject[],
  incarnations: ReadonlyMap<string, Member>,
): LfsCopies {
  const wanted = new Set(oids);
  const present = new Map([...incarnations].flatMap(([repoId, member]) => ("path" in member ? [[repoId, member] as const] : [])));
  const [found, contentKeys, receiptKeys, holders, strayKeys]: [string[], string[], string[], string[], string[]] = [[], [], [], [], []];
  for (const { key } of objects) {
    const oid = /\/(?:files\/[0-9a-f]{2}|uploads)\/([0-9a-f]{64})/.exec(key)?.[1];
    const { repoId = "", kind } = parseLfsKey(key) ?? {};
    if (oid === undefined || !wanted.has(oid)) continue;
    const isReceipt = kind === "file" && forksOfAcceptedKey(key) !== undefined;
    const owner = present.get(repoId);
    const hasEnded = incarnations.get(repoId)?.state === "ended";
    if (!isReceipt) found.push(oid);
    if (own.repoIds.has(repoId) || (own.ancestors.has(repoId) && hasEnded)) (isReceipt ? receiptKeys : contentKeys).push(key);
    else if (!isReceipt) {
      const keepers = owner ? [owner] : [...present.values()].filter(({ ancestors }) => ancestors.includes(repoId));
      for (const { path } of keepers) holders.push(path);
      if (keepers.length === 0) strayKeys.push(key);
    }
  }
  return { found, contentKeys, receiptKeys, holders, strayKeys };
}

/** An artifact in the store. */
export interface HeldArtifact extends Artifact {
  /** The repositories whose retained generations reference it. The purged one retains only its newest. */
  readonly holders: readonly string[];
}
