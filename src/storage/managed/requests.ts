import { abortable, type Clock, CodedError, type Random, Semaphore, startDeadline } from "../../base/index.ts";
import type { Counter, Gauge, Histogram, Metrics, Tracer } from "../../observability/index.ts";
import type { CreateResult } from "../object-store.ts";
import { Outage, type OutageOptions } from "./outage.ts";
import { type RetryOptions, RetryPlan } from "./retry-plan.ts";
import { SlowDownGate, type Turn } from "./slow-down-gate.ts";

/** Retries and concurrency of requests to the object store. */
export interface RequestOptions extends RetryOptions, OutageOptions {
  /** Most requests at a time. Default 64. */
  readonly maxConcurrency: number;
}

export interface RequestDeps {
  readonly clock: Clock;
  readonly random: Random;
  readonly metrics: Metrics;
  readonly tracer?: Tracer | undefined;
  /** Sends a small request. */
  readonly ask: (signal: AbortSignal) => Promise<unknown>;
}

/** One kind of request: its name in metrics and errors, and the longest time that one attempt may take. */
export interface RequestKind {
  readonly op: "get" | "open" | "put" | "create" | "list" | "delete" | "part" | "copy";
  readonly timeoutMs: number;
}

type Send<T> = (signal: AbortSignal) => Promise<T>;

/** A request without an answer after this time counts as one that the store does not answer, also if its caller gives up then. */
const silenceMs = 3000;
/** A timer that fires later than this shows that this process stalled, and may not have read a response that has arrived. */
const stallMs = 500;
const probeAttempts = 6;
const silentStore = "the object store does not respond";

/** Sends requests with a deadline, limits how many run at a time, repeats them while that may help, and counts them. */
export class Requests implements AsyncDisposable {
  readonly #options: RequestOptions;
  readonly #deps: RequestDeps;
  readonly #places: Semaphore;
  readonly #gate: SlowDownGate;
  readonly #outage: Outage;
  readonly #sent: Counter;
  readonly #seconds: Histogram;
  readonly #answers: Gauge;
  #trouble = "";
  /** Whether `#trouble` says that the store cannot be reached, so that any response ends it. */
  #isUnreachable = false;
  #respondedAtMs = Number.NEGATIVE_INFINITY;

