import { deferred } from "../base/deferred.ts";
import { until } from "../base/until.ts";
import type { FrontRequest } from "./s3-front.ts";
import { isLeaseRenewal } from "./s3-front-latency.ts";

/** Holds the requests to an S3 front, except for lease renewals. Each is named like "PUT pack", "PUT notice" or "GET record". */
export class HeldRequests {
  #held: { readonly name: string; readonly release: () => void }[] | undefined;

  /** For `S3FrontOptions.hold`. */
  readonly hold = async (request: FrontRequest): Promise<void> => {
    if (!this.#held || isLeaseRenewal(request)) return;
    const { promise, resolve } = deferred();
    this.#held.push({ name: nameOf(request), release: resolve });
    await promise;
  };

  get names(): readonly string[] {
    return (this.#held ?? []).map(({ name }) => name);
  }

  /** Holds requests until the result is disposed. */
  start(): Disposable {
    this.#held = [];
    return {
      [Symbol.dispose]: () => {
        for (const { release } of this.#held ?? []) release();
        this.#held = undefined;
      },
    };
  }

  /** Waits until all these requests are held at once. A name may be repeated. */
  async untilHeld(wave: readonly string[]): Promise<void> {
    const count = (names: readonly string[], name: string) => names.filter((other) => other === name).length;
    await until("the wave is held", () => wave.every((name) => count(this.names, name) >= count(wave, name))).catch((cause: unknown) => {
      throw new Error(`expected the requests [${wave}], got [${this.names}]`, { cause });
    });
  }

  /**
   * Resolves if `work` needs no more sequential round trips than there are waves. A wave is released when all its requests are held, and
   * no other request ever is. Errors: if a request comes before its wave.
   */
  async inWaves(work: Promise<unknown>, waves: readonly (readonly string[])[]): Promise<void> {
    let hasEnded = false;
    void Promise.allSettled([work]).then(() => {
      hasEnded = true;
    });
    for (const [at, wave] of waves.entries()) {
      await this.untilHeld(wave);
      const early = this.names.filter((name) => !wave.includes(name) && waves.slice(at).flat().includes(name));
      if (early.length > 0) throw new Error(`[${early}] did not wait for [${wave}]`);
      for (const { name, release } of this.#held ?? []) if (wave.includes(name)) release();
      this.#held = this.#held?.filter(({ name }) => !wave.includes(name));
    }
    await until("the work has ended", () => hasEnded).catch((cause: unknown) => {
      throw new Error(`the work also waits for some of [${this.names}]`, { cause });
    });
    await work;
  }
}

function nameOf({ operation, key }: FrontRequest): string {
  if (key.includes("/notices/")) return `${operation} notice`;
  if (key.includes("/repos/")) return `${operation} record`;
  return `${operation} ${/\.(\w+)$/.exec(key)?.[1] ?? key}`;
}
