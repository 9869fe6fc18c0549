import type { Random } from "../../../src/base/index.ts";
import { simRandom } from "../base/sim-random.ts";

/** The choices of a seeded test. */
export class Dice {
  readonly #random: Random;

  constructor(seed: number) {
    this.#random = simRandom(seed);
  }

  below(limit: number): number {
    return this.#random.int(limit);
  }

  oneIn(count: number): boolean {
    return this.below(count) === 0;
  }

  pick<T>(items: readonly T[]): T {
    return items[this.below(items.length)] as T;
  }

  /** The items, in half of the cases. */
  maybe<const T>(...items: T[]): T[] {
    return this.oneIn(2) ? items : [];
  }
}
