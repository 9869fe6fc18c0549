import type { Deed } from "../storage/plan.ts";
import type { ClusterNode } from "./cluster-node.ts";
import type { ClusterWorld } from "./cluster-world.ts";

/** Clients that start operations at random times and random nodes, without waiting for earlier ones. */
export class Workload implements Disposable {
  readonly #world: ClusterWorld;
  readonly #choosePath: () => string;
  readonly #awareShare: number;
  readonly #deeds: readonly Deed[];
  #isStopped = false;

  /** `awareShare` of the clients follow redirects. Any node serves the others. */
  constructor(world: ClusterWorld, { choosePath, awareShare }: { readonly choosePath: () => string; readonly awareShare: number }) {
    const { plan } = world;
    this.#world = world;
    this.#choosePath = choosePath;
    this.#awareShare = awareShare;
    this.#deeds = (Object.entries(plan.weights) as [Deed, number][]).flatMap(([deed, weight]) =>
      Array.from({ length: weight }, () => deed),
    );
    this.#repeat(plan.readPauseMs, "read", (node, path) => this.#read(node, path));
    this.#repeat(plan.deedPauseMs, "write", async ({ client, pusher, acceptsWrites }, path) => {
      if (!acceptsWrites && plan.faults === "departures") return;
      const deed = this.#deeds[world.random.int(this.#deeds.length)] as Deed;
      await (deed === "push" ? pusher.push(path) : client.do(deed, path));
    });
  }

  [Symbol.dispose](): void {
    this.#isStopped = true;
  }

  #repeat(meanPauseMs: number, kind: "read" | "write", operation: (node: ClusterNode, path: string) => Promise<unknown>): void {
    const { gossip, random, scene } = this.#world;
    gossip.clock.timer(-Math.log(1 - random.float()) * meanPauseMs, () => {
      if (this.#isStopped) return;
      this.#repeat(meanPauseMs, kind, operation);
      const path = this.#choosePath();
      const node = this.#route(path, kind);
      node?.process.clock.whenRunning(() => {
        operation(node, path).catch((error: unknown) => scene.ledger.break(error instanceof Error ? `${error.stack}` : String(error)));
      });
    });
  }

  /** Follows the redirects of a random node. A client that finds no process at an address stays where it is. */
  #route(path: string, kind: "read" | "write"): ClusterNode | undefined {
    const { random, gossip, scene } = this.#world;
    const processes = [...gossip.nodes.values()];
    const first = processes[random.int(Math.max(1, processes.length))];
    const aware = random.float() < this.#awareShare;
    let node = first && this.#world.nodeOf(first);
    for (let hops = 0; node?.process.state === "running"; hops++) {
      const decision = node.route(path, { kind, aware, hops });
      if (decision.kind === "local") break;
      if (hops === 2) scene.ledger.break(`${path}: a call was redirected a third time`);
      const next = decision.owners.map((owner) => this.#world.nodeAt(owner)).find((owner) => owner !== undefined);
      if (!next) break;
      scene.coverage.add("redirect");
      node = next;
    }
    return node;
  }

  async #read(node: ClusterNode, path: string): Promise<void> {
    const { scene, random } = this.#world;
    const kind = this.#world.plan.breaksClocks ? random.int(3) : 0;
    scene.coverage.add(node.storage.lastKnown(path) ? "read: of a known repository" : "read: cold");
    if (kind === 2) await this.#refuseWrite(node, path);
    else await node.client.readNewest(path, kind === 0 ? "leased" : "store");
  }

  /** A write that is refused on its leased base. That base must have been the newest, even if a clock stood still. */
  async #refuseWrite({ storage }: ClusterNode, path: string): Promise<void> {
    const { scene } = this.#world;
    const fromN = scene.ledger.newest(path)?.generation.n ?? 0;
    const leased = await storage.leasedToWrite(path, scene.signal);
    if (!leased) return;
    const result = await scene.attempt("verify", ["conflict"], () => leased.verify(scene.signal));
    const { n } = leased.generation;
    if ("value" in result && n < fromN) scene.ledger.break(`${path}: a write was refused on generation ${n} after ${fromN} was written`);
  }
}