  constructor(options: RequestOptions, deps: RequestDeps) {
    this.#options = options;
    this.#deps = deps;
    this.#places = new Semaphore(options.maxConcurrency, 10_000);
    this.#gate = new SlowDownGate(options, deps);
    this.#outage = new Outage(options, { clock: deps.clock, ask: (signal) => this.#ask(signal) });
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
    this.#answers = deps.metrics.gauge(
      "gitaly_storage_answers",
      "1 if the last request to the object store succeeded, else 0. An idle node sends one every 3 seconds.",
    );
    this.#answers.set(1);
  }

  /** Why the last request failed; "" if it was answered. */
  get trouble(): string {
    return this.#trouble;
  }

  /** See `ObjectStore.probe`. */
  async probe(maxAgeMs: number, signal: AbortSignal): Promise<string | undefined> {
    const { clock } = this.#deps;
    const startedMs = clock.monotonic();
    if (startedMs - this.#respondedAtMs < maxAgeMs) return "";
    using deadline = startDeadline(clock, silenceMs, signal);
    try {
      await this.#askRepeatedly(deadline.signal);
    } catch (error) {
      if (signal.aborted || clock.monotonic() - startedMs > silenceMs + stallMs) return undefined;
      const hasFailed = deadline.signal.aborted || (CodedError.is(error, "store_unavailable") && !isOverload(error));
      // If other requests get responses meanwhile, only this one is slow.
      if (hasFailed && this.#respondedAtMs < startedMs) {
        this.#setTrouble(deadline.signal.aborted || !CodedError.is(error) ? silentStore : describeFailure(error), true);
        return this.#trouble;
      }
    }
    this.noteResponse();
    return "";
  }

  /** Call this when data arrives from the store. */
  noteResponse(): void {
    this.#respondedAtMs = this.#deps.clock.monotonic();
    if (this.#isUnreachable) this.#setTrouble("");
  }

  /** Makes one attempt. */
  async once<T>(kind: RequestKind, signal: AbortSignal, send: Send<T>): Promise<T> {
    const { answer, place } = await this.#attempt(kind, undefined, signal, send);
    place[Symbol.dispose]();
    return answer;
  }

  /** Repeats a request until it is answered or has failed for good. */
  async repeat<T>(kind: RequestKind, signal: AbortSignal, send: Send<T>): Promise<T> {
    const { answer, place } = await this.hold(kind, signal, send);
    place[Symbol.dispose]();
    return answer;
  }

  /** As `repeat`, but the request counts as running until its place is disposed. */
  async hold<T>(kind: RequestKind, signal: AbortSignal, send: Send<T>): Promise<{ readonly answer: T; readonly place: Disposable }> {
    const { clock, random } = this.#deps;
    const plan = new RetryPlan(this.#options, random);
    for (;;) {
      try {
        return await this.#attempt(kind, plan.slowedSinceMs, signal, send);
      } catch (error) {
        signal.throwIfAborted();
        const pauseMs = plan.pauseAfter(error, clock.monotonic());
        if (pauseMs === undefined) throw error;
        // A request that waits holds no place.
        await clock.sleep(pauseMs, signal);
      }
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#outage[Symbol.asyncDispose]();
  }

  /** Like other requests, a probe survives a store that fails now and then. */
  async #askRepeatedly(signal: AbortSignal): Promise<void> {
    const { clock, ask } = this.#deps;
    for (let attempt = 1; ; attempt++) {
      try {
        return void (await ask(signal));
      } catch (error) {
        if (attempt >= probeAttempts || !isSilence(error)) throw error;
      }
      await clock.sleep(this.#options.retryDelayMs, signal);
    }
  }

  /** Rejects if the store does not answer. A refusal is an answer. */
  async #ask(signal: AbortSignal): Promise<void> {
    try {
      await this.#deps.ask(signal);
      this.#setTrouble("");
    } catch (error) {
      if (signal.aborted || isSilence(error)) throw error;
    }
  }

  #setTrouble(trouble: string, isUnreachable = false): void {
    this.#isUnreachable = isUnreachable;
    if ((trouble === "") !== (this.#trouble === "")) this.#answers.set(trouble === "" ? 1 : 0);
    this.#trouble = trouble;
  }

  async #attempt<T>(
    kind: RequestKind,
    slowedSinceMs: number | undefined,
    signal: AbortSignal,
    send: Send<T>,
  ): Promise<{ readonly answer: T; readonly place: Disposable }> {
    this.#outage.check();
    signal.throwIfAborted();
    const { turn, place } = this.#tryEnter() ?? (await this.#enter(signal, slowedSinceMs));
    try {
      const answer = await this.#timed(kind, signal, send);
      const pauseMs = kind.op === "create" ? slowDownOfCreate(answer as CreateResult) : undefined;
      if (pauseMs === undefined) turn.answered();
      else turn.overloaded(pauseMs);
      return { answer, place };
    } catch (error) {
      place[Symbol.dispose]();
      if (CodedError.is(error) && error.fields["overloaded"] === true) turn.overloaded(Number(error.fields["pauseMs"] ?? 0));
      throw error;
    } finally {
      turn[Symbol.dispose]();
    }
  }

  /** Enters if nothing has to be waited for, as nearly always. */
  #tryEnter(): { readonly turn: Turn; readonly place: Disposable } | undefined {
    const turn = this.#gate.tryEnter();
    const place = turn && this.#places.tryAcquire();
    if (place) return { turn, place };
    turn?.[Symbol.dispose]();
    return undefined;
  }

  async #enter(signal: AbortSignal, slowedSinceMs: number | undefined): Promise<{ readonly turn: Turn; readonly place: Disposable }> {
    for (;;) {
      const turn = await this.#gate.enter(signal, slowedSinceMs);
      const place = await this.#places.acquire(signal).catch((error: unknown) => {
        turn[Symbol.dispose]();
        throw error;
      });
      if (turn.valid) return { turn, place };
      place[Symbol.dispose]();
      turn[Symbol.dispose]();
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
      const answer = await abortable(send(deadline.signal), deadline.signal);
      if (answer === undefined && (op === "get" || op === "open")) outcome = "absent";
      const created = op === "create" ? (answer as CreateResult) : undefined;
      if (created) outcome = created.outcome;
      this.#setTrouble(created?.outcome === "unknown" ? `the outcome of a write is unknown: ${created.detail}` : "");
      if (outcome !== "unknown") {
        this.#outage.answered();
        this.noteResponse();
      }
      return answer;
    } catch (error) {
      outcome = CodedError.is(error) ? error.code : "error";
      failure = error;
      const late = !signal.aborted && CodedError.is(error, "deadline_exceeded");
      const endedMs = clock.monotonic();
      const isAbandoned = signal.aborted && isSmall(op) && endedMs - startedMs >= silenceMs;
      if (isOverload(error)) this.#respondedAtMs = endedMs;
      if (late || isSilence(error) || isAbandoned) {
        // The store has taken data for most of the time of an upload.
        this.#outage.silent(isSmall(op) ? startedMs : endedMs);
      }
      if (isAbandoned && this.#respondedAtMs < startedMs) this.#setTrouble(silentStore, true);
      // Other aborted requests, and invalid ones, say nothing about the store.
      if (!signal.aborted && outcome !== "invalid_argument") {
        this.#setTrouble(error instanceof Error ? error.message : String(error), late || isSilence(error));
      }
      if (late && op !== "create") {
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

function describeFailure({ message, fields }: CodedError): string {
  return typeof fields["answer"] === "string" ? `${message} (${fields["answer"]})` : message;
}

function slowDownOfCreate(result: CreateResult): number | undefined {
  return result.outcome === "unknown" ? result.pauseMs : undefined;
}
