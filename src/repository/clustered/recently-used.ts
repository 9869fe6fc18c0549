import { type Clock, CodedError, defaultPlacement, type Placement, parseZoneText, startDeadline } from "../../base/index.ts";
import type { Catalog, RecentRepository } from "../../catalog/index.ts";
import type { Logger } from "../../observability/index.ts";
import type { Generation, RepositoryScan, ScannedRepository } from "../../storage/index.ts";
import { generationSizeBytes } from "./catalog-entry.ts";

export interface RecentlyUsedOptions {
  /** The time limit for scanning the object store if the catalog is unavailable. What was found by then is returned. */
  readonly maxScanMs: number;
}

export interface RecentlyUsedDeps {
  readonly catalog: Pick<Catalog, "recentlyUsed">;
  /** Resolves once the catalog has a database. */
  readonly catalogReady: (signal: AbortSignal) => Promise<unknown>;
  readonly scan: Pick<RepositoryScan, "pages" | "newest">;
  readonly clock: Clock;
  readonly logger: Logger;
}

/** Selects the repositories to return. */
export type IsWanted = (path: string, placement: Placement) => boolean;

/** A repository that has been unused for longer is fetched only on demand. */
const recentMs = 30 * 24 * 3_600_000;
const maxFound = 10_000;
/** Rows of the catalog, of which many belong to other nodes. */
const maxRows = 50_000;
const catalogTimeoutMs = 5000;
const parallel = 16;

/**
 * Finds recently used repositories, most recent first, from the catalog. Without it, scans the object store for recently changed ones.
 * Errors: `store_unavailable`.
 */
export async function findRecentlyUsed(
  isWanted: IsWanted,
  options: RecentlyUsedOptions,
  deps: RecentlyUsedDeps,
  signal: AbortSignal,
): Promise<readonly RecentRepository[]> {
  for await (const page of deps.scan.pages(signal)) {
    if (page.length === 0) return [];
    break;
  }
  const sinceMs = deps.clock.now() - recentMs;
  const known = await queryCatalog(sinceMs, deps, signal);
  // Right after its creation, a catalog is empty.
  if (known.length > 0) return known.filter(({ path, placement }) => isWanted(path, placement)).slice(0, maxFound);
  return await scanStore(isWanted, sinceMs, options, deps, signal);
}

async function queryCatalog(sinceMs: number, deps: RecentlyUsedDeps, signal: AbortSignal): Promise<readonly RecentRepository[]> {
  using deadline = startDeadline(deps.clock, catalogTimeoutMs, signal);
  try {
    await deps.catalogReady(deadline.signal);
    return await deps.catalog.recentlyUsed(sinceMs, maxRows, deadline.signal);
  } catch (error) {
    signal.throwIfAborted();
    deps.logger.info("the catalog does not say which repositories are in use; the object store is asked", { error });
    return [];
  }
}

async function scanStore(
  isWanted: IsWanted,
  sinceMs: number,
  { maxScanMs }: RecentlyUsedOptions,
  { scan, clock, logger }: RecentlyUsedDeps,
  signal: AbortSignal,
): Promise<readonly RecentRepository[]> {
  using deadline = startDeadline(clock, maxScanMs, signal);
  let found: RecentRepository[] = [];
  const newest = () => found.sort((a, b) => b.usedAtMs - a.usedAtMs).slice(0, maxFound);
  const read = async (repository: ScannedRepository) => {
    const generation = await scan.newest(repository, deadline.signal).catch(skipUnreadable);
    if (generation?.state !== "live" || generation.writtenAtMs < sinceMs) return;
    const entry = recentRepository(generation);
    if (isWanted(entry.path, entry.placement)) found.push(entry);
  };
  try {
    for await (const page of scan.pages(deadline.signal)) {
      // The key of a long path does not contain it. The placement of a repository is in its record too, so here all have the cluster's.
      const candidates = page.filter(({ path }) => path === undefined || isWanted(path, defaultPlacement));
      for (let at = 0; at < candidates.length; at += parallel) await Promise.all(candidates.slice(at, at + parallel).map(read));
      if (found.length > 2 * maxFound) found = newest();
    }
  } catch (error) {
    signal.throwIfAborted();
    if (!deadline.signal.aborted) throw error;
    logger.warn("the object store has more repositories than this node could look at in time", { found: found.length });
  }
  return newest();
}

function skipUnreadable(error: unknown): undefined {
  if (CodedError.is(error, "corrupt") || CodedError.is(error, "failed_precondition")) return undefined;
  throw error;
}

function recentRepository(generation: Generation): RecentRepository {
  const { path, settings, writtenAtMs } = generation;
  const placement = { replicas: settings.replicas, ...parseZoneText(settings.placement), hotReplicas: 0 };
  return { path, sizeBytes: generationSizeBytes(generation), placement, usedAtMs: writtenAtMs };
}
