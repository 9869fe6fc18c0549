import { CodedError, sharedAbortController } from "../../../src/base/index.ts";
import { type Generation, newestForClient } from "../../../src/storage/index.ts";
import { deeds } from "./deeds.ts";
import type { Refs } from "./ledger.ts";
import type { Deed } from "./plan.ts";
import type { Scene, SimNode } from "./scene.ts";

/** Does one thing after the other through one node. */
export class Client {
  readonly world: Scene;
  readonly node: SimNode;
  left: number;
  /** What it has seen, which may be long outdated. */
  readonly #seen = new Map<string, Generation>();

  /** Whether it waits for every answer. */
  readonly #isPatient: boolean;

  constructor(world: Scene, node: SimNode, deedCount: number, isPatient = false) {
    this.world = world;
    this.node = node;
    this.left = deedCount;
    this.#isPatient = isPatient;
  }

  async run(): Promise<void> {
    const { random, plan, schedule } = this.world;
    while (this.left > 0) {
      await schedule.turn(this.node.process);
      this.left--;
      const deed = this.#chooseDeed();
      const isNew = deed === "fork" || deed === "create";
      // Most of the work is on the first repository, so that clients meet.
      const path = plan.paths[!isNew && random.int(2) === 0 ? 0 : random.int(plan.paths.length)] as string;
      await this.do(deed, path);
    }
  }

  do(deed: Deed, path: string): Promise<void> {
    return deeds[deed](this, path);
  }

  /** A signal that is sometimes aborted while the call runs. */
  readonly signal = (): AbortSignal => {
    const { random, schedule, signal } = this.world;
    if (this.#isPatient || random.int(15) > 0) return signal;
    const controller = sharedAbortController();
    schedule.add(this.node.process, () => controller.abort(new CodedError("cancelled", "the client went away")), 1 + random.int(30));
    return controller.signal;
  };

  /** Begins, restores or ends a repository. `refs` are those that it must have afterwards. */
  async change(
    kind: string,
    codes: readonly string[],
    refs: Refs,
    call: (actor: string) => Promise<Generation>,
  ): Promise<Generation | undefined> {
    const { world } = this;
    const actor = world.newName(kind);
    world.ledger.announce(actor, refs);
    world.answers.set(actor, "open");
    const result = await world.attempt(`${kind} ${actor}`, codes, () => call(actor));
    if (!("value" in result)) {
      world.answers.set(actor, result.code === "outcome_unknown" ? "open" : "failed");
      return undefined;
    }
    world.answers.set(actor, result.value);
    world.confirm(result.value);
    this.learn(result.value);
    return result.value;
  }

  learn(generation: Generation): void {
    if (generation.state === "live") this.#seen.set(generation.path, generation);
  }

  /** A generation of the repository: the newest, or one that the client saw earlier. Undefined if it finds none. */
  async look(path: string, source: "store" | "leased" = "store"): Promise<Generation | undefined> {
    const seen = this.#seen.get(path);
    return seen && this.world.random.int(2) === 0 ? seen : await this.readNewest(path, source);
  }

  /** Reads the newest generation, and checks that it was the newest at some moment of the call. */
  async readNewest(path: string, source: "store" | "leased"): Promise<Generation | undefined> {
    const { world, node } = this;
    const chain = () => world.ledger.chains.get(path) ?? [];
    const fromN = chain().length;
    const found = await world.attempt("look", [], () =>
      source === "leased" ? newestForClient(node.storage, path, world.signal) : node.storage.newest(path, world.signal),
    );
    if (!("value" in found)) return undefined;
    const generation = found.value;
    if (generation) {
      world.confirm(generation);
      if (generation.n < fromN) {
        if (source === "leased" && world.plan.breaksClocks) world.coverage.add("read: stale, since a clock stood still");
        else world.ledger.break(`${path}: a read returned generation ${generation.n} after ${fromN} was written`);
      }
      this.learn(generation);
    } else if (
      fromN > 0 &&
      chain()
        .slice(fromN - 1)
        .every((entry) => entry.generation.state === "live")
    ) {
      world.ledger.break(`${path}: a read did not find the repository`);
    }
    return generation;
  }

  #chooseDeed(): Deed {
    const { random, plan } = this.world;
    const weights = Object.entries(plan.weights) as [Deed, number][];
    let at = random.int(weights.reduce((sum, [, weight]) => sum + weight, 0));
    for (const [deed, weight] of weights) {
      at -= weight;
      if (at < 0) return deed;
    }
    return "read";
  }
}
