import { CodedError, parseZoneText, type RepositoryName, startDeadline } from "../../../base/index.ts";
import { openForRead, type PlacementChange } from "../../../repository/index.ts";
import { type CallContext, parseGrpcTimeout, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { generationsOf } from "../generations-of.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** The same limit as in the configuration. */
const maxReplicas = 1000;
const maxZoneLength = 64;
/** An owner that takes longer goes on fetching while it serves. */
const maxWarmMs = 30_000;

type Deps = Pick<ServicesDeps, "repositories" | "storageNames" | "clock" | "placementOf" | "warmOwners">;

/** SetPlacement: changes how many nodes serve a repository, and where, once the new owners have fetched it. Every node follows within seconds. */
export function setPlacement(deps: Deps) {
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
    const generations = generationsOf(deps);
    const owners = await warmNextOwners(name, change, deps, call);
    await generations.setPlacement(name, change, call.signal, call.caller);
    return { owners: [...owners] };
  };
}

async function warmNextOwners(
  name: RepositoryName,
  change: PlacementChange,
  deps: Deps,
  call: CallContext,
): ReturnType<Deps["warmOwners"]> {
  // From the store, because the catalog may not have an earlier change yet.
  await using version = await openForRead(deps, name, call);
  const stored = await version.info(call.signal);
  const { hotReplicas } = deps.placementOf(name.relativePath);
  const next = { replicas: change.replicas ?? stored.replicas, ...(change.zone ?? parseZoneText(stored.placement)), hotReplicas };
  const timeoutMs = parseGrpcTimeout(call.metadata("grpc-timeout") ?? "") ?? Number.POSITIVE_INFINITY;
  using deadline = startDeadline(deps.clock, Math.min(maxWarmMs, timeoutMs / 2), call.signal);
  return await deps.warmOwners(name.relativePath, next, deadline.signal);
}
