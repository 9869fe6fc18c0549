import { Backoff, CodedError } from "../../base/index.ts";
import type { JoinAddress } from "../../config/index.ts";
import { isRefusal } from "../peer-client.ts";
import { type AskPeersDeps, askPeer, explainJoinFailure, type PeerAnswer } from "./ask-peers.ts";

const reminderIntervalMs = 60_000;

/**
 * Asks all join targets, with back-off between the rounds, until one answers. A node that joins never founds a cluster of its own,
 * however long it waits. Calls `onWaiting` after each round with the reason why no target answered.
 * Errors: `unauthenticated` or `permission_denied` if no target answers and one refuses this node's token.
 */
export async function findCluster(
  targets: readonly JoinAddress[],
  deps: AskPeersDeps,
  onWaiting: (reason: string) => void,
  signal: AbortSignal,
): Promise<PeerAnswer> {
  const backoff = new Backoff({ firstMs: 100, maxMs: 3000 }, deps);
  let remindedAtMs = Number.NEGATIVE_INFINITY;
  for (;;) {
    const failures: string[] = [];
    let refusal: CodedError | undefined;
    let hasResponse = false;
    for (const target of targets) {
      try {
        return await askPeer(target, deps, signal);
      } catch (error) {
        signal.throwIfAborted();
        if (CodedError.is(error, "cluster_mismatch")) throw error;
        if (isRefusal(error)) refusal = error;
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
