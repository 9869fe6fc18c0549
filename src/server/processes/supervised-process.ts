import { Backoff, type Clock, deferred, errnoOf, type Random, sharedAbortController, startDeadline } from "../../base/index.ts";
import type { Logger } from "../../observability/index.ts";
import type { NodeAddresses } from "../gitaly-server.ts";
import type { NodeProcess } from "./node-process.ts";

const initialBackoffMs = 500;
const maxBackoffMs = 30_000;
/** The backoff is reset once a process has run for this long. */
const stableAfterMs = 60_000;

export interface SupervisedProcessOptions {
  /** Its number, for display; the first process has 1. */
  readonly number: number;
  /** How long the process may take to drain before it is terminated. */
  readonly drainTimeoutMs: number;
}

export interface SupervisedProcessDeps {
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly start: () => NodeProcess;
}

/** Keeps one process running: restarts it when it exits, with a backoff that grows while it keeps crashing. */
export class SupervisedProcess {
  readonly #options: SupervisedProcessOptions;
  readonly #deps: SupervisedProcessDeps;
  readonly #stop = sharedAbortController();
  readonly #supervising: Promise<void>;
  #current: NodeProcess | undefined;
  #addresses: NodeAddresses | undefined;
  #lastExitReason = "";
  readonly #ready = deferred();
  /** Resolves when the node can serve for the first time. */
  readonly ready: Promise<void> = this.#ready.promise;

  constructor(options: SupervisedProcessOptions, deps: SupervisedProcessDeps) {
    this.#options = options;
    this.#deps = deps;
    this.#supervising = this.#supervise(this.#stop.signal);
  }

  /** Undefined while the node cannot serve. */
  get addresses(): NodeAddresses | undefined {
    return this.#addresses;
  }

  /** Why the node cannot serve yet, in a few words; "" when it can. */
  get waitingFor(): string {
    if (this.#addresses) return "";
    return `process ${this.#options.number}${this.#lastExitReason && `, which has ended: ${this.#lastExitReason}`}`;
  }

  /** Resolves when the process has finished its calls and exited. It is not restarted. */
  async drain(): Promise<void> {
    this.#stop.abort();
    this.#current?.drain();
    using deadline = startDeadline(this.#deps.clock, this.#options.drainTimeoutMs);
    deadline.signal.addEventListener("abort", () => this.#current?.destroy(), { once: true });
    await this.#supervising;
  }

  /** Terminates the process and resolves when it has exited. It is not restarted. */
  async destroy(): Promise<void> {
    this.#stop.abort();
    this.#current?.destroy();
    await this.#supervising;
  }

  async #supervise(signal: AbortSignal): Promise<void> {
    const { clock, logger, start } = this.#deps;
    const backoff = new Backoff({ firstMs: initialBackoffMs, maxMs: maxBackoffMs }, this.#deps);
    while (!signal.aborted) {
      const startedMs = clock.monotonic();
      this.#lastExitReason = await this.#run(start);
      this.#current = undefined;
      this.#addresses = undefined;
      if (signal.aborted) return;
      logger.error("a process exited and is being restarted", { process: this.#options.number, reason: this.#lastExitReason });
      if (clock.monotonic() - startedMs >= stableAfterMs) backoff.reset();
      await backoff.wait(signal).catch(() => {});
    }
  }

  /** Resolves with the exit reason. */
  async #run(start: () => NodeProcess): Promise<string> {
    let current: NodeProcess;
    try {
      current = start();
    } catch (error) {
      // For example, the system is temporarily out of memory.
      return `it does not start: ${errnoOf(error) ?? String(error)}`;
    }
    this.#current = current;
    void current.ready.then((addresses) => {
      if (this.#current !== current) return;
      this.#addresses = addresses;
      this.#ready.resolve();
    });
    return await current.exited;
  }
}
