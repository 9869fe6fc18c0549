import { abortable, type Clock, CodedError, type Random, Semaphore, startDeadline } from "../../base/index.ts";
import type { Counter, Gauge, Histogram, Metrics, Tracer } from "../../observability/index.ts";
import type { MonitorDeps } from "../../tasks/index.ts";
import { describeFailure } from "../common/bucket-failure.ts";
import type { CreateResult } from "../common/object-store.ts";
import { OutageDetector, type OutageOptions } from "./outage-detector.ts";
import { type RetryOptions, RetryPlan } from "./retry-plan.ts";
import { type GatePass, SlowDownGate } from "./slow-down-gate.ts";

/** Retries and concurrency of requests to the object store. */
export interface RequestOptions extends RetryOptions, OutageOptions {
  /** Maximum concurrent requests. Default 64. */
  readonly maxConcurrency: number;
}

export interface RequestDeps extends MonitorDeps {
  readonly clock: Clock;
  readonly random: Random;
  readonly metrics: Metrics;
  readonly tracer?: Tracer | undefined;
  /** Sends a small request. */
  readonly ping: (signal: AbortSignal) => Promise<unknown>;
}

/** One kind of request: its name in metrics and errors, and the timeout of one attempt. */
export interface RequestKind {
  readonly op: "get" | "open" | "put" | "create" | "list" | "delete" | "part" | "copy";
  readonly timeoutMs: number;
  /** The key that it writes or deletes. */
  readonly writtenKey?: string | undefined;
  /** The most bytes of a resumable upload that the store has had. Whenever that grows, the request gets a new retry budget. */
  readonly persistedBytes?: () => number;
}

type Send<T> = (signal: AbortSignal) => Promise<T>;

/** A request without a response after this time counts as silence of the store, even if its caller then aborts. */
const silenceMs = 3000;
/** A timer that fires later than this shows that this process stalled, and may not have read a response that has arrived. */
const stallMs = 500;
const probeAttempts = 6;
/** The estimate of the latency may grow by this factor with each request, so that it follows a store that has become slower. */
const latencyGrowth = 1.01;

const silentStore = "the object store does not respond";

/** Sends requests with deadlines, a concurrency limit, retries and metrics. */
export class Requests implements AsyncDisposable {
  readonly #options: RequestOptions;
  readonly #deps: RequestDeps;
  readonly #permits: Semaphore;
  readonly #gate: SlowDownGate;
  readonly #outage: OutageDetector;
  readonly #sent: Counter;
  readonly #seconds: Histogram;
  readonly #upGauge: Gauge;
  #latencyMs = Number.POSITIVE_INFINITY;
  #lastError = "";
  /** Whether `#lastError` says that the store is unreachable, so that any response clears it. */
  #isUnreachable = false;
  #respondedAtMs = Number.NEGATIVE_INFINITY;

