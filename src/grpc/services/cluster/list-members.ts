import type { ResponseOf } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { memberMessage } from "./member-message.ts";

/** ListMembers: all members that this node knows, including itself. */
export function listMembers(deps: Pick<ServicesDeps, "view" | "node">) {
  return async (): Promise<ResponseOf<"ListMembers">> => {
    const { self, members, ring } = deps.view();
    // Gossip does not carry this state, so a node knows it only of itself.
    const fenced = deps.node.state().state === "fenced" ? self : undefined;
    const messages = members.map((member) => ({ ...memberMessage(member), ...(member.name === fenced && { status: "fenced" }) }));
    return { members: messages, ringFingerprint: ring.fingerprint };
  };
}
