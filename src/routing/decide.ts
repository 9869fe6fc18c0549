import type { Placement, RepositoryName } from "../base/index.ts";
import type { MemberInfo, MemberView } from "./member-view.ts";
import { ownersOf } from "./owners-of.ts";
import type { ReadSpread } from "./read-spread.ts";

/** A call's overrides of the repository's own placement. */
interface CallPlacementOptions {
  readonly kind: "read" | "write";
  /** Number of owners. */
  readonly replicas?: number | undefined;
  /** The caller's zone. Applies only to reads: writes are faster if they all go to one node. */
  readonly zone?: string | undefined;
}

/** The properties of a call that routing depends on. */
export interface Intent {
  readonly kind: "read" | "write";
  /** Whether the client follows redirects. */
  readonly aware: boolean;
  /** Number of redirects that the call has followed. */
  readonly hops: number;
  /** The repository's placement, with the call's overrides applied. */
  readonly placement: Placement;
  /** The caller's zone. Default: this node's. */
  readonly zone?: string | undefined;
  /** Number of owners that the client knows and chose this node from. Undefined if it does not report one. */
  readonly knownOwners?: number | undefined;
}

interface RemoteOwners {
  /** In order of preference, suspects last. The first is ready, and none is this node. */
  readonly owners: readonly MemberInfo[];
  /** The names of all owners, this node included if it is one. Writes go to the first. */
  readonly order: readonly string[];
  readonly fingerprint: string;
  /** The repository has many concurrent reads, so they go to owners in all zones. */
  readonly isHot: boolean;
}

export type Decision = { readonly kind: "local" } | ({ readonly kind: "redirect" | "refuse" | "relay" } & RemoteOwners);

export interface RoutingOptions {
  /** What to do with calls of clients that do not follow redirects. Default "serve". */
  readonly unawareClients: "serve" | "refuse" | "relay";
}

/**
 * Decides whether this node serves a call about a repository, redirects or relays it to the owners, or refuses it. Reads go to the owner that `spread`
 * chooses, writes to the first one.
 */
export function decide(
  view: MemberView,
  repository: RepositoryName,
  intent: Intent,
  options: RoutingOptions,
  spread?: Pick<ReadSpread, "order">,
): Decision {
  const find = (name: string) => view.members.find((member) => member.name === name);
  // Nodes that do not know yet that this node is draining redirect calls to it. Redirecting those calls would send them back.
  if (intent.hops >= 2 || (intent.hops === 1 && find(view.self)?.status === "draining")) return { kind: "local" };
  const sites = ownersOf(view.ring, repository, intent.placement);
  const order = sites.map(({ name }) => name);
  const isHot = intent.placement.hotReplicas > (intent.placement.replicas || view.ring.replicas);
  const isOwner = order.includes(view.self);
  if (isOwner && !mayRedirect(intent, sites.length, isHot)) return { kind: "local" };
  const owners = order.map(find).filter((member) => member !== undefined);
  const available = owners.filter((owner) => owner.status === "ready" && !isReplacedBy(find(view.self), owner));
  // A client that reports how many owners it knows is sent to another one, so that it learns the full list now.
  const ready = available.filter(({ name }) => name !== view.self || intent.knownOwners === undefined);
  // A call to a suspect may hang until its deadline, so a suspect is only a fallback behind a ready owner.
  if (ready.length === 0) return { kind: "local" };
  // For a hot repository, the clients of one zone must not all stay on that zone's only owner.
  const zone = isHot ? "" : (intent.zone ?? find(view.self)?.zone ?? "");
  const cold = intent.kind === "read" ? coldOwners(ready, view, repository, intent.placement) : [];
  const warm = cold.length === 0 ? ready : ready.filter((owner) => !cold.includes(owner));
  const chosen = [...(intent.kind === "read" && spread ? spread.order(warm, zone) : warm), ...cold];
  if (chosen[0]?.name === view.self) return { kind: "local" };
  const remote = {
    owners: [...chosen, ...owners.filter(({ status }) => status !== "ready")].filter(({ name }) => name !== view.self),
    order,
    fingerprint: view.ring.fingerprint,
    isHot,
  };
  if (intent.aware) return { kind: "redirect", ...remote };
  return options.unawareClients === "serve" ? { kind: "local" } : { kind: options.unawareClients, ...remote };
}

/** Those of `owners` that have just gained the repository and may still be fetching it. None if all of them have. */
function coldOwners(
  owners: readonly MemberInfo[],
  { earlierRing }: MemberView,
  repository: RepositoryName,
  placement: Placement,
): MemberInfo[] {
  if (!earlierRing) return [];
  const earlier = new Set(ownersOf(earlierRing, repository, placement).map(({ name }) => name));
  const cold = owners.filter(({ name }) => !earlier.has(name));
  return cold.length < owners.length ? cold : [];
}

/** Whether `node` now has the address of another member, which must then be gone even if gossip has not detected it yet. */
function isReplacedBy(node: MemberInfo | undefined, member: MemberInfo): boolean {
  return member.name !== node?.name && member.grpcAddress !== "" && member.grpcAddress === node?.grpcAddress;
}

/** Redirects list at least this many owners, if there are that many. */
const minListedOwners = 16;

/**
 * Whether an owner may redirect the call to another owner: clients that know only some owners would otherwise all stay on the same ones. An
 * already redirected call stays, to prevent loops.
 */
function mayRedirect({ kind, aware, hops, knownOwners }: Intent, owners: number, isHot: boolean): boolean {
  if (kind !== "read" || !aware || hops > 0) return false;
  return knownOwners === undefined ? isHot : knownOwners < Math.min(owners, minListedOwners);
}

/** The effective placement of a repository for one call. A zone pinned by the operator is not overridden. */
export function callPlacement(placement: Placement, { kind, replicas, zone = "" }: CallPlacementOptions): Placement {
  const zoned = kind === "read" && zone !== "" && !placement.pinned ? { ...placement, zone } : placement;
  return replicas === undefined ? zoned : { ...zoned, replicas, hotReplicas: 0 };
}
