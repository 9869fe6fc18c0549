import { Backoff, type Clock, errnoOf, type Random, sharedAbortController, startDeadline } from "../../base/index.ts";
import type { Logger } from "../../observability/index.ts";
import type { NodeAddresses } from "../gitaly-server.ts";
import type { NodeProcess } from "./node-process.ts";

const firstPauseMs = 500;
const maxPauseMs = 30_000;
/** A process that has run for so long is started again as soon as one that ends for the first time. */
const soundAfterMs = 60_000;

export interface KeptProcessOptions {
  /** Its number, for people; the first process has 1. */
  readonly number: number;
  /** How long the process may take to drain before it is ended. */
  readonly drainTimeoutMs: number;
}

export interface KeptProcessDeps {
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly start: () => NodeProcess;
}

/** Keeps one process running: when it ends, another one is started, after pauses that grow while it does not last. */
export class KeptProcess {
  readonly #options: KeptProcessOptions;
  readonly #deps: KeptProcessDeps;
  readonly #stop = sharedAbortController();
  readonly #kept: Promise<void>;
  #current: NodeProcess | undefined;
  #addresses: NodeAddresses | undefined;
  #lastEnd = "";
  #becomeReady: () => void = () => {};
  /** Resolves when the node can serve for the first time. */
  readonly ready = new Promise<void>((resolve) => {
    this.#becomeReady = resolve;
  });

  constructor(options: KeptProcessOptions, deps: KeptProcessDeps) {
    this.#options = options;
    this.#deps = deps;
    this.#kept = this.#keep(this.#stop.signal);
  }

  /** Undefined while the node cannot serve. */
  get addresses(): NodeAddresses | undefined {
    return this.#addresses;
  }

  /** Why the node cannot serve yet, in a few words; "" when it can. */
  get waitingFor(): string {
    if (this.#addresses) return "";
    return `process ${this.#options.number}${this.#lastEnd && `, which has ended: ${this.#lastEnd}`}`;
  }

  /** Resolves when the process has finished its calls and ended. No other one is started. */
  async drain(): Promise<void> {
    this.#stop.abort();
    this.#current?.drain();
    using deadline = startDeadline(this.#deps.clock, this.#options.drainTimeoutMs);
    deadline.signal.addEventListener("abort", () => this.#current?.destroy(), { once: true });
    await this.#kept;
  }

  /** Resolves when the process has ended, which it does soon. No other one is started. */
  async destroy(): Promise<void> {
    this.#stop.abort();
    this.#current?.destroy();
    await this.#kept;
  }

  async #keep(signal: AbortSignal): Promise<void> {
    const { clock, logger, start } = this.#deps;
    const backoff = new Backoff({ firstMs: firstPauseMs, maxMs: maxPauseMs }, this.#deps);
    while (!signal.aborted) {
      const startedMs = clock.monotonic();
      this.#lastEnd = await this.#run(start);
      this.#current = undefined;
      this.#addresses = undefined;
      if (signal.aborted) return;
      logger.error("a process exited and is being restarted", { process: this.#options.number, reason: this.#lastEnd });
      if (clock.monotonic() - startedMs >= soundAfterMs) backoff.reset();
      await backoff.wait(signal).catch(() => {});
    }
  }

  /** Resolves with the reason of the end. */
  async #run(start: () => NodeProcess): Promise<string> {
    let current: NodeProcess;
    try {
      current = start();
    } catch (error) {
      // For example, memory is short at the moment.
      return `it does not start: ${errnoOf(error) ?? String(error)}`;
    }
    this.#current = current;
    void current.ready.then((addresses) => {
      if (this.#current !== current) return;
      this.#addresses = addresses;
      this.#becomeReady();
    });
    return await current.ended;
  }
}
