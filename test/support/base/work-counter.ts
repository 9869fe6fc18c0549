import { Session } from "node:inspector/promises";

/**
 * Counts the work of a call: how often each block of the sources below `folder` runs, according to the engine's
 * coverage. Equal calls give equal numbers on every machine, so tests can measure growth without a clock.
 */
export class WorkCounter implements AsyncDisposable {
  readonly #session = new Session();
  readonly #folder: string;

  private constructor(folder: string) {
    this.#folder = folder;
  }

  static async start(folder: string): Promise<WorkCounter> {
    const counter = new WorkCounter(folder);
    counter.#session.connect();
    await counter.#session.post("Profiler.enable");
    await counter.#session.post("Profiler.startPreciseCoverage", { callCount: true, detailed: true });
    return counter;
  }

  /** The number of blocks that `work` runs. */
  async count(work: () => void): Promise<number> {
    await this.#take();
    work();
    return await this.#take();
  }

  /** The number of blocks run since the last call. */
  async #take(): Promise<number> {
    const { result } = await this.#session.post("Profiler.takePreciseCoverage");
    let sum = 0;
    for (const { url, functions } of result) {
      if (!url.includes(this.#folder)) continue;
      for (const { ranges } of functions) for (const { count } of ranges) sum += count;
    }
    return sum;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#session.post("Profiler.stopPreciseCoverage");
    this.#session.disconnect();
  }
}
