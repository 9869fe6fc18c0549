import { inspect } from "node:util";
import { backoffMs, type Clock, CodedError, neverAborted, onAbort, type Random, withJitter } from "../base/index.ts";
import type { Logger } from "../observability/index.ts";
import type { MonitorDeps, MonitoredTask, TaskFailure } from "./task-monitor.ts";

export interface PeriodicTaskOptions {
  /** In snake case, and unique in a node. Metrics, the log and `gitaly status` show it. */
  readonly name: string;
  /** One run. It fails by throwing. `lateMs` is how long after its due time it began. */
  readonly work: (signal: AbortSignal, lateMs: number) => Promise<void> | void;
  /** The pause after a run. A function is called after each run. With `Infinity`, the task waits until it is woken. */
  readonly intervalMs: number | (() => number);
  /** The pause before the first run. Default: the interval. */
  readonly firstDelayMs?: number;
  /** The fraction by which each pause varies either way, so that nodes that started together spread out. Default 0.1. */
  readonly jitter?: number;
  /** Exponential backoff after a failure, which no wake-up shortens. Default: the interval applies. */
  readonly retry?: { readonly firstMs: number; readonly maxMs: number };
  /** What a failure means to an operator. It is logged for the first failure, and again if the error changes. */
  readonly failureLog?: { readonly level?: "warn" | "error"; readonly message: string };
  /** Whether a run that succeeds ends a failure. One that has put off the failed work does not. Default: it does. */
  readonly hasRecovered?: () => boolean;
  /** Called if the next run is wanted at once while one is in progress, which may then end early. */
  readonly onWake?: () => void;
  /** Called after the last run, to await what the runs have started. */
  readonly onStop?: () => Promise<void>;
}

export interface TaskDeps extends MonitorDeps {
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
}

const defaultJitter = 0.1;

/** Background work that repeats. Its runs never overlap, and a failed one does not end the task. */
export class PeriodicTask implements MonitoredTask {
  readonly name: string;
  readonly #options: PeriodicTaskOptions;
  readonly #deps: TaskDeps;
  /** Undefined until the task is started. */
  #signal: AbortSignal | undefined;
  /** Settles with the current run, and never rejects. */
  #current: Promise<void> | undefined;
  #timer: Disposable | undefined;
  /** When the next run begins, on the monotonic clock. During a run only a wake-up sets it. */
  #dueMs = Number.POSITIVE_INFINITY;
  #lastSuccessMs: number | undefined;
  #failure: (TaskFailure & { readonly details: string }) | undefined;

  constructor(options: PeriodicTaskOptions, deps: TaskDeps) {
    this.name = options.name;
    this.#options = options;
    this.#deps = deps;
  }

  get isRunning(): boolean {
    return this.#current !== undefined;
  }

  get lastSuccessMs(): number | undefined {
    return this.#lastSuccessMs;
  }

  get failure(): TaskFailure | undefined {
    return this.#failure;
  }

  /** Runs on the schedule until `signal` aborts, and resolves when the last run has ended. */
  async run(signal: AbortSignal): Promise<void> {
    if (signal.aborted) return;
    using _monitored = this.#deps.tasks?.addTask(this);
    this.#signal = signal;
    this.#schedule(this.#pauseMs(this.#options.firstDelayMs));
    await new Promise<void>((resolve) => onAbort(signal, resolve));
    this.#timer?.[Symbol.dispose]();
    await this.#current;
    await this.#options.onStop?.();
  }

