import { compareUtf8, hostPort } from "../../base/index.ts";
import { Ring, ringHashVersion, type Site } from "../../ring/index.ts";
import { type MemberInfo, type MemberStatus, type MemberView, maxWeight, ringWithout } from "../../routing/index.ts";
import { formatOf } from "../../storage/index.ts";
import { type AnnouncedFacts, decodeNodeMeta } from "./node-meta.ts";
import { defaultRing, type RingSettings } from "./ring-settings.ts";
import { conflictsBetween } from "./setting-conflicts.ts";

/** A gossip record, as far as the view needs it. */
export interface GossipRecord {
  readonly name: string;
  readonly host: string;
  readonly port: number;
  readonly meta: Uint8Array;
  readonly state: "alive" | "suspect" | "dead" | "left";
}

const statusOf = { suspect: "suspect", dead: "failed", left: "left" } as const;

/** The view that requests read, built from the gossip records. Only nodes that are ready own repositories, also while they are suspects. */
export function toMemberView(self: string, records: readonly GossipRecord[], settings: RingSettings): MemberView {
  const sites: Site[] = [];
  const own = decodeNodeMeta(records.find(({ name }) => name === self)?.meta ?? new Uint8Array())?.settings;
  const members = records.map((record): MemberInfo => {
    const node = decodeNodeMeta(record.meta);
    const { weight, note } = weightAndNoteOf(record, node);
    const alive = record.state === "alive" || record.state === "suspect";
    if (node?.state === "ready" && alive) sites.push({ name: record.name, weight, zone: node.zone });
    const status: MemberStatus = record.state === "alive" ? liveStatusOf(node) : statusOf[record.state];
    const conflicts = alive && own && node?.settings ? conflictsBetween(own, node.settings) : [];
    return {
      name: record.name,
      status,
      grpcAddress: node?.grpcAddress ?? "",
      grpcTls: node?.grpcTls ?? false,
      httpUrl: node?.httpUrl ?? "",
      gossipAddress: hostPort(record.host, record.port),
      weight,
      zone: node?.zone ?? "",
      version: node?.version ?? "",
      loadPercent: node?.loadPercent,
      note,
      httpOnLoopback: node?.httpOnLoopback,
      supportsProbe: node?.settings && true,
      ignoresProtection: node && node.recordFormat < formatOf.protection ? true : undefined,
      pinnedFormat: node?.pinnedFormat,
      lease: node?.lease,
      conflicts: conflicts.length > 0 ? conflicts : undefined,
    };
  });
  members.sort((a, b) => compareUtf8(a.name, b.name));
  return Object.freeze({
    self,
    members: Object.freeze(members),
    ring: new Ring(sites, { replicas: settings.replicas, seed: settings.hashSeed }),
  });
}

/**
 * Returns a member's weight in the ring, and the reason if it is no site or weighs less than it announces. Every node must compute the
 * same weight.
 */
function weightAndNoteOf({ state }: GossipRecord, node: AnnouncedFacts | undefined): Pick<MemberInfo, "weight" | "note"> {
  if (!node) return { weight: 0, note: "owns nothing: not a Gitaly node" };
  if (node.ringHashVersion !== ringHashVersion) {
    return { weight: 0, note: `owns nothing: its ring hash has version ${node.ringHashVersion}, this node's has ${ringHashVersion}` };
  }
  if (node.weight === 0) return { weight: 0, note: withdrawnNote };
  if (!(node.weight > 0 && Number.isFinite(node.weight))) {
    return { weight: 0, note: `owns nothing: it announces the weight ${node.weight}` };
  }
  const weight = Math.min(node.weight, maxWeight);
  const reason = state === "dead" || state === "left" ? goneNotes[state] : noteOf(node);
  if (reason !== "") return { weight, note: `owns nothing: ${reason}` };
  return { weight, note: weight < node.weight ? `weight limited to ${maxWeight}: it announces ${node.weight}` : "" };
}

/** Note of a node that left the ring by itself, for example while its cache disk is full. */
export const withdrawnNote = "owns nothing: it has withdrawn from the ring, and its status says why";
const goneNotes = { dead: "it failed", left: "it left the cluster" } as const;
const stateNotes = {
  warming: "it is starting",
  ready: "",
  draining: "it is shutting down",
  unknown: "it is in a state that this version does not know",
} as const;

function liveStatusOf(node: AnnouncedFacts | undefined): MemberStatus {
  return node === undefined || node.state === "unknown" ? "alive" : node.state;
}

/** Why a live node is no site; "" if it is one. */
function noteOf({ state, warmedPercent }: AnnouncedFacts): string {
  if (state !== "warming" || warmedPercent === 0) return stateNotes[state];
  return `it fetches the repositories that it will own, ${warmedPercent} % are there`;
}

type Protocol = "grpc" | "http";

/** Holds the newest view. Only the membership publishes views; requests read them. */
export class MemberViews {
  #current: MemberView;
  #unreachable: Readonly<Record<Protocol, readonly string[]>> = { grpc: [], http: [] };
  #routing: Readonly<Record<Protocol, MemberView>>;
  #earlierRing: Ring | undefined;
  readonly #listeners = new Set<() => void>();

  constructor(self: string, settings: RingSettings = defaultRing) {
    this.#current = toMemberView(self, [], settings);
    this.#routing = { grpc: this.#current, http: this.#current };
  }

  /** What gossip says. All nodes agree on its ring. */
  get current(): MemberView {
    return this.#current;
  }

  /** The view by which requests are routed: its ring lacks the members that this node cannot reach over `protocol`. */
  routing(protocol: Protocol): MemberView {
    return this.#routing[protocol];
  }

  publish(view: MemberView): void {
    this.#current = view;
    this.#updateRouting();
    for (const listener of [...this.#listeners]) listener();
  }

  /** Sets the ring whose owners reads prefer, because their caches are warm. */
  setEarlierRing(ring: Ring | undefined): void {
    this.#earlierRing = ring;
    this.#updateRouting();
  }

  #updateRouting(): void {
    const view = this.#earlierRing ? Object.freeze({ ...this.#current, earlierRing: this.#earlierRing }) : this.#current;
    this.#routing = { grpc: without(view, this.#unreachable.grpc), http: without(view, this.#unreachable.http) };
  }

  /** Sets the names of the members that this node cannot reach. */
  setUnreachable(names: Readonly<Record<Protocol, readonly string[]>>): void {
    if (JSON.stringify(names) === JSON.stringify(this.#unreachable)) return;
    this.#unreachable = names;
    this.publish(this.#current);
  }

  onChange(listener: () => void): Disposable {
    this.#listeners.add(listener);
    return { [Symbol.dispose]: () => void this.#listeners.delete(listener) };
  }
}

/** If no owner would be left, the ring stays as it is: clients may reach what this node cannot. */
function without(view: MemberView, unreachable: readonly string[]): MemberView {
  if (unreachable.length === 0) return view;
  const ring = ringWithout(view.ring, new Set(unreachable));
  return ring.sites.length === 0 ? view : Object.freeze({ ...view, ring });
}
