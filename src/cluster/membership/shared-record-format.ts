import { newestRecordFormat } from "../../storage/index.ts";
import type { GossipRecord } from "./member-view.ts";
import { decodeNodeMeta } from "./node-meta.ts";

/**
 * The newest format of generation records that every node of the cluster reads. A node that failed counts until gossip forgets it, since it
 * may come back as it was; a node that left does not, nor does a member that is no node.
 */
export function sharedRecordFormat(records: readonly Pick<GossipRecord, "meta" | "state">[]): number {
  let shared = newestRecordFormat;
  for (const { meta, state } of records) if (state !== "left") shared = Math.min(shared, decodeNodeMeta(meta)?.recordFormat ?? shared);
  return shared;
}

/**
 * Returns the format that a node may write at the moment. Until it has met another member, that is `expected`: what the members read that it
 * knows from its configuration or an earlier start.
 */
export function writableRecordFormat(
  membership: { readonly alone: boolean; readonly recordFormat: number },
  expected: number,
): () => number {
  let met = false;
  return () => {
    met ||= !membership.alone;
    return met ? membership.recordFormat : Math.min(expected, membership.recordFormat);
  };
}
