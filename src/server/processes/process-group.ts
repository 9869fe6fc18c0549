import { abortable, CodedError, sharedAbortController } from "../../base/index.ts";
import type { NodeStatus } from "../../cluster/index.ts";
import type { GitalyServer } from "../gitaly-server.ts";
import { writeReadyFile } from "../ready-file.ts";
import type { NodeProcess } from "./node-process.ts";
import { SupervisedProcess, type SupervisedProcessDeps } from "./supervised-process.ts";

export interface ProcessGroupOptions {
  /** Number of processes, including the first one. */
  readonly processes: number;
  readonly readyFile: string | undefined;
  readonly drainTimeoutMs: number;
}

export interface ProcessGroupDeps extends Omit<SupervisedProcessDeps, "start"> {
  /** Of the first node. */
  readonly status: Pick<NodeStatus, "childrenDrained">;
  /** Starts the process with this number. */
  readonly start: (number: number) => NodeProcess;
}

/** The node in this process, and additional ones in child processes. They start, drain and stop together. */
export class ProcessGroup implements GitalyServer {
  readonly closed: Promise<void>;
  readonly #first: GitalyServer;
  readonly #options: ProcessGroupOptions;
  readonly #deps: ProcessGroupDeps;
  readonly #stop = sharedAbortController();
  readonly #ready: Promise<void>;
  #others: readonly SupervisedProcess[] = [];
  #failure: { readonly error: unknown } | undefined;
  #draining: Promise<unknown> | undefined;
  #destroying: Promise<unknown> | undefined;

  constructor(first: GitalyServer, options: ProcessGroupOptions, deps: ProcessGroupDeps) {
    this.#first = first;
    this.#options = options;
    this.#deps = deps;
    this.#ready = this.#start();
    this.#ready.catch((error: unknown) => this.#fail(error));
    this.closed = this.#untilClosed();
    this.closed.catch(() => {});
  }

  get info(): GitalyServer["info"] {
    return { ...this.#first.info, processes: this.#others.flatMap(({ addresses }) => addresses ?? []) };
  }

  /** Resolves once all nodes can serve. */
  whenReady(signal: AbortSignal): Promise<void> {
    return abortable(this.#ready, signal);
  }

  waitingFor(): string {
    return this.#first.waitingFor() || (this.#others.find(({ waitingFor }) => waitingFor !== "")?.waitingFor ?? "");
  }

  /** The other processes detect a rotated file by themselves. */
  reopenLogs(): void {
    this.#first.reopenLogs();
  }

  async drain(): Promise<void> {
    this.#end();
    this.#draining ??= Promise.all([this.#first.drain(), this.#drainOthers()]);
    await this.#draining;
  }

  async #drainOthers(): Promise<void> {
    await Promise.all(this.#others.map((process) => process.drain()));
    this.#deps.status.childrenDrained = true;
  }

  async destroy(): Promise<void> {
    this.#end();
    this.#destroying ??= Promise.all([this.#first.destroy(), ...this.#others.map((process) => process.destroy())]);
    await this.#destroying;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.destroy();
  }

  async #start(): Promise<void> {
    const { processes, readyFile, drainTimeoutMs } = this.#options;
    const { clock, random, logger, start } = this.#deps;
    const { signal } = this.#stop;
    // The others query it for the cluster's stores, which it does not know earlier.
    await this.#first.whenReady(signal);
    signal.throwIfAborted();
    this.#others = Array.from({ length: processes - 1 }, (_, i) => {
      const number = i + 2;
      return new SupervisedProcess({ number, drainTimeoutMs }, { clock, random, logger, start: () => start(number) });
    });
    await abortable(Promise.all(this.#others.map(({ ready }) => ready)), signal);
    if (readyFile !== undefined) writeReadyFile(readyFile, this.#first.info);
  }

  #end(): void {
    this.#stop.abort(new CodedError("node_unavailable", "the node is stopping"));
  }

  #fail(error: unknown): void {
    if (this.#stop.signal.aborted) return;
    this.#failure = { error };
    void this.destroy();
  }

  async #untilClosed(): Promise<void> {
    try {
      await this.#first.closed;
    } finally {
      await (this.#draining ?? this.destroy());
    }
    if (this.#failure) throw this.#failure.error;
  }
}
