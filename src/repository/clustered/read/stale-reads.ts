import { type Clock, CodedError, startDeadline } from "../../../base/index.ts";
import type { RepositoryCache, VersionPin } from "../../../cache/index.ts";
import type { RepositoryStorage } from "../../../storage/index.ts";

/** How long a read waits for the object store before it gets an older version. */
const waitMs = 3000;

export interface StaleReadsDeps {
  readonly storage: Pick<RepositoryStorage, "newest" | "lastKnown">;
  readonly cache: Pick<RepositoryCache, "acquire" | "acquireGeneration">;
  readonly clock: Clock;
}

/** A version to read. `staleMs` is how long ago it was last seen to be the newest; undefined if it is the newest. */
export interface ReadPin {
  readonly pin: VersionPin;
  readonly staleMs: number | undefined;
}

/** Lets reads continue while the object store is unavailable: they get the last version that this node knows. */
export class StaleReads {
  readonly #deps: StaleReadsDeps;

  constructor(deps: StaleReadsDeps) {
    this.#deps = deps;
  }

  /**
   * Opens a version that is at most `maxStaleMs` old. Throws the errors of `RepositoryCache.acquire`, and waits as long as that, for a
   * repository that this node does not know.
   */
  async acquire(path: string, signal: AbortSignal, maxStaleMs = Number.POSITIVE_INFINITY): Promise<ReadPin> {
    const { storage, cache, clock } = this.#deps;
    const known = storage.lastKnown(path);
    if (!known) return { pin: await cache.acquire(path, signal), staleMs: undefined };
    using deadline = startDeadline(clock, waitMs, signal);
    try {
      const newest = await storage.newest(path, deadline.signal);
      if (newest) return { pin: await cache.acquireGeneration(newest, signal), staleMs: undefined };
    } catch (error) {
      signal.throwIfAborted();
      if (deadline.signal.aborted || CodedError.is(error, "store_unavailable"))
        return await this.#lastKnown(path, maxStaleMs, error, signal);
      if (!CodedError.is(error, "artifact_missing")) throw error;
    }
    // The repository was removed, or its generation was superseded while it was read.
    return { pin: await cache.acquire(path, signal), staleMs: undefined };
  }

  async #lastKnown(path: string, maxStaleMs: number, outage: unknown, signal: AbortSignal): Promise<ReadPin> {
    const { storage, cache, clock } = this.#deps;
    // Another call may have learned of a newer generation, or of a removal.
    const known = storage.lastKnown(path);
    using deadline = startDeadline(clock, waitMs, signal);
    try {
      if (known && known.ageMs <= maxStaleMs)
        return { pin: await cache.acquireGeneration(known.generation, deadline.signal), staleMs: known.ageMs };
    } catch {
      // Its refs are no longer in memory, and the store does not send them.
      signal.throwIfAborted();
    }
    if (CodedError.is(outage, "store_unavailable")) throw outage;
    throw new CodedError("store_unavailable", "the object store timed out", {}, { retryAfterMs: 2000, cause: outage });
  }
}
