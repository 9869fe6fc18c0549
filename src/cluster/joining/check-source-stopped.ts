import { CodedError } from "../../base/index.ts";
import type { JoinAddress } from "../../config/index.ts";
import type { StoreIdentity } from "../../storage/index.ts";
import { parsePeerAddress } from "../peer-client.ts";
import { readPersistedPeers } from "../state/persisted-peers.ts";
import { type QueryPeersDeps, queryPeer } from "./query-peers.ts";

/**
 * Refuses to open a copy while one of this node's peers serves another store. The peer would refuse this node, and no later pass could
 * update the opened copy. Errors: `cluster_mismatch`.
 */
export async function checkSourceStopped(
  { originId, sourceId, clusterId }: StoreIdentity,
  { dataDir, targets }: { readonly dataDir: string; readonly targets: readonly JoinAddress[] },
  deps: QueryPeersDeps,
  signal: AbortSignal,
): Promise<void> {
  const check = async (target: JoinAddress, isMismatch: (theirs: string) => boolean) => {
    // A peer that does not respond is stopped, as a move requires.
    const theirs = (await queryPeer(target, deps, signal).catch(() => undefined))?.clusterId;
    if (theirs === undefined || !isMismatch(theirs)) return;
    const message = "the object store is a copy, and a peer still serves another store; stop all nodes and run the last pass first";
    throw new CodedError("cluster_mismatch", message, { target: target.text, theirs, ours: clusterId });
  };
  const persisted = (readPersistedPeers(dataDir, originId)?.gossip ?? []).map(
    (text): JoinAddress => ({ scheme: "gossip", ...parsePeerAddress(text), text }),
  );
  await Promise.all([
    ...targets.map((target) => check(target, (theirs) => theirs !== clusterId)),
    // An unrelated cluster may have such an address by now.
    ...persisted.map((target) => check(target, (theirs) => theirs === sourceId || theirs === originId)),
  ]);
  signal.throwIfAborted();
}
