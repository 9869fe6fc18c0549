import { type Clock, type Random, shuffle } from "../../base/index.ts";
import { isGone, type MemberInfo, type MemberView } from "../../routing/index.ts";
import type { Endpoints } from "./paths.ts";
import { Peer } from "./peer.ts";

const maxNonMembers = 16;
/** A node that is no member is forgotten after this time without a sign of life. */
const forgetAfterMs = 300_000;
/** A node counts as running for this long after it was last seen. A joiner retries more often. */
const seenValidMs = 15_000;

/** The nodes whose paths are watched: the live members, and a few nodes that should be members. */
export class PeerTable {
  readonly #clock: Clock;
  readonly #random: Random;
  readonly #peers = new Map<string, Peer>();
  /** Names that gossip lists as live, also of members that are not watched. */
  #liveNames: ReadonlySet<string> = new Set();
  #neighbours: readonly (Peer | undefined)[] = [];

  constructor(deps: { readonly clock: Clock; readonly random: Random }) {
    this.#clock = deps.clock;
    this.#random = deps.random;
  }

  get all(): readonly Peer[] {
    return [...this.#peers.values()];
  }

  get(name: string): Peer | undefined {
    return this.#peers.get(name);
  }

  /** The members before and after this node in the order of names. So every member is watched by two others, whatever the cluster's size. */
  isNeighbour(peer: Peer): boolean {
    return this.#neighbours.includes(peer);
  }

  /** Up to `count` random peers. */
  sample(count: number): readonly Peer[] {
    return shuffle(this.#random, [...this.#peers.values()]).slice(0, count);
  }

  /** Whether a non-member is known to be running. */
  wasSeenRecently({ lastSeenAtMs }: Peer): boolean {
    return this.#clock.monotonic() - lastSeenAtMs < seenValidMs;
  }

  /** Follows a new view. */
  update({ self, members }: MemberView): void {
    const nowMs = this.#clock.monotonic();
    const live = members.filter(({ status }) => !isGone(status));
    const failed = new Set(members.filter(({ status }) => status === "failed").map(({ name }) => name));
    // A draining node closes its listeners.
    const watched = live.filter(({ name, grpcAddress, status }) => name === self || (grpcAddress !== "" && status !== "draining"));
    const watchedNames = new Set(watched.map(({ name }) => name));
    this.#liveNames = new Set([self, ...live.map(({ name }) => name)]);
    for (const peer of this.all) {
      if (watchedNames.has(peer.name)) continue;
      const hasFailed = peer.role === "member" && failed.has(peer.name) && peer.endpoints.supportsProbe === true;
      if (hasFailed && this.#hasCapacity()) peer.setRole("failed", nowMs);
      else if (peer.role === "member" || this.#liveNames.has(peer.name)) this.#peers.delete(peer.name);
    }
    const peers = watched.map((member) => (member.name === self ? undefined : this.#member(member, nowMs)));
    const own = peers.indexOf(undefined);
    this.#neighbours = [peers.at(own - 1), peers[(own + 1) % peers.length]];
  }

  /** Records that a node is running. Returns its entry; undefined if its name is a live member's, or if there are too many such nodes. */
  markSeen(endpoints: Endpoints, role: "caller" | "seed"): Peer | undefined {
    const nowMs = this.#clock.monotonic();
    const known = this.#peers.get(endpoints.name);
    if (this.#liveNames.has(endpoints.name) || (!known && !this.#hasCapacity())) return undefined;
    const peer = known?.hasAddressesOf(endpoints) ? known : new Peer(endpoints, role, nowMs);
    this.#peers.set(peer.name, peer);
    if (peer.role !== "seed") peer.setRole(role, nowMs);
    peer.lastSeenAtMs = nowMs;
    return peer;
  }

  /** Forgets a node that is no member if its process has ended, or if it has been silent for long. */
  forgetIfGone(peer: Peer): void {
    if (peer.role === "member" || this.wasSeenRecently(peer) || this.#peers.get(peer.name) !== peer) return;
    const hasEnded = peer.outbound.failures.some(({ path, cause }) => path === "grpc" && (cause === "refused" || cause === "other_node"));
    const silentMs = this.#clock.monotonic() - Math.max(peer.lastSeenAtMs, peer.roleSinceMs);
    if (hasEnded || peer.role !== "failed" || silentMs > forgetAfterMs) this.#peers.delete(peer.name);
  }

  #member(member: MemberInfo, nowMs: number): Peer {
    const known = this.#peers.get(member.name);
    // What was learned about an earlier process, or while the node was down, says nothing about it now.
    const isRestart = known?.role === "failed" || (known?.role === "member" && member.status === "warming" && known.status === "ready");
    const endpoints = member.httpOnLoopback ? { ...member, httpUrl: "" } : member;
    const isSame = known?.hasAddressesOf(endpoints) && known.endpoints.supportsProbe === member.supportsProbe;
    const peer = known && isSame && !isRestart ? known : new Peer(endpoints, "member", nowMs);
    this.#peers.set(peer.name, peer);
    peer.setRole("member", nowMs);
    if (member.status !== "suspect") peer.status = member.status;
    return peer;
  }

  #hasCapacity(): boolean {
    return this.all.filter(({ role }) => role !== "member").length < maxNonMembers;
  }
}
