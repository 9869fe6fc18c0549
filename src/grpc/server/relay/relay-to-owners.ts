import { Semaphore } from "../../../base/index.ts";
import type { Metrics } from "../../../observability/index.ts";
import type { LimitOptions } from "../call-permits.ts";
import type { RedirectDeps } from "../redirect.ts";
import type { RunningCall } from "../running-call.ts";
import type { Relay } from "./relay.ts";

/** Each owner that drops packets costs a connect timeout. */
const maxAttempts = 2;

/** Relays calls to the owners of their repositories. Uses separate permits: a relayed call must not hold one that its callbacks need. */
export function relayToOwners(
  options: LimitOptions,
  deps: { readonly relay: Relay; readonly metrics: Metrics },
): RedirectDeps["relayToOwners"] {
  const permits = new Semaphore(options.maxConcurrentCalls, options.maxQueuedCalls);
  const fallbacks = deps.metrics.counter("gitaly_cluster_relay_fallbacks_total", "Calls served locally because no owner took the relay.");
  return async (call, owners) => {
    using _permit = await permits.acquire(call.signal);
    for (const owner of owners.filter(({ status }) => status === "ready").slice(0, maxAttempts)) {
      if (await deps.relay.through(owner, call as RunningCall)) return true;
    }
    fallbacks.add();
    return false;
  };
}