  /** Brings the next run forward to at most `withinMs` from now. A run that is in progress does not count. */
  wake(withinMs = 0): void {
    if (withinMs === 0 && this.#current) this.#options.onWake?.();
    if (this.#failure && this.#options.retry && !this.#current) return;
    if (this.#deps.clock.monotonic() + withinMs < this.#dueMs) this.#schedule(withinMs);
  }

  /** Runs now, or after the run that is in progress. Default signal: that of `run`. Errors: those of the work, the signal's reason. */
  async runOnce(signal = this.#signal ?? neverAborted): Promise<void> {
    while (this.#current) await this.#current;
    await this.#begin(signal, 0);
  }

  /** Sets the next run to `delayMs` from now, unless it is due earlier. */
  #schedule(delayMs: number): void {
    const { clock } = this.#deps;
    const nowMs = clock.monotonic();
    const waitMs = Math.min(delayMs, this.#dueMs - nowMs);
    const dueMs = nowMs + waitMs;
    this.#dueMs = dueMs;
    this.#timer?.[Symbol.dispose]();
    const signal = this.#signal;
    if (!signal || signal.aborted || this.#current || waitMs === Number.POSITIVE_INFINITY) return;
    const begin = () => void this.#begin(signal, Math.max(0, clock.monotonic() - dueMs));
    if (waitMs > 0) this.#timer = clock.timer(waitMs, begin);
    else begin();
  }

  #begin(signal: AbortSignal, lateMs: number): Promise<void> {
    this.#timer?.[Symbol.dispose]();
    // The work begins after the caller's own code, and covers every wake-up until then.
    const result = Promise.resolve().then(() => {
      this.#dueMs = Number.POSITIVE_INFINITY;
      signal.throwIfAborted();
      return this.#options.work(signal, lateMs);
    });
    const end = (pauseMs: number) => {
      this.#current = undefined;
      this.#schedule(pauseMs);
    };
    this.#current = result.then(
      () => end(this.#succeed()),
      // An abort is no failure, and a caller of `runOnce` that gives up does not end the schedule.
      (error: unknown) => end(signal.aborted ? this.#pauseMs() : this.#fail(error)),
    );
    return result;
  }

  /** Returns the pause until the next run. */
  #succeed(): number {
    const { clock, logger } = this.#deps;
    if (this.#failure && this.#options.hasRecovered?.() === false) return this.#pauseMs();
    if (this.#failure) logger.info("a background task works again", { task: this.name, failures: this.#failure.count });
    this.#failure = undefined;
    this.#lastSuccessMs = clock.now();
    return this.#pauseMs();
  }

  /** Returns the pause until the next run. */
  #fail(error: unknown): number {
    const { clock, random, logger, tasks } = this.#deps;
    const { retry, failureLog } = this.#options;
    const message = describe(error);
    const details = CodedError.is(error) ? `${message} ${inspect(error.fields)}` : message;
    if (details !== this.#failure?.details)
      logger[failureLog?.level ?? "warn"](failureLog?.message ?? "a background task failed", { task: this.name, error });
    const count = (this.#failure?.count ?? 0) + 1;
    this.#failure = { count, sinceMs: this.#failure?.sinceMs ?? clock.monotonic(), message, details };
    tasks?.countFailure(this);
    if (!retry) return this.#pauseMs();
    this.#dueMs = Number.POSITIVE_INFINITY;
    return withJitter(backoffMs(count, retry.firstMs, retry.maxMs), "equal", random);
  }

  /** Varies `givenMs`, or else the interval, by the jitter. */
  #pauseMs(givenMs?: number): number {
    const { intervalMs, jitter = defaultJitter } = this.#options;
    const ms = givenMs ?? (typeof intervalMs === "number" ? intervalMs : intervalMs());
    if (jitter === 0 || ms === 0 || ms === Number.POSITIVE_INFINITY) return ms;
    return ms * (1 - jitter + 2 * jitter * this.#deps.random.float());
  }
}

/** The error's message, with the server's response or the reason if it has one. */
function describe(error: unknown): string {
  const detail = CodedError.is(error) ? (error.fields["answer"] ?? error.fields["reason"]) : undefined;
  return `${error instanceof Error ? error.message : String(error)}${typeof detail === "string" && detail !== "" ? ` (${detail})` : ""}`;
}
