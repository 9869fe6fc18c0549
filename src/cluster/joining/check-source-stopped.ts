import { CodedError } from "../../base/index.ts";
import type { JoinAddress } from "../../config/index.ts";
import type { StoreIdentity } from "../../storage/index.ts";
import { rememberedPeers } from "../state/persisted-peers.ts";
import { gossipTarget, type QueryPeersDeps, queryPeer } from "./query-peers.ts";

/**
 * Refuses to open a copy while one of this node's peers takes writes for another store. The peer would refuse this node, and the copy
 * would lack those writes. Errors: `cluster_mismatch`.
 */
export async function checkSourceStopped(
  { originId, sourceId, clusterId }: StoreIdentity,
  { dataDir, targets }: { readonly dataDir: string; readonly targets: readonly JoinAddress[] },
  deps: QueryPeersDeps,
  signal: AbortSignal,
): Promise<void> {
  const check = async (target: JoinAddress, isMismatch: (theirs: string) => boolean) => {
    // A peer that does not respond is stopped, as a move requires.
    const { clusterId: theirs, lineage } = (await queryPeer(target, deps, signal).catch(() => undefined)) ?? {};
    if (theirs === undefined || !isMismatch(theirs) || (lineage?.isFenced && lineage.originId === originId)) return;
    const message =
      "the object store is a copy, and a peer still serves another store; to move, run gitaly store copy --move, or stop all nodes and run the last pass; otherwise correct object_storage.url or the join address";
    throw new CodedError("cluster_mismatch", message, { target: target.text, theirs, ours: clusterId });
  };
  const persisted = rememberedPeers(dataDir, originId, deps.clock.now()).map(gossipTarget);
  await Promise.all([
    ...targets.map((target) => check(target, (theirs) => theirs !== clusterId)),
    // An unrelated cluster may have such an address by now.
    ...persisted.map((target) => check(target, (theirs) => theirs === sourceId || theirs === originId)),
  ]);
  signal.throwIfAborted();
}
