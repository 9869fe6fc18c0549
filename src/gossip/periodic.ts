import type { Clock, Random } from "../base/index.ts";
import type { Logger } from "../observability/index.ts";
import type { NodeRecord } from "./node-record.ts";

interface PushPullRoundsDeps {
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  /** Number of known nodes. */
  readonly clusterSize: () => number;
  /** Returns a random live member. */
  readonly peer: () => NodeRecord | undefined;
  readonly synchronize: (peer: NodeRecord, signal: AbortSignal) => Promise<void>;
}

/** Calls `work` repeatedly until the signal aborts, each time after a delay of `nextMs()`. Rejects only if `work` does. */
export async function runPeriodically(
  clock: Clock,
  signal: AbortSignal,
  nextMs: () => number,
  work: () => Promise<void> | void,
): Promise<void> {
  try {
    for (;;) {
      await clock.sleep(nextMs(), signal);
      await work();
    }
  } catch (error) {
    if (!signal.aborted) throw error;
  }
}

/** Factor by which the push/pull interval grows in a cluster of `nodes`, so that the cost per node stays about the same. */
export function pushPullScale(nodes: number): number {
  return nodes <= 32 ? 1 : Math.ceil(Math.log2(nodes) - 5) + 1;
}

/**
 * Exchanges views with a random member in each interval until the signal aborts. The first delay is random, so that members are not in
 * step. Never rejects.
 */
export function runPushPullRounds(pushPullIntervalMs: number, deps: PushPullRoundsDeps, signal: AbortSignal): Promise<void> {
  let staggerMs = deps.random.int(pushPullIntervalMs);
  const nextMs = () => {
    const delayMs = pushPullIntervalMs * pushPullScale(deps.clusterSize()) + staggerMs;
    staggerMs = 0;
    return delayMs;
  };
  return runPeriodically(deps.clock, signal, nextMs, async () => {
    const peer = deps.peer();
    if (!peer) return;
    try {
      await deps.synchronize(peer, signal);
    } catch (error) {
      signal.throwIfAborted();
      deps.logger.debug("a gossip push/pull failed", { peer: peer.name, error });
    }
  });
}
