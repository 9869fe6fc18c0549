import type { Random } from "../../../src/base/index.ts";
import type { SimClock } from "../../support/base/sim-clock.ts";
import type { SimProcess as ProcessClock } from "../../support/gossip/sim-process.ts";
import type { SimNode } from "../sim-node.ts";
import type { SimProcess, Timeline } from "../storage/schedule.ts";

/** What the storage simulator counts in steps takes this long here, so its longest delays last seconds. */
const stepMs = 10;
const latencyMs = { min: 5, max: 35 };
const maxLateMs = 20_000;

/** A process of the gossip simulator, as the storage simulator sees one. */
export class GossipProcess implements SimProcess {
  readonly name: string;
  readonly node: SimNode;
  readonly clock: ProcessClock;

  constructor(node: SimNode, clock: ProcessClock) {
    this.name = node.name;
    this.node = node;
    this.clock = clock;
  }

  get state(): SimProcess["state"] {
    if (!this.node.running) return "crashed";
    return this.clock.paused ? "paused" : "running";
  }
}

/** Runs the store and its clients on the clock of the gossip simulator. */
export class ClockTimeline implements Timeline {
  readonly #clock: SimClock;
  readonly #random: Random;

  constructor(clock: SimClock, random: Random) {
    this.#clock = clock;
    this.#random = random;
  }

  /** Traces show virtual milliseconds in place of steps. */
  get steps(): number {
    return Math.floor(this.#clock.monotonic());
  }

  get nowMs(): number {
    return this.#clock.now();
  }

  add(process: SimProcess | undefined, run: () => void, hold = 0): void {
    if (process instanceof GossipProcess) this.#clock.timer(hold * stepMs, () => process.clock.whenRunning(run));
    else this.#clock.timer(latencyMs.min + this.#random.float() * (latencyMs.max - latencyMs.min) + hold * stepMs, run);
  }

  turn(process: SimProcess | undefined, hold = 0): Promise<void> {
    return new Promise((resolve) => this.add(process, resolve, hold));
  }

  addLate(run: () => void): void {
    this.#clock.timer(this.#random.float() * maxLateMs, run);
  }
}
