import { once } from "node:events";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { Worker } from "node:worker_threads";
import { abortable, type Clock, CodedError, neverAborted, packageRoot, Semaphore, startDeadline } from "../../base/index.ts";
import type { Logger } from "../../observability/index.ts";
import type { TextResult, TextTask } from "./text-task.ts";

export interface TextRendererOptions {
  /** How long one text may take. Default: 800 ms. */
  readonly timeoutMs: number;
  /** How long the thread may take to load its libraries. Default: 10 s. */
  readonly startTimeoutMs: number;
  /** The thread ends after it had nothing to do for this long. Default: 60 s. */
  readonly idleMs: number;
}

const defaultTextRendererOptions: TextRendererOptions = { timeoutMs: 800, startTimeoutMs: 10_000, idleMs: 60_000 };

export interface TextRendererDeps {
  readonly clock: Clock;
  readonly logger: Logger;
}

/** So many texts wait for their turn. */
const maxQueue = 32;
const maxHeapMegabytes = 256;

/**
 * Highlights source text and renders Markdown in a thread of its own, because some texts keep the libraries busy for hours. The thread runs only
 * while pages need it.
 */
export class TextRenderer implements AsyncDisposable {
  readonly #options: TextRendererOptions;
  readonly #deps: TextRendererDeps;
  readonly #turns = new Semaphore(1, maxQueue);
  #thread: Promise<Worker> | undefined;
  #idle: Disposable | undefined;
  #isClosed = false;

  constructor(options: Partial<TextRendererOptions>, deps: TextRendererDeps) {
    this.#options = { ...defaultTextRendererOptions, ...options };
    this.#deps = deps;
  }

  /** Resolves with undefined if the text takes too long or too much memory. Errors: the signal's reason. */
  async render(task: TextTask, signal: AbortSignal): Promise<TextResult | undefined> {
    try {
      using _turn = await this.#turn(signal);
      this.#idle?.[Symbol.dispose]();
      try {
        return await this.#ask(await abortable(this.#ready(), signal), task, signal);
      } finally {
        this.#idle = this.#deps.clock.timer(this.#options.idleMs, () => void this.#stop());
      }
    } catch (error) {
      signal.throwIfAborted();
      this.#deps.logger.debug("a text was not rendered", { error, kind: task.kind });
      return undefined;
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#isClosed = true;
    this.#idle?.[Symbol.dispose]();
    await this.#stop();
  }

  /** Slow texts of others must not keep a page waiting. */
  async #turn(signal: AbortSignal): Promise<Disposable> {
    using deadline = startDeadline(this.#deps.clock, this.#options.timeoutMs, signal);
    return await this.#turns.acquire(deadline.signal);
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
    // Whoever waits for an answer hears of the error too.
    worker.on("error", () => {});
    worker.once("exit", onExit);
    await this.#message(worker, this.#options.startTimeoutMs, neverAborted);
    return worker;
  }

  async #ask(worker: Worker, task: TextTask, signal: AbortSignal): Promise<TextResult> {
    const answer = this.#message(worker, this.#options.timeoutMs, signal);
    worker.postMessage(task);
    try {
      return (await answer) as TextResult;
    } catch (error) {
      // The next page should not have to wait for a new thread.
      if (!this.#isClosed) this.#ready().catch(() => {});
      throw error;
    }
  }

  /** The next message. If there is none in time, the thread ends, because nothing else stops its work. */
  async #message(worker: Worker, timeoutMs: number, signal: AbortSignal): Promise<unknown> {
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
  const beside = fileURLToPath(new URL("./text-worker.js", import.meta.url));
  return [beside, join(packageRoot, "dist", "src", "admin", "text", "text-worker.js")].find((path) => existsSync(path));
}
