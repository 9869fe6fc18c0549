import type { Clock } from "../../base/index.ts";

interface Meter {
  running: number;
  /** Total time of all reads since the last sample. */
  busyMs: number;
  countedMs: number;
}

/** Time constant of the moving average: reads this old weigh about a third of current ones. */
const decayMs = 10_000;
const minAverage = 0.01;

/**
 * Measures the concurrent reads of each repository, as a moving average over the last seconds. A call counts for its whole duration, so a
 * repository weighs more the more its reads wait, whether for CPU, disk or network.
 */
export class ReadMeter {
  readonly #clock: Clock;
  readonly #meters = new Map<string, Meter>();
  #averages = new Map<string, number>();
  #sampledMs: number;

  constructor({ clock }: { readonly clock: Clock }) {
    this.#clock = clock;
    this.#sampledMs = clock.monotonic();
  }

  /** Call this when a read begins, and dispose the result when it ends. */
  begin(relativePath: string): Disposable {
    const meter = this.#meters.get(relativePath) ?? { running: 0, busyMs: 0, countedMs: this.#clock.monotonic() };
    this.#meters.set(relativePath, meter);
    this.#count(meter);
    meter.running++;
    let ended = false;
    const end = () => {
      if (ended) return;
      ended = true;
      this.#count(meter);
      meter.running--;
    };
    return { [Symbol.dispose]: end };
  }

  /** The average number of reads of each repository. Call this every few seconds. */
  sample(): ReadonlyMap<string, number> {
    const nowMs = this.#clock.monotonic();
    const elapsedMs = nowMs - this.#sampledMs;
    if (elapsedMs <= 0) return this.#averages;
    this.#sampledMs = nowMs;
    const decay = Math.exp(-elapsedMs / decayMs);
    const averages = new Map<string, number>();
    const note = (path: string, reads: number) => {
      const average = (this.#averages.get(path) ?? 0) * decay + reads * (1 - decay);
      if (average >= minAverage) averages.set(path, average);
    };
    for (const [path, meter] of this.#meters) {
      this.#count(meter);
      note(path, meter.busyMs / elapsedMs);
      meter.busyMs = 0;
    }
    for (const path of this.#averages.keys()) if (!this.#meters.has(path)) note(path, 0);
    for (const [path, { running }] of this.#meters) if (running === 0) this.#meters.delete(path);
    this.#averages = averages;
    return averages;
  }

  #count(meter: Meter): void {
    const nowMs = this.#clock.monotonic();
    meter.busyMs += meter.running * (nowMs - meter.countedMs);
    meter.countedMs = nowMs;
  }
}
