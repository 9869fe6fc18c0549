import { until } from "../base/until.ts";
import { reservePort } from "../network/reserved-port.ts";
import { startGoAgent } from "./go-agent.ts";
import { GoPeer } from "./go-peer.ts";
import type { GossipPeer } from "./gossip-peer.ts";
import type { JsonAgent } from "./json-agent.ts";
import { OurPeer, type OurPeerOptions } from "./our-peer.ts";

/** The settings in which one member differs from the others. */
interface MemberDifference {
  readonly protocolVersion?: number;
  readonly verifyIncoming?: boolean;
  readonly verifyOutgoing?: boolean;
}

/** The wire settings that all members of a cluster share. */
export interface MixedClusterOptions {
  readonly label?: string;
  /** The first key encrypts. */
  readonly keys?: readonly Uint8Array[];
  readonly compress?: boolean;
  /** The user state of each push/pull exchange. */
  readonly state?: Uint8Array;
  /** The payload of each acknowledgement. */
  readonly ack?: Uint8Array;
  /**
   * Preset values that differ, with the names that both kinds use. `rejoinIntervalMs` exists only here, and
   * `deadNodeReclaimMs` only in Go.
   */
  readonly tuning?: Readonly<Record<string, number>>;
  /** Gives each member its own address and all members one port number, as protocol version 1 requires. */
  readonly onePort?: boolean;
  /** Differences by member name. */
  readonly differences?: Readonly<Record<string, MemberDifference>>;
}

/** The six members of a cluster that {@link MixedCluster.form} makes. */
export interface SixPeers {
  readonly g1: GoPeer;
  readonly g2: GoPeer;
  readonly o1: OurPeer;
  readonly o2: OurPeer;
  readonly o3: OurPeer;
  readonly o4: OurPeer;
}

/** Push/pull exchanges run often, because they repair what gossip misses. */
const defaultTuning: Readonly<Record<string, number>> = { pushPullIntervalMs: 5000 };
const empty = new Uint8Array();
const hex = (bytes: Uint8Array) => Buffer.from(bytes).toString("hex");

/**
 * Members of both kinds on this machine. Each Go member has its own process. Disposing the cluster ends all members.
 */
export class MixedCluster implements AsyncDisposable {
  readonly peers: GossipPeer[] = [];
  readonly #options: MixedClusterOptions;
  readonly #agents: JsonAgent[] = [];
  readonly #ours: OurPeer[] = [];
  #port: Promise<number> | undefined;
  #hosts = 0;

  constructor(options: MixedClusterOptions = {}) {
    this.#options = options;
  }

  /** Starts a Go member. `settings` override the shared ones. */
  async go(name: string, settings: Readonly<Record<string, unknown>> = {}): Promise<GoPeer> {
    const { label = "", keys = [], compress = false, state = empty, ack = empty, tuning = defaultTuning, differences = {} } = this.#options;
    const { rejoinIntervalMs: _, ...known } = tuning;
    // The agent takes its overrides as numbers.
    const different = Object.entries(differences[name] ?? {}).map(([key, value]) => [key, Number(value)]);
    const overrides = { ...known, ...Object.fromEntries(different) };
    const { host: bind, port } = await this.#place();
    const agent = startGoAgent();
    this.#agents.push(agent);
    const shared = { label, keys: keys.map(hex), compress, state: hex(state), ack: hex(ack), overrides, bind, port };
    return this.#add(await GoPeer.start(agent, name, { ...shared, ...settings }));
  }

  /** Starts a member of this implementation. `settings` override the shared ones. */
  async ours(name: string, settings: OurPeerOptions = {}): Promise<OurPeer> {
    const { label = "", keys = [], compress = false, state = empty, ack = empty, tuning = defaultTuning, differences = {} } = this.#options;
    const { host: bindHost, port: bindPort } = await this.#place();
    const shared = { label, keys, compress, state, ack, ...tuning, bindHost, bindPort, ...differences[name] };
    const peer = await OurPeer.start(name, { ...shared, ...settings });
    this.#ours.push(peer);
    return this.#add(peer);
  }

  /**
   * Forms a cluster of two Go members, g1 and g2, and four of this implementation, o1 to o4. Each joins through an
   * earlier one of either kind.
   */
  async form(): Promise<SixPeers> {
    const g1 = await this.go("g1");
    const o1 = await this.ours("o1");
    await o1.join(g1.address);
    const o2 = await this.ours("o2");
    await o2.join(o1.address);
    const g2 = await this.go("g2");
    await g2.join(o2.address);
    const o3 = await this.ours("o3");
    await o3.join(g2.address);
    const o4 = await this.ours("o4");
    await o4.join(o3.address);
    await this.agree(["g1", "g2", "o1", "o2", "o3", "o4"]);
    return { g1, g2, o1, o2, o3, o4 };
  }

  /** Waits until each of `peers` sees exactly these members as present. */
  async agree(names: readonly string[], peers: readonly GossipPeer[] = this.peers): Promise<void> {
    const wanted = names.join();
    const views = async () => Promise.all(peers.map(async (peer) => `${peer.name}: ${(await peer.live()).join()}`));
    await until(
      "the peers agree on who is alive",
      async () => (await views()).every((view) => view.endsWith(`: ${wanted}`)),
      60_000,
      async () => ({ wanted, views: await views() }),
    );
  }

  /** Removes a member that has ended, so that {@link agree} no longer queries it. */
  ended(peer: GossipPeer): void {
    this.peers.splice(this.peers.indexOf(peer), 1);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([...this.#agents.map((agent) => agent.kill()), ...this.#ours.map(({ member }) => member.destroy())]);
  }

  /** The port is reserved, because members restart on their addresses, and with `onePort` share it. */
  async #place(): Promise<{ host: string; port: number }> {
    if (!this.#options.onePort) return { host: "127.0.0.1", port: await reservePort() };
    this.#port ??= reservePort();
    return { host: `127.0.1.${++this.#hosts}`, port: await this.#port };
  }

  #add<T extends GossipPeer>(peer: T): T {
    this.peers.push(peer);
    return peer;
  }
}
