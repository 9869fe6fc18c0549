import { CodedError, randomHex } from "../../../base/index.ts";
import type { StoreDeps } from "../../../objectstore/index.ts";
import { oidLength } from "../../../refs/index.ts";
import { type HeldArtifact, parseArtifactName, type RepositoryStorage, type UsedPool } from "../../../storage/index.ts";
import type { PurgeRequest, PurgeResult } from "../../generations.ts";
import { ClusteredVersion, type ClusteredVersionDeps } from "../read/clustered-version.ts";
import { IndexSearch } from "./index-search.ts";
import { type PurgeCacheDeps, purgeCache } from "./purge-cache.ts";

export interface PurgeDeps extends ClusteredVersionDeps, Pick<PurgeCacheDeps, "hookCopies">, Pick<StoreDeps, "store" | "random"> {
  readonly storage: RepositoryStorage;
  /** Drops the objects of a repository that no ref reaches. */
  readonly prune: (relativePath: string, signal: AbortSignal) => Promise<void>;
  /** Has every other node purge its cache. Resolves with one line for each that did not. Default: there are no other nodes. */
  readonly purgeOtherCaches?: (relativePath: string, signal: AbortSignal) => Promise<readonly string[]>;
}

/** See `Generations.purge`. What it reports comes from a search of the store after the deletions. */
export async function purgeRepository(path: string, request: PurgeRequest, deps: PurgeDeps, signal: AbortSignal): Promise<PurgeResult> {
  const { storage, cache } = deps;
  if (await storage.newest(path, signal)) {
    await deps.prune(path, signal);
    await checkUnreachable(path, request.objects, deps, signal);
  }
  const pools = await storage.purge.poolsOf(path, signal);
  if (pools.length === 0) throw new CodedError("repository_not_found", "repository not found", { relativePath: path });
  await using scratch = await cache.quarantine();
  const indexes = new IndexSearch(request.objects, scratch.dir, storage);
  const purged: PurgedPool[] = [];
  for (const pool of pools) purged.push(await purgePool(pool, request, indexes, storage, signal));
  const ownProblems = await purgeCache(path, deps, signal).then(
    () => [],
    (error: unknown) => {
      if (signal.aborted || !CodedError.is(error)) throw error;
      return [`the cache of the node that ran the purge was not purged: ${error.message}`];
    },
  );
  const found = new Set([...indexes.found, ...purged.flatMap(({ foundLfsObjects }) => foundLfsObjects)]);
  return {
    deletedFiles: purged.reduce((sum, { deletedFiles }) => sum + deletedFiles, 0),
    notFound: [...request.objects, ...request.lfsObjects].filter((oid) => !found.has(oid)),
    holders: [...new Set(purged.flatMap(({ holders }) => holders))].sort(),
    problems: [...purged.flatMap(({ problems }) => problems), ...ownProblems, ...((await deps.purgeOtherCaches?.(path, signal)) ?? [])],
    keptBy: await recoveryFeatureOf(deps, signal),
  };
}

/** Best effort: the purge is done, whatever the bucket responds. */
async function recoveryFeatureOf({ store, random }: PurgeDeps, signal: AbortSignal): Promise<string | undefined> {
  return await store.probeRecovery?.(`probe/${randomHex(random, 16)}/deleted`, signal).catch(() => undefined);
}

/** Deleting the earlier generations would gain nothing while the newest one has the object. */
async function checkUnreachable(path: string, oids: readonly string[], deps: PurgeDeps, signal: AbortSignal): Promise<void> {
  await using version = new ClusteredVersion(await deps.cache.acquire(path, signal), deps);
  for (const oid of oids) {
    if (oid.length !== oidLength(version.objectFormat) || !(await version.describeObject(oid, {}, signal))) continue;
    const message = `a ref still reaches the object ${oid}; rewrite or delete that ref first (a mirror clone shows hidden refs too)`;
    throw new CodedError("failed_precondition", message, { relativePath: path, oid });
  }
}

interface PurgedPool extends Omit<PurgeResult, "notFound"> {
  readonly foundLfsObjects: readonly string[];
}

async function purgePool(
  pool: UsedPool,
  { objects, lfsObjects }: PurgeRequest,
  indexes: IndexSearch,
  storage: RepositoryStorage,
  signal: AbortSignal,
): Promise<PurgedPool> {
  await storage.purge.recordPurge(pool, signal);
  const before = await storage.purge.artifacts(pool, signal);
  await indexes.search(pool, before, signal);
  const lfs = await storage.purge.deleteLfsObjects(pool, lfsObjects, signal);
  const { deleted } = await storage.collect(pool.poolId, { atOnce: true, purgedPath: pool.path }, signal);
  const after = await storage.purge.artifacts(pool, signal);
  const hits = await indexes.search(pool, after, signal);
  const keyOf = ({ name }: HeldArtifact) => `pools/${pool.poolId}/p/${name}`;
  const strayKeys = [...hits.filter(({ holders }) => holders.length === 0).map(keyOf), ...lfs.strayKeys];
  const unsearched = objects.length === 0 ? [] : packsWithoutIndex(before, after).map(keyOf);
  return {
    deletedFiles: deleted + lfs.contentKeys.length + lfs.receiptKeys.length,
    foundLfsObjects: lfs.found,
    holders: [...hits.flatMap(({ holders }) => holders), ...lfs.holders],
    problems: [
      ...strayKeys.map((key) => `the store keeps ${key}, which may contain the objects although no repository uses it`),
      ...unsearched.map((key) => `the store keeps ${key}, which may contain the objects and cannot be searched without its index`),
    ],
  };
}

/** Packs that outlived the collection, and cannot be searched. Newer ones are uploads of running pushes. */
function packsWithoutIndex(before: readonly HeldArtifact[], after: readonly HeldArtifact[]): readonly HeldArtifact[] {
  const old = new Set(before.map(({ name }) => name));
  const txidOf = ({ name }: HeldArtifact) => parseArtifactName(name)?.txid;
  const missing = new Map<string | undefined, number>();
  for (const artifact of after) {
    const step = Number(artifact.name.endsWith(".pack")) - Number(artifact.name.endsWith(".idx"));
    missing.set(txidOf(artifact), (missing.get(txidOf(artifact)) ?? 0) + step);
  }
  return after.filter((artifact) => artifact.name.endsWith(".pack") && old.has(artifact.name) && missing.get(txidOf(artifact)) !== 0);
}
