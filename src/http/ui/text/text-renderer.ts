import { once } from "node:events";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { Worker } from "node:worker_threads";
import { abortable, type Clock, CodedError, neverAborted, packageRoot, Semaphore, startDeadline } from "../../../base/index.ts";
import type { Logger } from "../../../observability/index.ts";
import type { TextResult, TextTask } from "./text-task.ts";

export interface TextRendererOptions {
  /** The timeout of one task. Default: 800 ms. */
  readonly timeoutMs: number;
  /** How long the thread may take to load its libraries. Default: 10 s. */
  readonly startTimeoutMs: number;
  /** The thread is stopped after being idle for this long. Default: 60 s. */
  readonly idleMs: number;
}

const defaultTextRendererOptions: TextRendererOptions = { timeoutMs: 800, startTimeoutMs: 10_000, idleMs: 60_000 };

export interface TextRendererDeps {
  readonly clock: Clock;
  readonly logger: Logger;
}

/** The maximum number of queued tasks. */
const maxQueue = 32;
const maxHeapMegabytes = 256;

/**
 * Highlights source text and renders Markdown in a worker thread, because some inputs keep the libraries busy for hours. The thread runs
 * only while pages need it.
 */
export class TextRenderer implements AsyncDisposable {
  readonly #options: TextRendererOptions;
  readonly #deps: TextRendererDeps;
  readonly #permits = new Semaphore(1, maxQueue);
  #thread: Promise<Worker> | undefined;
  #idleTimer: Disposable | undefined;
  #isClosed = false;

  constructor(options: Partial<TextRendererOptions>, deps: TextRendererDeps) {
    this.#options = { ...defaultTextRendererOptions, ...options };
    this.#deps = deps;
  }

  /** Resolves with undefined if the text takes too long or too much memory. Errors: the signal's reason. */
  async render(task: TextTask, signal: AbortSignal): Promise<TextResult | undefined> {
    try {
      using _permit = await this.#acquirePermit(signal);
      this.#idleTimer?.[Symbol.dispose]();
      try {
        return await this.#runTask(await abortable(this.#ready(), signal), task, signal);
      } finally {
        this.#idleTimer = this.#deps.clock.timer(this.#options.idleMs, () => void this.#stop());
      }
    } catch (error) {
      signal.throwIfAborted();
      this.#deps.logger.debug("a text was not rendered", { error, kind: task.kind });
      return undefined;
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#isClosed = true;
    this.#idleTimer?.[Symbol.dispose]();
    await this.#stop();
  }

  /** The wait is bounded, so that other requests' slow tasks cannot stall a page. */
  async #acquirePermit(signal: AbortSignal): Promise<Disposable> {
    using deadline = startDeadline(this.#deps.clock, this.#options.timeoutMs, signal);
    return await this.#permits.acquire(deadline.signal);
  }

  #ready(): Promise<Worker> {
    if (this.#isClosed) throw new CodedError("cancelled", "the node is stopping");
    if (this.#thread) return this.#thread;
    const thread = this.#start(() => {
      if (this.#thread === thread) this.#thread = undefined;
    });
    this.#thread = thread;
    return thread;
  }

  async #start(onExit: () => void): Promise<Worker> {
    const entry = entryPath();
    if (entry === undefined) throw new CodedError("failed_precondition", "the program was not built");
    const worker = new Worker(entry, { env: {}, execArgv: [], resourceLimits: { maxOldGenerationSizeMb: maxHeapMegabytes } });
    worker.unref();
    // The caller that awaits a message gets the error too.
    worker.on("error", () => {});
    worker.once("exit", onExit);
    await this.#nextMessage(worker, this.#options.startTimeoutMs, neverAborted);
    return worker;
  }

  async #runTask(worker: Worker, task: TextTask, signal: AbortSignal): Promise<TextResult> {
    const result = this.#nextMessage(worker, this.#options.timeoutMs, signal);
    worker.postMessage(task);
    try {
      return (await result) as TextResult;
    } catch (error) {
      // The next page should not have to wait for a new thread.
      if (!this.#isClosed) this.#ready().catch(() => {});
      throw error;
    }
  }

  /** Awaits the next message. On timeout the thread is terminated, because nothing else stops its work. */
  async #nextMessage(worker: Worker, timeoutMs: number, signal: AbortSignal): Promise<unknown> {
    using deadline = startDeadline(this.#deps.clock, timeoutMs, signal);
    try {
      const [message] = (await once(worker, "message", { signal: deadline.signal })) as [unknown];
      return message;
    } catch (error) {
      await worker.terminate();
      throw error;
    }
  }

  async #stop(): Promise<void> {
    const thread = this.#thread;
    this.#thread = undefined;
    await (await thread?.catch(() => undefined))?.terminate();
  }
}

function entryPath(): string | undefined {
  const siblingPath = fileURLToPath(new URL("./text-worker.js", import.meta.url));
  return [siblingPath, join(packageRoot, "dist", "src", "http", "ui", "text", "text-worker.js")].find((path) => existsSync(path));
}
