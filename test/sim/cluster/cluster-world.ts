import { abortable, CodedError, type Random } from "../../../src/base/index.ts";
import type { LocalMember } from "../../../src/gossip/index.ts";
import type { MemberInfo } from "../../../src/routing/index.ts";
import { outboxPrefix, type Recall } from "../../../src/storage/index.ts";
import { simRandom } from "../../support/base/sim-random.ts";
import { bounds } from "../bounds.ts";
import { gossipPort, SimCluster, type SimNode } from "../sim-cluster.ts";
import { checkResponses } from "../storage/check-responses.ts";
import { hourMs, Scene } from "../storage/scene.ts";
import { World } from "../world.ts";
import { ClockTimeline, GossipProcess } from "./clock-timeline.ts";
import { ClusterNode } from "./cluster-node.ts";
import type { ClusterPlan } from "./cluster-plan.ts";
import { IndexedObjects } from "./indexed-objects.ts";
import { PushLog } from "./push-log.ts";
import { HookReceiver } from "./sim-hooks.ts";

/** Whole nodes on the network and the clock of the gossip simulator, over the store of the storage simulator. */
export class ClusterWorld {
  readonly plan: ClusterPlan;
  readonly random: Random;
  readonly gossip: SimCluster;
  readonly scene: Scene;
  readonly log: PushLog;
  readonly receiver: HookReceiver;
  readonly #objects = new IndexedObjects();
  /** Every process so far, including those that have ended. */
  readonly #nodes = new Map<SimNode, ClusterNode>();
  #oldShare = 0;

  constructor(seed: number, plan: ClusterPlan, random: Random, traced: boolean) {
    this.plan = plan;
    this.random = random;
    this.gossip = new SimCluster(seed, { records: false, onStart: (node, member) => this.#startNode(node, member) });
    this.scene = new Scene(plan, { random, schedule: new ClockTimeline(this.gossip.clock, random), objects: this.#objects }, traced);
    // An old node refuses the records that name holders.
    if (plan.oldShare > 0) this.scene.commonCodes.push("failed_precondition");
    this.log = new PushLog(this.scene);
    this.receiver = new HookReceiver(this.scene, this.log, plan.faults === "departures" ? 0 : 0.1);
  }

  /** The running processes. */
  get nodes(): ClusterNode[] {
    return [...this.gossip.nodes.values()].map((node) => this.nodeOf(node));
  }

  nodeOf(node: SimNode): ClusterNode {
    return this.#nodes.get(node) as ClusterNode;
  }

  /** The process that runs at a member's address now. */
  nodeAt({ grpcAddress }: MemberInfo): ClusterNode | undefined {
    const node = this.gossip.nodes.get(grpcAddress.replace(/:.*/, ""));
    return node && this.nodeOf(node);
  }

  /** Starts the nodes. Faults act on the result. */
  async start(): Promise<World> {
    const started = await this.gossip.startJoined(this.plan.nodes);
    await this.#converge();
    this.#oldShare = this.plan.oldShare;
    return new World(this.gossip, this.random, started, () => new Uint8Array());
  }

  /** Ends all faults, completes the upgrade, lets the hooks catch up, and checks the whole history. */
  async finish(faults: World): Promise<void> {
    const { gossip, scene } = this;
    this.#oldShare = 0;
    this.receiver.failure = 0;
    Object.assign(scene.faults, { failure: 0, delay: 0, silence: false });
    await faults.endFaults();
    for (const slot of faults.slots) if (this.nodeOf(slot.node).isOld) await gossip.clock.until(faults.fill(slot, "same"));
    await this.#converge();
    // Requests that got no response time out, and late writes land.
    await gossip.run(35_000);
    // That is later than every retry, whatever the clocks read.
    await this.#deliverAt(hourMs / 2);
    const late = this.log.firstUnnotified();
    await this.#deliverAt(2 * hourMs);
    this.log.check();
    if (late) scene.ledger.break(`${late} for half an hour`);
    for (const key of this.#objects.candidates(outboxPrefix).keys()) scene.ledger.break(`${key} stays in the outbox`);
    checkResponses(scene);
    for (const { leases } of this.#nodes.values()) {
      for (const [name, count] of Object.entries(leases.counters.counts)) scene.coverage.add(`leases: ${name}`, count);
    }
  }

  async #deliverAt(wallOffsetMs: number): Promise<void> {
    for (const { process } of this.nodes) process.clock.setFaults({ wallOffsetMs });
    for (const { hooks } of this.nodes) await this.gossip.clock.until(hooks.task.runOnce());
  }

  async #converge(): Promise<void> {
    await this.gossip.runUntil("all views agree", () => this.gossip.isConverged(), bounds.convergenceMs(this.plan.nodes), 500);
  }

  #startNode(node: SimNode, member: LocalMember): void {
    const process = new GossipProcess(node, this.gossip.network.clockOf(node.host));
    const isOld = this.random.float() < this.#oldShare;
    if (isOld) this.scene.coverage.add("event: an old version starts");
    this.scene.trace(() => `${node.name} starts${isOld ? " in the old version" : ""}`);
    const deps = {
      scene: this.scene,
      objects: this.#objects,
      log: this.log,
      receiver: this.receiver,
      random: simRandom(this.random.int(2 ** 31)),
    };
    const sendRecall = (to: MemberInfo, recall: Recall, signal: AbortSignal) => abortable(this.#recall(process, to, recall), signal);
    this.#nodes.set(node, new ClusterNode(this.plan, isOld, { ...deps, process, member, sendRecall }));
  }

  async #recall(from: GossipProcess, to: MemberInfo, recall: Recall): Promise<boolean> {
    const holder = this.nodeAt(to);
    if (!holder) throw new CodedError("node_unavailable", "connection refused");
    await this.#deliver(from, holder.process);
    const isConfirmed = holder.leases.confirmRecall(recall);
    this.scene.trace(() => `${from.name} recalls ${recall.path} up to ${recall.n} at ${holder.process.name}: ${isConfirmed}`);
    await this.#deliver(holder.process, from);
    return isConfirmed;
  }

  /** Resolves when a message has arrived and its receiver runs; never if the network drops it. */
  #deliver(from: GossipProcess, to: GossipProcess): Promise<void> {
    const addressOf = ({ node }: GossipProcess) => ({ host: node.host, port: gossipPort });
    return new Promise((resolve) => {
      this.gossip.network.stream(addressOf(from), addressOf(to), { freeAtMs: 0 }, () => to.clock.whenRunning(resolve));
    });
  }
}
