import { type Clock, CodedError } from "../../../base/index.ts";
import type { RepositoryCache, VersionPin } from "../../../cache/index.ts";
import type { Generation, LeasedGeneration, RepositoryStorage } from "../../../storage/index.ts";

/** The newest generation, pinned. */
interface NewestPin {
  readonly pin: VersionPin;
  /** Set if only a read lease says that the generation is the newest. */
  readonly verify?: LeasedGeneration["verify"];
}

export interface AcquireToPushDeps {
  readonly storage: Pick<RepositoryStorage, "leasedToWrite">;
  readonly cache: Pick<RepositoryCache, "acquire" | "acquireGeneration">;
  readonly clock: Clock;
  /** Called with each generation that a call reads or writes. This starts a compaction. */
  readonly onUsed: (generation: Generation) => void;
}

/** From this number of packs on, each push waits for the compaction a little, so that packs do not grow faster than they are merged. */
const throttlePackCount = 100;
const pauseMs = 2000;
/** A push to a repository with this many packs is refused if it is not compacted in time: a record holds at most 10,000. */
const maxPackCount = 9000;
const maxWaitMs = 30_000;
const pollIntervalMs = 250;

/**
 * Pins the newest generation for a push, or for the advertisement before it, whose errors git shows to its user. Waits if there are too
 * many packs. The step `plan` reads what a later write decides on, so it does not rely on a read lease. Errors: those of `acquire`;
 * `limit_exceeded`, with a retry delay, if the repository is not compacted in time.
 */
export async function acquireToPush(
  path: string,
  step: "advertise" | "plan" | "receive",
  deps: AcquireToPushDeps,
  signal: AbortSignal,
): Promise<NewestPin> {
  const { storage, cache, clock, onUsed } = deps;
  const startedMs = clock.monotonic();
  const maxPauseMs = step === "receive" ? pauseMs : 0;
  for (;;) {
    const leased = step === "plan" ? undefined : await acquireLeased(await storage.leasedToWrite(path, signal), cache, signal);
    const pin = leased?.pin ?? (await cache.acquire(path, signal));
    onUsed(pin.generation);
    const packs = pin.generation.packs.length;
    const waitedMs = clock.monotonic() - startedMs;
    if (packs < throttlePackCount || (packs < maxPackCount && waitedMs >= maxPauseMs)) return leased ?? { pin };
    await pin[Symbol.asyncDispose]();
    if (waitedMs >= maxWaitMs) {
      throw new CodedError(
        "limit_exceeded",
        "the repository takes no pushes until its packs are merged; try again in a minute",
        { relativePath: path, packs },
        { retryAfterMs: 60_000 },
      );
    }
    await clock.sleep(pollIntervalMs, signal);
  }
}

/** Pins a generation that this node's read lease proves to be the newest. Undefined if it must be looked up in the store. */
export async function acquireLeased(
  leased: LeasedGeneration | undefined,
  cache: Pick<RepositoryCache, "acquireGeneration">,
  signal: AbortSignal,
): Promise<NewestPin | undefined> {
  try {
    return leased && { pin: await cache.acquireGeneration(leased.generation, signal), verify: leased.verify };
  } catch (error) {
    // The generation was superseded while its refs were read, or the store has lost them. A lookup tells which.
    if (!CodedError.is(error, "artifact_missing")) throw error;
    return undefined;
  }
}
