import type { Placement, RepositoryName } from "../base/index.ts";
import type { MemberInfo, MemberView } from "./member-view.ts";
import { ownersOf } from "./owners-of.ts";
import type { ReadSpread } from "./read-spread.ts";

/** The properties of a call that routing depends on. */
export interface Intent {
  readonly kind: "read" | "write";
  /** The client follows redirects. */
  readonly aware: boolean;
  /** Number of redirects that the call has followed. */
  readonly hops: number;
  /** Where the repository is served, with what the call wishes instead. */
  readonly placement: Placement;
  /** The caller's zone. Default: this node's. */
  readonly zone?: string | undefined;
  /** Number of owners that the client knows and has chosen this node from. Undefined if it does not say. */
  readonly knownOwners?: number | undefined;
}

interface Elsewhere {
  /** In order of preference, suspects last. The first is ready, and none is this node. */
  readonly owners: readonly MemberInfo[];
  /** The names of all owners, this node included if it is one. Writes go to the first. */
  readonly order: readonly string[];
  readonly fingerprint: string;
  /** Many calls read the repository at once, so that its reads go to owners in all zones. */
  readonly isHot: boolean;
}

export type Decision = { readonly kind: "local" } | ({ readonly kind: "redirect" | "refuse" | "relay" } & Elsewhere);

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
  // Nodes that do not know yet that this node drains redirect calls to it. Redirecting those calls would send them back.
  if (intent.hops >= 2 || (intent.hops === 1 && find(view.self)?.status === "draining")) return { kind: "local" };
  const sites = ownersOf(view.ring, repository, intent.placement);
  const order = sites.map(({ name }) => name);
  const isHot = intent.placement.hotReplicas > (intent.placement.replicas || view.ring.replicas);
  const isOwner = order.includes(view.self);
  if (isOwner && !mayMove(intent, sites.length, isHot)) return { kind: "local" };
  const owners = order.map(find).filter((member) => member !== undefined);
  const answering = owners.filter((owner) => owner.status === "ready" && !isReplacedBy(find(view.self), owner));
  // A client that says how many owners it knows learns of the others now, and not perhaps later.
  const ready = answering.filter(({ name }) => name !== view.self || intent.knownOwners === undefined);
  // A suspect may swallow the call until its deadline, so it is only a fallback for an owner that answers.
  if (ready.length === 0) return { kind: "local" };
  // Under heat, clients of one zone must not all stay on its only owner.
  const zone = isHot ? "" : (intent.zone ?? find(view.self)?.zone ?? "");
  const chosen = intent.kind === "read" && spread ? spread.order(ready, zone) : ready;
  if (chosen[0]?.name === view.self) return { kind: "local" };
  const elsewhere = {
    owners: [...chosen, ...owners.filter(({ status }) => status !== "ready")].filter(({ name }) => name !== view.self),
    order,
    fingerprint: view.ring.fingerprint,
    isHot,
  };
  if (intent.aware) return { kind: "redirect", ...elsewhere };
  return options.unawareClients === "serve" ? { kind: "local" } : { kind: options.unawareClients, ...elsewhere };
}

/** Whether a node answers at the address of another member, which is gone then although gossip does not know it yet. */
function isReplacedBy(node: MemberInfo | undefined, member: MemberInfo): boolean {
  return member.name !== node?.name && member.grpcAddress !== "" && member.grpcAddress === node?.grpcAddress;
}

/** Redirects name at least so many owners, if there are as many. */
const namedOwners = 16;

/**
 * Whether an owner may send the call to another owner: clients that know fewer owners than there are would all stay with the same ones. A
 * redirected call stays, so that it cannot go round.
 */
function mayMove({ kind, aware, hops, knownOwners }: Intent, owners: number, isHot: boolean): boolean {
  if (kind !== "read" || !aware || hops > 0) return false;
  return knownOwners === undefined ? isHot : knownOwners < Math.min(owners, namedOwners);
}
