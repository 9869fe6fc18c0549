import { grpcUrl, type Placement } from "../../base/index.ts";
import type { Metrics } from "../../observability/index.ts";
import {
  type Decision,
  decide,
  headerNumber,
  type MemberInfo,
  type MemberView,
  type ReadSpread,
  type RoutingOptions,
  requestedPlacement,
} from "../../routing/index.ts";
import { RedirectStatus } from "./errors.ts";
import { metadataText, type Router, type ServerCall } from "./server-call.ts";

export interface RedirectDeps {
  readonly view: () => MemberView;
  /** Where the repository is served. */
  readonly placementOf: (relativePath: string) => Placement;
  /** Chooses the owners that reads are sent to. Default: the first one. */
  readonly spread?: ReadSpread | undefined;
  readonly metrics: Metrics;
  /** Relays a call to the first owner that accepts it. Returns false if none did. */
  readonly relayToOwners: (call: ServerCall, owners: readonly MemberInfo[]) => Promise<boolean>;
}

/** Maximum number of owners in a redirect, so that it fits into the response's trailers. */
const maxOwners = 16;

/** Redirects or relays calls to the owners of their repository. */
export function redirect(options: RoutingOptions, deps: RedirectDeps): Router {
  const decisions = deps.metrics.counter("gitaly_cluster_route_decisions_total", "Repository calls by routing decision.", ["decision"]);
  return ({ route: { kind } }) => {
    return async (call, repository) => {
      const aware = metadataText(call.metadata, "gitaly-redirect") === "follow";
      const hops = headerNumber(call.metadata, "metadata", "gitaly-redirect-hops", 0) ?? 0;
      const knownOwners = headerNumber(call.metadata, "metadata", "gitaly-known-owners", 1);
      const view = deps.view();
      const request = { headers: call.metadata, term: "metadata", kind } as const;
      const { placement, zone } = requestedPlacement(request, deps.placementOf(repository.relativePath), view);
      const decision = reachable(decide(view, repository, { kind, aware, hops, placement, zone, knownOwners }, options, deps.spread));
      decisions.add(1, { decision: decision.kind });
      if (decision.kind === "redirect" || decision.kind === "refuse") throw statusFor(decision, view);
      return decision.kind !== "local" && (await deps.relayToOwners(call, decision.owners));
    };
  };
}

/** Drops owners without an address. If no ready owner remains, this node serves the call. */
function reachable(decision: Decision): Decision {
  if (decision.kind === "local") return decision;
  const owners = decision.owners.filter((owner) => owner.grpcAddress !== "").slice(0, maxOwners);
  return owners[0]?.status === "ready" ? { ...decision, owners } : { kind: "local" };
}

function statusFor(decision: Exclude<Decision, { kind: "local" }>, view: MemberView): RedirectStatus {
  const messageOf = (owner: MemberInfo) => ({
    node: owner.name,
    address: grpcUrl(owner.grpcAddress, owner.grpcTls),
    // Clients prefer owners in their zone.
    zone: decision.isHot ? "" : owner.zone.slice(0, 64).toWellFormed(),
    place: decision.order.indexOf(owner.name) + 1,
  });
  const owners = decision.owners.map(messageOf);
  const self = decision.order.includes(view.self) ? view.members.find(({ name }) => name === view.self) : undefined;
  const redirectError = { owners, ringFingerprint: decision.fingerprint, ...(self && { self: messageOf(self) }) };
  if (decision.kind === "redirect") return new RedirectStatus("another node owns the repository", redirectError);
  const names = owners.slice(0, 4).map(({ node, address }) => `${node} (${address})`);
  return new RedirectStatus(`this node does not own the repository; ask ${names.join(" or ")}`, redirectError);
}
