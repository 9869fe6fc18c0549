import { Backoff, CodedError } from "../../base/index.ts";
import type { JoinAddress } from "../../config/index.ts";
import { isAuthError } from "../peer-client.ts";
import { explainJoinFailure, type PeerResponse, type QueryPeersDeps, queryPeer } from "./query-peers.ts";

const reminderIntervalMs = 60_000;

/**
 * Queries all join targets, with backoff between the rounds, until one responds. A joining node never founds its own cluster, however long
 * it waits. Calls `onWaiting` after each round with the reason why no target responded.
 * Errors: `unauthenticated` or `permission_denied` if no target responds and one rejects this node's token.
 */
export async function findCluster(
  targets: readonly JoinAddress[],
  deps: QueryPeersDeps,
  onWaiting: (reason: string) => void,
  signal: AbortSignal,
): Promise<PeerResponse> {
  const backoff = new Backoff({ firstMs: 100, maxMs: 3000 }, deps);
  let remindedAtMs = Number.NEGATIVE_INFINITY;
  for (;;) {
    const failures: string[] = [];
    let refusal: CodedError | undefined;
    let hasResponse = false;
    for (const target of targets) {
      try {
        return await queryPeer(target, deps, signal);
      } catch (error) {
        signal.throwIfAborted();
        if (CodedError.is(error, "cluster_mismatch")) throw error;
        if (isAuthError(error)) refusal = error;
        hasResponse ||= CodedError.is(error) && "node" in error.fields;
        failures.push(explainJoinFailure(target, error));
      }
    }
    if (refusal) throw refusal;
    onWaiting(`no member responds yet (${failures.join("; ")})`);
    if (deps.clock.monotonic() - remindedAtMs >= reminderIntervalMs) {
      remindedAtMs = deps.clock.monotonic();
      // A node that responds and names no store is waiting too.
      const remedy = hasResponse ? ": one node must be started without --join-addr or with object_storage.url" : "";
      deps.logger.warn(`waiting for a member that knows the cluster's store${remedy}`, { failures });
    }
    await backoff.wait(signal);
  }
}
