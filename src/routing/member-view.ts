import type { Ring } from "../ring/index.ts";

/** Largest weight of a node in the ring. */
export const maxWeight = 1e6;

export type MemberStatus = "warming" | "ready" | "draining" | "alive" | "suspect" | "failed" | "left";

/** Whether gossip lists a member with this status as dead or as having left. A suspect member is not gone. */
export function isGone(status: MemberStatus): boolean {
  return status === "failed" || status === "left";
}

/** One member as this node sees it. */
export interface MemberInfo {
  readonly name: string;
  readonly status: MemberStatus;
  /** HOST:PORT; empty for a foreign gossip member. */
  readonly grpcAddress: string;
  readonly grpcTls: boolean;
  /** http://HOST:PORT */
  readonly httpUrl: string;
  /** HOST:PORT */
  readonly gossipAddress: string;
  /** At most {@link maxWeight}, whatever the member announces; 0 if it can own no repositories. */
  readonly weight: number;
  readonly zone: string;
  readonly version: string;
  /** Its load from 0 to 100, in coarse steps. Undefined if its version does not report it. */
  readonly loadPercent: number | undefined;
  /** Why the member owns no repositories, or fewer than its announced weight implies; else "". */
  readonly note: string;
  /** Whether other hosts are not meant to reach its HTTP listener. */
  readonly httpOnLoopback?: boolean | undefined;
  /** Whether it supports the reachability probes between nodes. */
  readonly supportsProbe?: boolean | undefined;
  /** Whether its version enforces neither branch protection nor token revocations. */
  readonly ignoresProtection?: boolean | undefined;
  /** Its `storage.max_record_format`, which applies to every member. */
  readonly pinnedFormat?: number | undefined;
  /** Its read lease, if it takes one. */
  readonly lease?: { readonly id: string; readonly termMs: number } | undefined;
  /** The cluster-wide settings in which a live member differs from this node. */
  readonly conflicts?: readonly SettingConflict[] | undefined;
}

/** A setting that must be the same on every node, with a member's value and this node's. */
export interface SettingConflict {
  readonly setting: "cluster.replicas" | "cluster.hash_seed" | "cluster.storage_name" | "database";
  readonly theirs: string;
  readonly ours: string;
}

/** A member's note and its conflicts, formatted for display. */
export function fullNote({ note, conflicts = [], pinnedFormat }: MemberInfo): string {
  const texts = conflicts.map(({ setting, theirs, ours }) => `${setting} differs: ${theirs}, here ${ours}`);
  if (pinnedFormat !== undefined) texts.push(`pins record format ${pinnedFormat}`);
  return (note === "" ? texts : [note, ...texts]).join("; ");
}

/** The names of the nodes that enforce neither branch protection nor token revocations. A failed one counts, since it may come back. */
export function nodesWithoutProtection({ members }: MemberView): readonly string[] {
  return members.filter(({ status, ignoresProtection }) => ignoresProtection && status !== "left").map(({ name }) => name);
}

/** An immutable view of the cluster. Requests read it; gossip events replace it. */
export interface MemberView {
  readonly self: string;
  /** Sorted by name, this node included. */
  readonly members: readonly MemberInfo[];
  /** Ring of the members that own repositories: the ready ones, even while they are suspect. */
  readonly ring: Ring;
  /** The ring before a recent change for which the new owners could not prepare, such as a crash. */
  readonly earlierRing?: Ring | undefined;
}
