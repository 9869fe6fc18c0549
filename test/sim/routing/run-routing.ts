import { encodeNodeMeta, type NodeState } from "../../../src/cluster/membership/node-meta.ts";
import type { Ring, Site } from "../../../src/ring/index.ts";
import { ringKey } from "../../../src/routing/index.ts";
import { simRandom } from "../../support/base/sim-random.ts";
import { soundNetwork } from "../../support/gossip/sim-network.ts";
import { bounds } from "../bounds.ts";
import { type Fault, maxSpikeMs, plainFaults, wholeClusterFaults } from "../faults.ts";
import { hostOf, SimCluster, type SimNode } from "../sim-cluster.ts";
import { World } from "../world.ts";
import { type CallRecord, pathOf, RoutingClient } from "./routing-client.ts";
import { RoutingNode } from "./routing-node.ts";

export interface RoutingRun {
  readonly seed: number;
  readonly nodes: number;
  /** Virtual minutes with faults. */
  readonly minutes: number;
}

export interface RoutingResult {
  readonly calls: number;
  readonly redirects: number;
  /** Calls that failed because none of the nodes that the client was told of could be reached. */
  readonly cutOff: number;
  /** Calls that another node than an owner served. */
  readonly servedElsewhere: number;
  readonly ringChanges: number;
}

const repositories = 40;
const seedHosts = [1, 2, 3].map(hostOf);
/** Pauses of the clients between calls. The last ones know little of what happens in between. */
const clientPausesMs = [300, 1000, 1000, 15_000, 120_000];
const steadyPauseMs = 1000;
const firstClientHost = 50_000;
const stepMs = 200;
const weights = [0.5, 1, 1, 2, 4];

/** Returns the command that replays a run. */
function commandOf({ seed, nodes, minutes }: RoutingRun): string {
  return `npm run sim -- routing --seed ${seed} --nodes ${nodes} --minutes ${minutes}`;
}

/** Runs nodes and clients under random faults. Errors: with the command that replays the run if a rule is broken. */
export async function runRouting(run: RoutingRun): Promise<RoutingResult> {
  const cluster = new SimCluster(run.seed, { records: false });
  try {
    return await new RoutingWorld(run, cluster).run();
  } catch (error) {
    throw new Error(`replay with: ${commandOf(run)}`, { cause: error });
  } finally {
    await cluster.stop();
  }
}

/** A cluster with clients, and the rules that hold for each call and each change of a ring. */
class RoutingWorld {
  readonly #run: RoutingRun;
  readonly #cluster: SimCluster;
  readonly #nodes = new WeakMap<SimNode, RoutingNode>();
  readonly #weights = new Map<string, number>();
  /** When the hosts that clients are told of were seen without an answer. */
  readonly #silentAtMs = new Map<string, number>();
  readonly #result = { calls: 0, redirects: 0, cutOff: 0, servedElsewhere: 0, ringChanges: 0 };
  /** The calls of clients that call all the time, since the last quiet time began. */
  #steadyCalls: CallRecord[] = [];

  constructor(run: RoutingRun, cluster: SimCluster) {
    this.#run = run;
    this.#cluster = cluster;
  }

