import { abortable, type Clock, startDeadline } from "../base/index.ts";
import type { ArtifactCache } from "./artifact-cache.ts";
import type { CachedRefTables } from "./cached-ref-tables.ts";
import { type ArtifactFile, artifactNameOf, findArtifacts, repoIdOf } from "./find-artifacts.ts";
import { statIfExists } from "./fs-errors.ts";
import type { PinnedDirs } from "./pinned-dirs.ts";
import type { CachePurge } from "./repository-cache.ts";
import type { Trash } from "./trash.ts";

export interface PurgeArtifactsDeps {
  readonly artifacts: Pick<ArtifactCache, "drop" | "settled">;
  readonly objectDirs: Pick<PinnedDirs, "retireAllOf">;
  readonly refTables: Pick<CachedRefTables, "retireAllOf">;
  readonly trash: Trash;
  readonly clock: Clock;
}

/** How long a purge waits for its repositories' downloads, and then for the requests that read a file. */
const maxWaitMs = 60_000;
const pollMs = 100;

/** See `RepositoryCache.purge`. `dir` holds the artifacts. */
export async function purgeArtifacts(dir: string, purge: CachePurge, deps: PurgeArtifactsDeps, signal: AbortSignal): Promise<number> {
  const { artifacts, objectDirs, refTables, trash, clock } = deps;
  {
    // A download that began before its file was deleted may still complete.
    using deadline = startDeadline(clock, maxWaitMs, signal);
    await abortable(artifacts.settled(purge.repoIds), deadline.signal);
  }
  // The cache is listed before the store: a file is uploaded before it is cached, so a new one never looks deleted.
  const cached = (await findArtifacts(dir, () => {})).filter(({ name }) => purge.repoIds.has(repoIdOf(name)));
  const stored = await purge.storedNames(signal);
  let remaining: readonly ArtifactFile[] = cached.filter(({ name }) => !stored.has(artifactNameOf(name)));
  for (const untilMs = clock.monotonic() + maxWaitMs; remaining.length > 0 && clock.monotonic() < untilMs; ) {
    artifacts.drop(remaining);
    objectDirs.retireAllOf(purge.repoIds);
    refTables.retireAllOf(purge.repoIds);
    const stats = await Promise.all(remaining.map(({ path }) => statIfExists(path)));
    remaining = remaining.filter((_, at) => stats[at] !== undefined);
    if (remaining.length > 0) await clock.sleep(pollMs, signal);
  }
  await trash.settled();
  return remaining.length;
}
