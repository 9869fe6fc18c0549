import { PeriodicTask, type TaskDeps } from "../../tasks/index.ts";
import type { Membership } from "./membership.ts";
import { defaultRing, isDecided } from "./ring-settings.ts";

const intervalMs = 1000;
const decideAfterMs = 60_000;

/**
 * Decides for the defaults once the node has had peers for a minute and none of them has named other ring settings. Otherwise a single
 * misconfigured node could change the ring of a running cluster.
 */
export function defaultRingTask(membership: Pick<Membership, "ring" | "alone" | "inherit">, deps: TaskDeps): PeriodicTask {
  let withPeersMs = 0;
  const work = () => {
    if (!membership.alone) withPeersMs += intervalMs;
    if (withPeersMs >= decideAfterMs && !isDecided(membership.ring)) membership.inherit(defaultRing);
  };
  const pauseMs = () => (isDecided(membership.ring) ? Number.POSITIVE_INFINITY : intervalMs);
  return new PeriodicTask({ name: "ring_defaults", intervalMs: pauseMs, firstDelayMs: intervalMs, work }, deps);
}
