import { sameBytes } from "../base/index.ts";
import { compareAddresses } from "./address.ts";
import type { AliveMessage, PushNodeState } from "./codec/message.ts";
import { maxIncarnation } from "./wire-checks.ts";

type Claimed = Pick<AliveMessage, "meta" | "versions">;
type Placed = { readonly incarnation: number; readonly address: Uint8Array; readonly port: number };

/** Whether `a` wins a name that `b` claims too. The higher incarnation wins, then the lower address. */
export function beats(a: Placed, b: Placed): boolean {
  return a.incarnation > b.incarnation || (a.incarnation === b.incarnation && compareAddresses(a, b) < 0);
}

/** Whether a node failed or left, as far as is known. */
export function isGone({ state }: Pick<PushNodeState, "state">): boolean {
  return state === "dead" || state === "left";
}

/** Whether two claims of the same incarnation are equal. */
export function sameClaim(a: Claimed, b: Claimed): boolean {
  return sameBytes(a.meta, b.meta) && sameBytes(a.versions, b.versions);
}

/** Whether `known` is alive and already contains what `received` claims, or something newer. */
export function isOldNews(received: Placed & Claimed, known: Omit<PushNodeState, "name">): boolean {
  if (known.state !== "alive" || received.incarnation > known.incarnation || compareAddresses(received, known) !== 0) return false;
  return received.incarnation < known.incarnation || sameClaim(received, known);
}

/** What a claim changes about a member that was alive or suspect; undefined if only its incarnation is newer. */
export function updateReason(message: AliveMessage, known: Omit<PushNodeState, "name">): "address" | "meta" | "refuted" | undefined {
  if (compareAddresses(message, known) !== 0) return "address";
  if (!sameBytes(message.meta, known.meta)) return "meta";
  return known.state === "suspect" ? "refuted" : undefined;
}

/** Restores the alive message that a record was made from. */
export function aliveOf(record: Omit<PushNodeState, "state">): AliveMessage {
  const { name, incarnation, address, port, meta, versions } = record;
  return { type: "alive", node: name, incarnation, address, port, meta, versions };
}

/** Returns the next incarnation, up to the largest that the wire format can hold. */
export function after(incarnation: number): number {
  return Math.min(maxIncarnation, incarnation + 1);
}