  constructor(options: RequestOptions, deps: RequestDeps) {
    this.#options = options;
    this.#deps = deps;
    this.#permits = new Semaphore(options.maxConcurrency, 10_000);
    this.#gate = new SlowDownGate(options, deps);
    this.#outage = new OutageDetector(options, { clock: deps.clock, tasks: deps.tasks, ping: (signal) => this.#ping(signal) });
    this.#sent = deps.metrics.counter(
      "gitaly_storage_requests_total",
      "Requests to the object store, by op (get, open, put, part, create, list, delete, copy) and outcome (ok, absent, created, occupied, unknown, or an error code).",
      ["op", "outcome"],
    );
    this.#seconds = deps.metrics.histogram(
      "gitaly_storage_request_seconds",
      "Object store request latency; for a download, the time to first byte.",
      ["op"],
      [0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30],
    );
    this.#upGauge = deps.metrics.gauge(
      "gitaly_storage_answers",
      "1 if the last request to the object store succeeded, else 0. An idle node sends one every 2 to 3 seconds.",
    );
    this.#upGauge.set(1);
  }

  /** See `ObjectStore.latencyMs`. */
  get latencyMs(): number {
    return this.#latencyMs;
  }

  /** Why the last request failed; "" if it succeeded. */
  get lastError(): string {
    return this.#lastError;
  }

  /** See `ObjectStore.probe`. */
  async probe(maxAgeMs: number, signal: AbortSignal): Promise<string | undefined> {
    const { clock } = this.#deps;
    const startedMs = clock.monotonic();
    if (startedMs - this.#respondedAtMs < maxAgeMs) return "";
    using deadline = startDeadline(clock, silenceMs, signal);
    try {
      await this.#pingWithRetries(deadline.signal);
    } catch (error) {
      if (signal.aborted || clock.monotonic() - startedMs > silenceMs + stallMs) return undefined;
      const hasFailed = deadline.signal.aborted || (CodedError.is(error, "store_unavailable") && !isOverload(error));
      // If other requests get responses meanwhile, only this one is slow.
      if (hasFailed && this.#respondedAtMs < startedMs) {
        this.#setLastError(deadline.signal.aborted || !CodedError.is(error) ? silentStore : describeFailure(error), true);
        return this.#lastError;
      }
    }
    this.noteResponse();
    return "";
  }

  /** Call this when data arrives from the store. */
  noteResponse(): void {
    this.#respondedAtMs = this.#deps.clock.monotonic();
    if (this.#isUnreachable) this.#setLastError("");
  }

  /** Retries a request until it succeeds or fails permanently. */
  async retry<T>(kind: RequestKind, signal: AbortSignal, send: Send<T>): Promise<T> {
    const { result, permit } = await this.hold(kind, signal, send);
    permit[Symbol.dispose]();
    return result;
  }

  /** Like `retry`, but the request counts as running until its permit is disposed. */
  async hold<T>(kind: RequestKind, signal: AbortSignal, send: Send<T>): Promise<{ readonly result: T; readonly permit: Disposable }> {
    const { clock, random } = this.#deps;
    let plan = new RetryPlan(this.#options, random);
    for (;;) {
      const persistedBefore = kind.persistedBytes?.();
      try {
        return await this.#attempt(kind, plan.slowedSinceMs, signal, send);
      } catch (error) {
        signal.throwIfAborted();
        if (kind.persistedBytes?.() !== persistedBefore) plan = new RetryPlan(this.#options, random);
        const pauseMs = plan.backoffAfter(error, clock.monotonic());
        if (pauseMs === undefined) throw error;
        // A request holds no permit during its backoff.
        await clock.sleep(pauseMs, signal);
      }
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#outage[Symbol.asyncDispose]();
  }

  /** Like other requests, a probe tolerates intermittent failures. */
  async #pingWithRetries(signal: AbortSignal): Promise<void> {
    const { clock, ping } = this.#deps;
    for (let attempt = 1; ; attempt++) {
      try {
        return void (await ping(signal));
      } catch (error) {
        if (attempt >= probeAttempts || !isSilence(error)) throw error;
      }
      await clock.sleep(this.#options.retryDelayMs, signal);
    }
  }

  /** Rejects if the store does not respond. A refusal counts as a response. */
  async #ping(signal: AbortSignal): Promise<void> {
    try {
      await this.#deps.ping(signal);
      this.#setLastError("");
    } catch (error) {
      if (signal.aborted || isSilence(error)) throw error;
    }
  }

  #setLastError(message: string, isUnreachable = false): void {
    this.#isUnreachable = isUnreachable;
    if ((message === "") !== (this.#lastError === "")) this.#upGauge.set(message === "" ? 1 : 0);
    this.#lastError = message;
  }

  async #attempt<T>(
    kind: RequestKind,
    slowedSinceMs: number | undefined,
    signal: AbortSignal,
    send: Send<T>,
  ): Promise<{ readonly result: T; readonly permit: Disposable }> {
    this.#outage.check();
    signal.throwIfAborted();
    const { pass, permit } = this.#tryEnter() ?? (await this.#enter(signal, slowedSinceMs));
    try {
      const result = await this.#timed(kind, signal, send);
      const pauseMs = kind.op === "create" ? slowDownOfCreate(result as CreateResult) : undefined;
      if (pauseMs === undefined) pass.succeeded();
      else pass.overloaded(pauseMs, kind.writtenKey);
      return { result, permit };
    } catch (error) {
      permit[Symbol.dispose]();
      if (CodedError.is(error) && error.fields["overloaded"] === true)
        pass.overloaded(Number(error.fields["pauseMs"] ?? 0), kind.writtenKey);
      throw error;
    } finally {
      pass[Symbol.dispose]();
    }
  }

  /** The fast path: enters if no wait is needed. */
  #tryEnter(): { readonly pass: GatePass; readonly permit: Disposable } | undefined {
    const pass = this.#gate.tryEnter();
    const permit = pass && this.#permits.tryAcquire();
    if (permit) return { pass, permit };
    pass?.[Symbol.dispose]();
    return undefined;
  }

  async #enter(signal: AbortSignal, slowedSinceMs: number | undefined): Promise<{ readonly pass: GatePass; readonly permit: Disposable }> {
    for (;;) {
      const pass = await this.#gate.enter(signal, slowedSinceMs);
      const permit = await this.#permits.acquire(signal).catch((error: unknown) => {
        pass[Symbol.dispose]();
        throw error;
      });
      if (pass.valid) return { pass, permit };
      permit[Symbol.dispose]();
      pass[Symbol.dispose]();
    }
  }

  async #timed<T>({ op, timeoutMs }: RequestKind, signal: AbortSignal, send: Send<T>): Promise<T> {
    const { clock } = this.#deps;
    using deadline = startDeadline(clock, timeoutMs, signal);
    const startedMs = clock.monotonic();
    const span = this.#deps.tracer?.begin(`store ${op}`);
    let outcome = "ok";
    let failure: unknown;
    try {
      const result = await abortable(send(deadline.signal), deadline.signal);
      if (result === undefined && (op === "get" || op === "open")) outcome = "absent";
      const created = op === "create" ? (result as CreateResult) : undefined;
      if (created) outcome = created.outcome;
      this.#setLastError(created?.outcome === "unknown" ? `the outcome of a write is unknown: ${created.detail}` : "");
      if (outcome !== "unknown") {
        this.#outage.noteResponse();
        this.noteResponse();
        this.#latencyMs = Math.min(this.#respondedAtMs - startedMs, Math.max(1, this.#latencyMs) * latencyGrowth);
      }
      return result;
    } catch (error) {
      outcome = CodedError.is(error) ? error.code : "error";
      failure = error;
      const timedOut = !signal.aborted && CodedError.is(error, "deadline_exceeded");
      const endedMs = clock.monotonic();
      const isAbandoned = signal.aborted && isSmall(op) && endedMs - startedMs >= silenceMs;
      if (isOverload(error)) this.#respondedAtMs = endedMs;
      if (timedOut || isSilence(error) || isAbandoned) {
        // During most of an upload, the store was accepting data.
        this.#outage.noteSilence(isSmall(op) ? startedMs : endedMs);
      }
      if (isAbandoned && this.#respondedAtMs < startedMs) this.#setLastError(silentStore, true);
      // Other aborted requests, and invalid ones, say nothing about the store.
      if (!signal.aborted && outcome !== "invalid_argument") {
        this.#setLastError(error instanceof Error ? error.message : String(error), timedOut || isSilence(error));
      }
      if (timedOut && op !== "create") {
        throw new CodedError("store_unavailable", "the object store timed out", { op, timeoutMs, transient: true });
      }
      throw error;
    } finally {
      span?.set({ outcome });
      span?.end(failure);
      this.#sent.add(1, { op, outcome });
      this.#seconds.observe((clock.monotonic() - startedMs) / 1000, { op });
    }
  }
}

function isSmall(op: RequestKind["op"]): boolean {
  return op !== "put" && op !== "part" && op !== "copy";
}

function isSilence(error: unknown): boolean {
  return CodedError.is(error, "store_unavailable") && error.fields["transient"] === true && error.fields["overloaded"] !== true;
}

function isOverload(error: unknown): boolean {
  return CodedError.is(error) && error.fields["overloaded"] === true;
}

function slowDownOfCreate(result: CreateResult): number | undefined {
  return result.outcome === "unknown" ? result.pauseMs : undefined;
}
