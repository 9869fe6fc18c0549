import type { AliveMessage, PushNodeState } from "../../../src/gossip/codec/message.ts";
import { MembershipState, type StateOptions } from "../../../src/gossip/state.ts";

const none = new Uint8Array();
/** Versions of a node that uses version 2 and supports 1 to 5. */
export const testVersions: Uint8Array = Uint8Array.of(1, 5, 2, 0, 0, 0);

/** The view of a single member `self` at 10.0.0.1:7946 at time 0, with the timing of one site. */
export function createState(options: Partial<StateOptions> = {}): MembershipState {
  return new MembershipState(
    {
      name: "self",
      address: Uint8Array.of(10, 0, 0, 1),
      port: 7946,
      meta: none,
      suspicionMultiplier: 4,
      suspicionMaxMultiplier: 6,
      probeIntervalMs: 1000,
      versions: testVersions,
      acceptNode: () => true,
      ...options,
    },
    0,
  );
}

/** A node's claim about itself, at 10.0.1.1:7946 unless `more` overrides it. */
export function aliveMessage(node: string, incarnation: number, more: Partial<AliveMessage> = {}): AliveMessage {
  return { type: "alive", node, incarnation, address: Uint8Array.of(10, 0, 1, 1), port: 7946, meta: none, versions: testVersions, ...more };
}

/** A node as a peer's push/pull describes it. */
export function remoteNode(name: string, incarnation: number, state: PushNodeState["state"], host: number): PushNodeState {
  return { name, incarnation, state, address: Uint8Array.of(10, 0, 1, host), port: 7946, meta: none, versions: testVersions };
}
