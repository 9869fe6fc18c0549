import { abortable, type Clock, linkSignals, sharedAbortController, startDeadline } from "../../base/index.ts";
import type { Logger } from "../../observability/index.ts";
import type { MemberView } from "../../routing/index.ts";
import type { MemberViews } from "../membership/member-view.ts";

export interface WhenWarmDeps {
  /** Resolves at the end of the warm-up. */
  readonly warm: Promise<void>;
  readonly views: MemberViews;
  readonly clock: Clock;
  readonly logger: Logger;
}

/**
 * Resolves when a node may enter the ring: it is warm, the timeout has passed, or no other node serves its repositories any more. In the
 * last two cases the warm-up continues while it serves. Rejects if `signal` aborts.
 */
export async function whenWarm(timeoutMs: number, deps: WhenWarmDeps, signal: AbortSignal): Promise<void> {
  const { warm, views, clock, logger } = deps;
  const alone = sharedAbortController();
  using _watch = views.onChange(() => {
    if (!othersServe(views.current)) alone.abort();
  });
  using deadline = startDeadline(clock, timeoutMs, signal);
  using linked = linkSignals(deadline.signal, alone.signal);
  const ended = warm.then(() => true);
  const isWarm = await abortable(ended, linked.signal).catch(() => false);
  signal.throwIfAborted();
  if (!isWarm) logger.warn("the node enters the ring before its warm-up is complete", { alone: alone.signal.aborted });
}

/** Whether a node besides this one owns repositories. */
export function othersServe({ ring, self }: MemberView): boolean {
  return ring.sites.some(({ name }) => name !== self);
}