  async run(): Promise<RoutingResult> {
    const { seed, nodes, minutes } = this.#run;
    const cluster = this.#cluster;
    const started: SimNode[] = [];
    for (let index = 1; index <= nodes; index++) {
      const node = await cluster.start(index, { meta: this.#metaOf(`n${index}`, hostOf(index)) });
      if (started[0]) await cluster.join(node, started[0]);
      started.push(node);
    }
    const world = new World(cluster, simRandom(seed + 0x40), started, (name, host) => this.#metaOf(name, host));
    const clients = clientPausesMs.map((maxPauseMs, i) => this.#startClient(maxPauseMs, i));
    try {
      await this.#checkQuietTime();
      const endMs = cluster.clock.monotonic() + minutes * 60_000;
      while (cluster.clock.monotonic() < endMs) {
        await this.#makeFaults(world, Math.min(120_000, endMs - cluster.clock.monotonic()));
        await this.#checkQuietTime();
      }
      return this.#result;
    } finally {
      for (const client of clients) await client[Symbol.asyncDispose]();
    }
  }

  #startClient(maxPauseMs: number, i: number): RoutingClient {
    const { clock, network } = this.#cluster;
    const onCall = (call: CallRecord) => {
      if (maxPauseMs <= steadyPauseMs) this.#steadyCalls.push(call);
      this.#checkCall(call);
    };
    const deps = { clock, network, random: simRandom(this.#run.seed * 100 + i), nodeOn: (host: string) => this.#nodeOn(host), onCall };
    return new RoutingClient({ host: hostOf(firstClientHost + i), seeds: seedHosts, repositories, maxPauseMs }, deps);
  }

  async #makeFaults(world: World, lengthMs: number): Promise<void> {
    const { clock, network } = this.#cluster;
    const more: Fault[] = [() => this.#drain(world), () => this.#changeWeights(world)];
    const faults = [...plainFaults, ...more, ...more, ...more];
    const endMs = clock.monotonic() + lengthMs;
    while (clock.monotonic() < endMs) {
      const fault = faults[world.random.int(faults.length)] as Fault;
      if (!wholeClusterFaults.includes(fault) || world.random.int(3) === 0) world.begin(fault);
      await this.#advance(world.random.float() * 15_000);
    }
    await world.endFaults();
    Object.assign(network.faults, soundNetwork);
    await this.#advance(maxSpikeMs);
  }

  /** Stops a node as its operator does, and starts it again. */
  async #drain(world: World): Promise<void> {
    const [slot] = world.take(1);
    if (!slot) return;
    const { node } = slot;
    this.#cluster.setMeta(node, this.#metaOf(node.name, node.host, "draining"));
    await world.pause(3000, 3000);
    await this.#cluster.leaving(node);
    await this.#cluster.crash(node);
    await world.pause(30_000);
    await world.fill(slot, "same");
  }

  async #changeWeights(world: World): Promise<void> {
    for (const node of world.pick(world.share)) {
      this.#weights.set(node.name, weights[world.random.int(weights.length)] as number);
      this.#cluster.setMeta(node, this.#metaOf(node.name, node.host));
    }
  }

  /** Once all nodes agree and clients have heard of it, the first owner gets each call at once. */
  async #checkQuietTime(): Promise<void> {
    const { clock, nodes } = this.#cluster;
    const endMs = clock.monotonic() + bounds.convergenceMs(nodes.size);
    while (!this.#cluster.isConverged()) {
      if (clock.monotonic() > endMs) throw new Error(`the views stay different\n${this.#cluster.describe()}`);
      await this.#advance(500);
    }
    // Probes that began during the faults may still cause suspicions, and clients avoid nodes that they could not reach.
    await this.#advance(bounds.longestProbeMs + bounds.steadyMs);
    this.#steadyCalls = [];
    await this.#advance(20_000);
    const [node, ...others] = this.#running();
    if (!node || others.some(({ view }) => view.ring.fingerprint !== node.view.ring.fingerprint))
      throw new Error("the rings stay different");
    if (this.#steadyCalls.length < 20) throw new Error(`only ${this.#steadyCalls.length} calls in 20 s`);
    for (const { relativePath, asked } of this.#steadyCalls) {
      const [owner] = node.ownersOf(relativePath);
      if (asked.join() !== owner) throw new Error(`in a quiet time a call about ${relativePath} of ${owner} went to ${asked.join(", ")}`);
    }
  }

  #checkCall(call: CallRecord): void {
    const { relativePath, asked, redirects, error, startedMs, endedMs } = call;
    const describe = () => `${relativePath} at ${startedMs} to ${endedMs} ms asked ${asked.join(", ")}`;
    this.#result.calls++;
    this.#result.redirects += redirects;
    if (redirects > 2) this.#cluster.fail(new Error(`a call was redirected ${redirects} times: ${describe()}`));
    if (error !== undefined) {
      // A client does not connect again to a node that refused it a moment ago.
      const soundMs = startedMs - 2 * stepMs;
      const sound = seedHosts.find((host) => (this.#silentAtMs.get(host) ?? 0) < soundMs && this.#answersSince(host, soundMs));
      if (sound) this.#cluster.fail(new Error(`a call failed although ${sound} answers: ${describe()}`, { cause: error }));
      this.#result.cutOff++;
      return;
    }
    const [server = "", redirector = ""] = asked.slice(-2).reverse();
    const owners = [...this.#running()].flatMap((node) =>
      [server, redirector].includes(node.node.name) ? node.ownersOf(relativePath) : [],
    );
    if (!owners.includes(server)) this.#result.servedElsewhere++;
  }

  /** Keys move only to nodes that are new or weigh more, or away from those that are gone or weigh less. */
  #checkMoves(before: Ring, now: Ring): void {
    this.#result.ringChanges++;
    const isSame = (site: Site | undefined) =>
      [before, now].every(({ sites }) => sites.some(({ name, weight }) => name === site?.name && weight === site.weight));
    for (let i = 0; i < repositories; i++) {
      const key = ringKey("default", pathOf(i));
      const [from, to] = [before.owners(key)[0], now.owners(key)[0]];
      if (from?.name === to?.name || !isSame(from) || !isSame(to)) continue;
      this.#cluster.fail(new Error(`${key} moved from ${from?.name} to ${to?.name}, which both stayed as they were`));
    }
  }

  async #advance(ms: number): Promise<void> {
    for (let leftMs = ms; leftMs > 0; leftMs -= stepMs) {
      await this.#cluster.run(Math.min(leftMs, stepMs));
      for (const host of seedHosts)
        if (!this.#answersSince(host, Number.POSITIVE_INFINITY)) this.#silentAtMs.set(host, this.#cluster.clock.monotonic());
      // Each process needs its view from the start on.
      for (const _node of this.#running());
    }
  }

  /** Whether the process on `host` answers clients now, and began before `sinceMs`. */
  #answersSince(host: string, sinceMs: number): boolean {
    const node = this.#nodeOn(host);
    return node !== undefined && node.startedMs <= sinceMs && this.#cluster.network.answerOf(hostOf(firstClientHost), host) === "an answer";
  }

  #nodeOn(host: string): RoutingNode | undefined {
    const process = this.#cluster.nodes.get(host);
    if (!process) return undefined;
    const known = this.#nodes.get(process);
    if (known) return known;
    const settings = { replicas: 1, hashSeed: 0n };
    const node = new RoutingNode(process, settings, this.#cluster.clock.monotonic(), (before, now) => this.#checkMoves(before, now));
    this.#nodes.set(process, node);
    return node;
  }

  *#running(): Generator<RoutingNode> {
    for (const host of [...this.#cluster.nodes.keys()]) {
      const node = this.#nodeOn(host);
      if (node) yield node;
    }
  }

  #metaOf(name: string, host: string, state: NodeState = "ready"): Uint8Array {
    const address = { grpcAddress: `${host}:8075`, grpcTls: false, httpUrl: "", zone: "" };
    return encodeNodeMeta({ ...address, state, weight: this.#weights.get(name) ?? 1, version: "sim", clusterId: "0".repeat(32) });
  }
}
