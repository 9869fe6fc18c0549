import type { AliveMessage, DeadMessage, PushNodeState, SuspectMessage } from "./codec/message.ts";
import type { MemberEvent } from "./member-event.ts";
import type { NodeRecord } from "./node-record.ts";

/** A claim about a node's state, as gossip carries it. */
export type Claim = AliveMessage | SuspectMessage | DeadMessage;

/** An input of {@link MembershipState}. */
export type StateEvent =
  | Claim
  /** A node pinged this one, so it is alive and considers itself a member. */
  | { readonly type: "heard"; readonly node: string; readonly address: Uint8Array; readonly port: number }
  /** The view of a peer. `isSole` is false while another exchange is open whose peer already received this node's view. */
  | { readonly type: "merge"; readonly nodes: readonly PushNodeState[]; readonly isSole: boolean }
  | { readonly type: "suspicionExpired"; readonly node: string; readonly incarnation: number }
  /** The node's port refused TCP connections of two members, which proves that the node has crashed. */
  | { readonly type: "refused"; readonly node: string; readonly incarnation: number }
  | { readonly type: "setMeta"; readonly meta: Uint8Array }
  | { readonly type: "setAddress"; readonly address: Uint8Array }
  /** This node takes over its name from an earlier holder, which had this incarnation and no longer answers. */
  | { readonly type: "succeed"; readonly incarnation: number }
  | { readonly type: "leave" }
  | { readonly type: "rejoin" }
  | { readonly type: "reap"; readonly olderThanMs: number };

/** An output of {@link MembershipState}, which the caller carries out. */
export type Effect =
  | { readonly kind: "broadcast"; readonly message: Claim }
  | { readonly kind: "send"; readonly to: { readonly address: Uint8Array; readonly port: number }; readonly message: Claim }
  | { readonly kind: "event"; readonly event: MemberEvent }
  | { readonly kind: "armSuspicion"; readonly node: string; readonly incarnation: number; readonly delayMs: number }
  | { readonly kind: "disarmSuspicion"; readonly node: string }
  /** A node at this address is alive but not in the view. */
  | { readonly kind: "unknown"; readonly address: Uint8Array; readonly port: number }
  | { readonly kind: "refuted" }
  | { readonly kind: "forgotten"; readonly record: NodeRecord }
  | { readonly kind: "dropped"; readonly reason: "invalid" | "cluster" | "full" };
