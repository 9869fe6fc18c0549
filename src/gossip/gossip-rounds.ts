import type { Clock, Random } from "../base/index.ts";
import type { BroadcastQueue } from "./broadcast-queue.ts";
import type { NodeRecord } from "./node-record.ts";

/**
 * Chooses the next members to gossip to. In the sorted list of names, a member gossips to those at distances 1, 2, 4, 8 … from itself.
 * Every distance is a sum of these, so messages reach every member without relying on chance. In a small cluster each member gossips
 * to all others.
 */
export class GossipOrder {
  readonly #self: string;
  #names: readonly string[] = [];
  #index = 0;
  #distances: readonly number[] = [];
  #step = 0;

  constructor(self: string) {
    this.#self = self;
  }

  /**
   * Returns up to `count` different members. `names` holds the live members and this one, sorted. `transmissions` is how often a
   * member sends each message.
   */
  next(names: readonly string[], transmissions: number, count: number): string[] {
    if (names !== this.#names) {
      this.#names = names;
      this.#index = names.indexOf(this.#self);
      this.#distances = distancesIn(names.length, transmissions);
    }
    const taken = Math.min(count, this.#distances.length);
    return Array.from({ length: taken }, () => {
      const distance = this.#distances[this.#step++ % this.#distances.length] as number;
      return names[(this.#index + distance) % names.length] as string;
    });
  }
}

export interface GossipRoundsOptions {
  readonly name: string;
  readonly gossipIntervalMs: number;
  readonly gossipNodes: number;
  readonly gossipToTheDeadMs: number;
}

export interface GossipRoundsDeps {
  readonly clock: Clock;
  readonly queue: BroadcastQueue;
  readonly random: Random;
  /** Sorted names of this node and of all live members. */
  readonly living: () => readonly string[];
  readonly node: (name: string) => NodeRecord | undefined;
  /** Nodes that are dead. */
  readonly failed: () => readonly NodeRecord[];
  /** Number of transmissions of each message. */
  readonly transmissions: () => number;
  /** Sends queued messages to `to`. Only with `counted` does this use up transmissions. */
  readonly send: (to: NodeRecord, counted: boolean) => void;
}

/**
 * Sends queued messages to some members in each round. A round starts as soon as a message is queued, but at most one per interval;
 * there are no rounds while the queue is empty.
 */
export class GossipRounds implements Disposable {
  readonly #options: GossipRoundsOptions;
  readonly #deps: GossipRoundsDeps;
  readonly #order: GossipOrder;
  #lastMs = Number.NEGATIVE_INFINITY;
  #timer: Disposable | undefined;
  #stopped = false;

  constructor(options: GossipRoundsOptions, deps: GossipRoundsDeps) {
    this.#options = options;
    this.#deps = deps;
    this.#order = new GossipOrder(options.name);
  }

  /** Schedules a round; called after a message was queued. */
  wake(): void {
    if (this.#timer || this.#stopped || this.#deps.queue.size === 0) return;
    const dueMs = this.#lastMs + this.#options.gossipIntervalMs;
    this.#timer = this.#deps.clock.timer(Math.max(0, dueMs - this.#deps.clock.monotonic()), () => this.#round());
  }

  [Symbol.dispose](): void {
    this.#stopped = true;
    this.#timer?.[Symbol.dispose]();
  }

  #round(): void {
    this.#timer = undefined;
    const nowMs = this.#deps.clock.monotonic();
    this.#lastMs = nowMs;
    const { gossipNodes, gossipToTheDeadMs } = this.#options;
    const { failed, living, node, queue, random, send, transmissions } = this.#deps;
    const lost = failed().filter(({ changedAtMs }) => nowMs - changedAtMs <= gossipToTheDeadMs);
    const chosen = lost[lost.length > 1 ? random.int(lost.length) : 0];
    // A node that is held for dead may be alive and refute. This transmission is not counted, so that live members miss nothing.
    if (chosen) send(chosen, false);
    for (const name of this.#order.next(living(), transmissions(), gossipNodes)) {
      const target = node(name);
      if (target && queue.size > 0) send(target, true);
    }
    this.wake();
  }
}

function distancesIn(members: number, transmissions: number): number[] {
  const others = members - 1;
  if (others <= transmissions) return Array.from({ length: Math.max(0, others) }, (_, i) => i + 1);
  return Array.from({ length: Math.ceil(Math.log2(members)) }, (_, i) => 2 ** i);
}
