import { type Clock, hostPort, Semaphore, startDeadline } from "../../base/index.ts";
import type { GossipAddress, LocalMember } from "../../gossip/index.ts";
import type { Logger, Metrics } from "../../observability/index.ts";
import type { MemberView } from "../../routing/index.ts";
import { parsePeerAddress } from "../peer-client.ts";
import type { Endpoints } from "../reachability/paths.ts";
import { FormatPins, type MemberPin } from "./format-pins.ts";
import { type MemberViews, toMemberView, withdrawnNote } from "./member-view.ts";
import { decodeNodeMeta, encodeNodeMeta, type NodeFacts, type NodeState } from "./node-meta.ts";
import { type DecidedRing, firstDecided, withDefaults } from "./ring-settings.ts";
import { sharedRecordFormat } from "./shared-record-format.ts";

/** Digits of the ring's fingerprint that fit into a metric without loss. */
const fingerprintDigits = 12;

/** Logs a warning about each ready member that owns no repositories, or fewer than it announces, once while it is in the view. */
class ShareWarnings {
  readonly #logger: Logger;
  #warned: ReadonlySet<string> = new Set();

  constructor(logger: Logger) {
    this.#logger = logger;
  }

  check({ members }: MemberView): void {
    const warned = new Set<string>();
    for (const { name, status, note } of members) {
      if (this.#warned.has(name)) warned.add(name);
      else if (status === "ready" && note !== "" && note !== withdrawnNote) {
        warned.add(name);
        this.#logger.warn("a ready member owns no repositories, or fewer than it announces", { member: name, reason: note });
      }
    }
    this.#warned = warned;
  }
}

interface MembershipDeps {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly metrics: Metrics;
  readonly views: MemberViews;
  /** A member that has joined nobody yet. The membership closes it. */
  readonly member: LocalMember;
  /** Called when the node adopts ring settings from a peer. */
  readonly onInherited: (ring: DecidedRing) => void;
}

export interface MembershipOptions {
  readonly ring: DecidedRing;
  /** Default: "default". */
  readonly storageName?: string;
  /** The pins that the node knew when it last stopped. Default: none. */
  readonly pins?: readonly MemberPin[] | undefined;
  /** What the node announces about itself, without its state. */
  readonly facts: Omit<NodeFacts, "state" | "settings">;
}

/** The load that a node announces. */
export interface NodeLoad {
  /** From 0 to 100. */
  readonly percent: number;
  /** The fraction of its configured weight that the node announces. */
  readonly weightShare: number;
}

const leavePushTimeoutMs = 1000;
const maxConcurrentPushes = 16;

/** This node as a gossip member: publishes the view that requests read, and announces the node's state to the others. */
export class Membership implements AsyncDisposable {
  readonly pins: FormatPins;
  readonly #deps: MembershipDeps;
  readonly #member: LocalMember;
  readonly #shares: ShareWarnings;
  readonly #storageName: string | undefined;
  #facts: MembershipOptions["facts"];
  #ring: DecidedRing;
  #databaseId: string | undefined;
  #state: NodeState = "warming";
  #isOwner = true;
  #warmedPercent = 0;
  #load: NodeLoad = { percent: 0, weightShare: 1 };

  /** The node starts in the state `warming`. */
  constructor({ ring, storageName, pins = [], facts }: MembershipOptions, deps: MembershipDeps) {
    this.pins = new FormatPins(pins, deps.clock);
    this.#deps = deps;
    this.#member = deps.member;
    this.#shares = new ShareWarnings(deps.logger);
    this.#storageName = storageName;
    this.#facts = facts;
    this.#ring = ring;
    deps.member.subscribe((event) => {
      if (event.type === "message") return;
      if (event.type === "joined" || event.type === "updated") this.inherit(decodeNodeMeta(event.member.meta)?.settings ?? {});
      this.#publish();
    });
    membershipMetrics(deps.metrics, deps.views);
    this.#announce();
  }

  /** HOST:PORT for peers. */
  get address(): string {
    const { host, port } = this.#member.address;
    return hostPort(host, port);
  }

  /** The ring settings that are configured or inherited. */
  get ring(): DecidedRing {
    return this.#ring;
  }

  /** Whether no other live member is known. */
  get alone(): boolean {
    return !this.#member.members().some(({ name, state }) => name !== this.#member.name && (state === "alive" || state === "suspect"));
  }

