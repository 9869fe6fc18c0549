import type { Clock } from "../../base/index.ts";
import type { Membership } from "./membership.ts";
import { defaultRing, isDecided } from "./ring-settings.ts";

const intervalMs = 1000;
const settleAfterMs = 60_000;

/**
 * Decides for the defaults once the node has had peers for a minute and none of them has named other ring settings. Otherwise a single
 * misconfigured node could change the ring of a running cluster. Never rejects.
 */
export async function settleRing(
  { clock, membership }: { readonly clock: Clock; readonly membership: Pick<Membership, "ring" | "alone" | "inherit"> },
  signal: AbortSignal,
): Promise<void> {
  let withPeersMs = 0;
  while (!isDecided(membership.ring) && !signal.aborted) {
    if (withPeersMs >= settleAfterMs) return membership.inherit(defaultRing);
    await clock.sleep(intervalMs, signal).catch(() => {});
    if (!membership.alone) withPeersMs += intervalMs;
  }
}
