import type { ResponseOf } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { memberMessage } from "./member-message.ts";

/** ListMembers: all members that this node knows, including itself. */
export function listMembers(deps: Pick<ServicesDeps, "view">) {
  return async (): Promise<ResponseOf<"ListMembers">> => {
    const { members, ring } = deps.view();
    return { members: members.map(memberMessage), ringFingerprint: ring.fingerprint };
  };
}