  /** The newest format of generation records that every node of the cluster reads. */
  get recordFormat(): number {
    return sharedRecordFormat(this.#member.members());
  }

  /** HOST:PORT of the live members, this node first. */
  get liveAddresses(): string[] {
    return [this.address, ...this.livePeers];
  }

  /** HOST:PORT of the other live members. */
  get livePeers(): string[] {
    return this.#member
      .members()
      .filter(({ name, state }) => state === "alive" && name !== this.#member.name)
      .map(({ host, port }) => hostPort(host, port));
  }

  setState(state: NodeState): void {
    this.#state = state;
    this.#announce();
  }

  /** Sets whether this node owns repositories while it is ready. If not, it announces the weight 0, so that no ring contains it. */
  setOwner(isOwner: boolean): void {
    this.#isOwner = isOwner;
    this.#announce();
  }

  /** Announces how much of what it will own this node has fetched, while it warms up. */
  setWarmed(percent: number): void {
    if (this.#state !== "warming") return;
    this.#warmedPercent = percent;
    this.#announce();
  }

  /** Announces this node's load, and the weight that follows from it. */
  setLoad(load: NodeLoad): void {
    this.#load = load;
    this.#announce();
  }

  /** Announces which database this node uses. */
  setDatabaseId(id: string | undefined): void {
    if (id === this.#databaseId) return;
    this.#databaseId = id;
    this.#announce();
  }

  /** Announces this node's read lease. */
  setLease(lease: NodeFacts["lease"]): void {
    this.#facts = { ...this.#facts, lease };
    this.#announce();
  }

  /** Advertises other addresses. */
  setEndpoints({ grpcAddress, httpUrl, gossipAddress }: Endpoints): void {
    this.#facts = { ...this.#facts, grpcAddress, httpUrl: httpUrl || this.#facts.httpUrl };
    this.#member.setAdvertiseHost(parsePeerAddress(gossipAddress).host);
    this.#announce();
  }

  /** Adopts those of a peer's ring settings that are not decided for this node. */
  inherit(theirs: DecidedRing): void {
    const ring = firstDecided(this.#ring, theirs);
    if (ring.replicas === this.#ring.replicas && ring.hashSeed === this.#ring.hashSeed) return;
    this.#ring = ring;
    this.#deps.onInherited(ring);
    this.#announce();
  }

  /**
   * Exchanges state with members. Errors: `node_unavailable` if none responds, `failed_precondition` if another live node has this name,
   * `cluster_mismatch`.
   */
  async join(addresses: readonly string[], signal: AbortSignal): Promise<void> {
    await this.#member.join(addresses.map(parsePeerAddress), signal);
  }

  /** Exchanges state with one member over TCP. Errors: those of the network. */
  async pushPull(to: GossipAddress, signal: AbortSignal): Promise<void> {
    await this.#member.pushPull(to, signal);
  }

  /** Announces that this node leaves, over UDP and TCP, and waits until that is sent or `signal` aborts. */
  async leave(signal: AbortSignal): Promise<void> {
    const peers = this.livePeers.map(parsePeerAddress);
    const leaving = this.#member.leave(signal);
    const permits = new Semaphore(maxConcurrentPushes);
    using deadline = startDeadline(this.#deps.clock, leavePushTimeoutMs, signal);
    const push = async (peer: GossipAddress) => {
      using _permit = await permits.acquire(deadline.signal);
      await this.pushPull(peer, deadline.signal);
    };
    await Promise.allSettled([leaving, ...peers.map(push)]);
  }

  async destroy(): Promise<void> {
    await this.#member.destroy();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#member.close();
  }

  #announce(): void {
    const { percent: loadPercent, weightShare } = this.#load;
    const weight = this.#isOwner ? this.#facts.weight * weightShare : 0;
    const warmedPercent = this.#state === "warming" ? this.#warmedPercent : 0;
    const settings = { ...this.#ring, databaseId: this.#databaseId, storageName: this.#storageName };
    this.#member.setMeta(encodeNodeMeta({ ...this.#facts, weight, state: this.#state, warmedPercent, loadPercent, settings }));
    this.#publish();
  }

  #publish(): void {
    const view = toMemberView(this.#member.name, this.#member.members(), withDefaults(this.#ring));
    this.#shares.check(view);
    this.pins.update(view);
    this.#deps.views.publish(view);
  }
}

/** Defines the metrics of the cluster as this node sees it. `views` is read at each scrape. */
export function membershipMetrics(metrics: Metrics, views: MemberViews): void {
  metrics.gauge("gitaly_cluster_members", "Members in this node's view, by status", ["status"], (gauge) => {
    for (const status of ["warming", "ready", "draining", "alive", "suspect", "failed", "left"]) {
      gauge.set(views.current.members.filter((known) => known.status === status).length, { status });
    }
  });
  metrics.gauge("gitaly_cluster_ring_nodes", "Nodes that own repositories, as this node sees it", [], (gauge) =>
    gauge.set(views.current.ring.sites.length),
  );
  metrics.gauge(
    "gitaly_cluster_ring_fingerprint",
    "A number for the ring that this node sees; equal rings have equal numbers",
    [],
    (gauge) => gauge.set(Number.parseInt(views.current.ring.fingerprint.slice(0, fingerprintDigits), 16)),
  );
}
