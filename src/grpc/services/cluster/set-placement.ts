import { CodedError } from "../../../base/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { generationsOf } from "../generations-of.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** The same limit as in the configuration. */
const maxReplicas = 1000;
const maxZoneLength = 64;

/** SetPlacement: changes how many nodes serve a repository, and where. Every node follows within seconds. */
export function setPlacement(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async ({ repository, replicas, zone }: RequestOf<"SetPlacement">, call: CallContext): Promise<ResponseOf<"SetPlacement">> => {
    const name = targetRepository(repository, deps.storageNames);
    if (replicas === undefined && !zone) throw new CodedError("invalid_argument", "the request sets neither replicas nor a zone");
    if (replicas !== undefined && replicas > maxReplicas) {
      throw new CodedError("invalid_argument", `replicas must be at most ${maxReplicas}; 0 means the cluster's default`, { replicas });
    }
    if (zone && (zone.name.length > maxZoneLength || /\p{Cc}/u.test(zone.name))) {
      throw new CodedError("invalid_argument", `a zone is text of at most ${maxZoneLength} characters on one line`);
    }
    const change = {
      ...(replicas !== undefined && { replicas }),
      ...(zone && { zone: { zone: zone.name, pinned: zone.pinned } }),
    };
    await generationsOf(deps).setPlacement(name, change, call.signal, call.caller);
    return {};
  };
}
