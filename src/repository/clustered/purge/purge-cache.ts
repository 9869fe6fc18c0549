import { CodedError } from "../../../base/index.ts";
import type { RepositoryCache } from "../../../cache/index.ts";
import { artifactsOf, type RepositoryStorage } from "../../../storage/index.ts";
import type { HookCopies } from "../../custom-hooks/hook-copies.ts";
import type { SharedFetches } from "../read/fetches/shared-fetches.ts";

export interface PurgeCacheDeps {
  readonly storage: Pick<RepositoryStorage, "newest" | "purge">;
  readonly cache: RepositoryCache;
  readonly hookCopies: Pick<HookCopies, "purge">;
  readonly fetches?: SharedFetches | undefined;
}

/** See `Generations.purgeCache`. */
export async function purgeCache(
  path: string,
  { storage, cache, hookCopies, fetches }: PurgeCacheDeps,
  signal: AbortSignal,
): Promise<void> {
  const pools = await storage.purge.poolsOf(path, signal);
  const ofAllPools = async (list: (pool: (typeof pools)[number]) => Promise<readonly string[]>) => {
    const all = new Set<string>();
    for (const pool of pools) for (const item of await list(pool)) all.add(item);
    return all;
  };
  const repoIds = await ofAllPools((pool) => storage.purge.incarnations(pool, signal));
  // A file of the newest generation stays even if the store has lost it: this may be its last copy.
  const newest = await storage.newest(path, signal);
  const needed = new Set(newest ? artifactsOf(newest).map(({ name }) => name) : []);
  for (const name of cache.onlyCopies.of(path)) if (!needed.has(name)) await cache.onlyCopies.release(path, name);
  const storedNames = async (limited: AbortSignal) =>
    new Set([...needed, ...(await ofAllPools((pool) => storage.purge.storedNames(pool, limited)))]);
  await hookCopies.purge(repoIds);
  const files = await cache.purge({ repoIds, storedNames }, signal);
  fetches?.evictRepositories(repoIds);
  if (files > 0)
    throw new CodedError("conflict", "files that the store no longer has are still in use; try again", { relativePath: path, files });
}
