import { CodedError, errnoOf } from "../../base/index.ts";
import { type Analysis, syntaxError } from "../analyse.ts";
import { errorClass, isMissingObject, isStandbyLimit } from "../hosts/error-class.ts";
import type { QueryResult, SqlQuery } from "../hosts/query.ts";
import { queryObject } from "../query-arguments.ts";
import { needsPrimary, writeRefused } from "../transaction.ts";
import type { ClientBackend, HoldOptions } from "./client-backend.ts";
import { ClientProcess, hasServerId } from "./client-process.ts";
import type { HeldConnection } from "./held-connection.ts";
import { isPlainBegin, PlainTransaction, type Step } from "./plain-transaction.ts";
import type { Submittable } from "./submittable.ts";

const forwarded = ["notification", "notice", "error", "end"] as const;

/** A client that is still pinned after this time may be kept for good, as ORMs do. */
const parkAfterMs = 50;

const heldLocks = "SELECT count(*)::int AS locks FROM pg_catalog.pg_locks WHERE locktype = 'advisory' AND pid = pg_backend_pid()";

const lockedSequences = `SELECT FROM pg_catalog.pg_locks JOIN pg_catalog.pg_class ON oid = relation WHERE relkind = 'S' AND pid = pg_backend_pid()`;

/** The commands that may precede a transaction's first result. */
const silentCommands: ReadonlySet<string> = new Set(["BEGIN", "START", "SET", "SAVEPOINT", "RELEASE"]);

/**
 * Makes the statements of one client behave as on one connection. The client changes connections only while nothing that it ran can have
 * left state. Run one statement at a time.
 */
export class ClientSession {
  readonly #backend: ClientBackend;
  readonly #emit: (event: (typeof forwarded)[number], ...args: unknown[]) => void;
  readonly #process: ClientProcess;
  #held: HeldConnection | undefined;
  #forwarders: readonly (() => void)[] = [];
  /** The client keeps its connection until it is released. */
  #pin: Disposable | undefined;
  /** The same, because its caller knows the process id. This needs no permit, since the caller cannot wait for one. */
  #isIdentified = false;
  #parking: Disposable | undefined;
  #mayHoldLocks = false;
  #advancedSequence = false;
  /** The statements of a transaction on a replica, until one of them returns a result. They can be repeated on the primary. */
  #prologue: Step[] | undefined;
  /** The open transaction, if its BEGIN has named no access mode. */
  #plain: PlainTransaction | undefined;

  constructor(backend: ClientBackend, emit: (event: (typeof forwarded)[number], ...args: unknown[]) => void) {
    this.#backend = backend;
    this.#emit = emit;
    const { processIds, clock } = backend;
    this.#process = new ClientProcess({ processIds, clock, held: () => this.#held, onNotice: (notice) => emit("notice", notice) });
  }

  get held(): HeldConnection | undefined {
    return this.#held;
  }

  get processId(): number {
    this.#isIdentified ||= this.#held !== undefined && hasServerId(this.#held);
    return this.#process.id;
  }

  async query(query: SqlQuery, analysis: Analysis): Promise<QueryResult<unknown>> {
    this.#process.beginStatement();
    if (!this.#held && !needsConnection(analysis)) return await this.#backend.query(queryObject(query), undefined, this.#process);
    const wasPinned = this.#pin !== undefined;
    try {
      const step = { query, analysis };
      if (isPlainBegin(analysis) && this.#held?.role !== "replica" && !this.#held?.inTransaction) return await this.#beginPlain(step);
      await this.#plain?.prepare(analysis, { isCursor: false });
      const held = await this.#connectionFor(analysis, query.text);
      const result = await (this.#plain?.run(step, held, () => this.#onHeld(step, held)) ?? this.#onHeld(step, held));
      this.#advancedSequence ||= analysis.advancesSequence === true;
      return result;
    } catch (error) {
      // The server has not run a text that it cannot parse either.
      if (!wasPinned && analysis.pinnedBy === syntaxError && errnoOf(error) === "42601") this.#unpin();
      if (wasPinned && this.#held?.lost) this.#emit("error", error);
      throw error;
    } finally {
      this.#afterStatement();
    }
  }

  /** Runs a cursor or stream to its end. Rejects if it was not sent. */
  async submit(query: Submittable, analysis: Analysis, text: string): Promise<void> {
    this.#process.beginStatement();
    try {
      await this.#plain?.prepare(analysis, { isCursor: true });
      const held = await this.#connectionFor(analysis, text);
      this.#prologue = undefined;
      await held.submit(query, analysis);
    } finally {
      this.#afterStatement();
    }
  }

  /** Returns the connection. It is closed if `broken` is set. Never rejects. */
  async end(broken: boolean): Promise<void> {
    if (this.#mayHoldLocks && this.#held && !this.#held.inTransaction && !broken) await this.#reportLocks(this.#held);
    this.#process[Symbol.dispose]();
    this.#letGo(broken);
  }

  #beginPlain(begin: Step): Promise<QueryResult<unknown>> {
    this.#plain = new PlainTransaction(begin, {
      backend: this.#backend,
      held: () => this.#held,
      isPinned: () => this.#pin !== undefined || this.#isIdentified,
      reconnect: (options) => this.#reconnect(begin, options),
      throwIfCancelled: () => this.#process.throwIfCancelled(),
    });
    return this.#plain.begin();
  }

  async #connectionFor(analysis: Analysis, text: string): Promise<HeldConnection> {
    const { pinnedBy, recalls, reasons } = analysis;
    if (recalls && !(await this.#ownsSequenceValues())) {
      const message = "the value may be that of another client: use RETURNING, or a transaction";
      throw new CodedError("failed_precondition", message, { reasons });
    }
    if (this.#held?.role === "replica" && !this.#held.inTransaction) await this.#checkReplicaServes(this.#held, analysis);
    // State on a replica would keep the client from writing.
    if (this.#prologue && (pinnedBy !== undefined || analysis.refusedByStandby)) {
      await this.#restartOnPrimary(this.#prologue).catch((error: unknown) => {
        throw analysis.needsReset && CodedError.is(error, "database_unavailable") ? functionNeedsPrimary(error) : error;
      });
    }
    const onlyAsksForId = pinnedBy !== undefined && !analysis.leavesState && !analysis.needsReset;
    if (onlyAsksForId && this.#held?.role === "replica") throw needsPrimary(undefined);
    const wasHeld = this.#held !== undefined;
    let held = this.#held ?? (await this.#hold(analysis, text));
    if (pinnedBy !== undefined && !this.#pin && !this.#isIdentified) {
      const { pins, signal } = this.#backend;
      this.#pin = pins.tryAcquire(pinnedBy) ?? (wasHeld ? this.#pinOnCredit(held) : undefined);
      if (!this.#pin) {
        // A client that waited with its connection would keep it from others.
        this.#letGo(false);
        this.#pin = await pins.acquire(pinnedBy, signal);
        held = await this.#hold(analysis, text);
      }
    }
    if (!wasHeld) this.#process.throwIfCancelled();
    this.#mayHoldLocks ||= analysis.locks === true;
    return held;
  }

  /** A transaction cannot give its connection up to wait for a permit. It goes on within the pool's size, for a limited time. */
  #pinOnCredit(held: HeldConnection): Disposable {
    // Until the permit arrives, this stands in for the timer.
    this.#parking = { [Symbol.dispose]: () => {} };
    return this.#backend.pins.acquireLater((isGranted) => {
      if (isGranted) return held.park();
      held.cut();
      held.release();
    });
  }

  /** Whether the client has advanced a sequence on its connection. A function may have, which the transaction's locks show. */
  async #ownsSequenceValues(): Promise<boolean> {
    const held = this.#held;
    if (this.#advancedSequence || !held?.inTransaction) return this.#advancedSequence;
    return (await this.#send(held, lockedSequences)).rows.length > 0;
  }

  async #onHeld(step: Step, held: HeldConnection): Promise<QueryResult<unknown>> {
    const { query, analysis } = step;
    if (!held.inTransaction && this.#backend.refusesWrites && held.role === "primary") return await this.#withoutWrites(step, held);
    const prologue = held.role === "replica" && analysis.begins && !held.inTransaction && !this.#pin ? [] : this.#prologue;
    const wasInTransaction = held.inTransaction;
    this.#prologue = undefined;
    try {
      const result = await held.query(query, analysis);
      if (prologue && silentCommands.has(result.command) && !analysis.leavesState) this.#prologue = [...prologue, step];
      return result;
    } catch (error) {
      if (prologue?.length && (errorClass(error) === "misroute" || isMissingObject(error))) {
        return await (await this.#restartOnPrimary(prologue)).query(query, analysis);
      }
      if (held.role !== "replica" || errorClass(error) !== "misroute") throw error;
      if (!wasInTransaction && this.#pin) throw this.#stuckOnReplica(held, error);
      // `txid_current()` is refused like a write, although a read-only transaction on the primary may call it.
      throw isStandbyLimit(error) || String(error).endsWith("during recovery") ? needsPrimary(error) : error;
    }
  }

  /** In a block that refuses writes, only the server knows whether an ambiguous statement writes. */
  async #withoutWrites({ query, analysis }: Step, held: HeldConnection): Promise<QueryResult<unknown>> {
    if (analysis.kind === "write" || (analysis.opens && !analysis.begins?.readOnly)) throw writeRefused(analysis.reasons);
    if (analysis.kind !== "ambiguous") return await held.query(query, analysis);
    await this.#send(held, "BEGIN READ ONLY");
    try {
      return await held.query(query, analysis);
    } catch (error) {
      throw errnoOf(error) === "25006" ? writeRefused(analysis.reasons, error) : error;
    } finally {
      await this.#send(held, "COMMIT");
    }
  }

  async #restartOnPrimary(prologue: readonly Step[]): Promise<HeldConnection> {
    const [begin] = prologue as [Step];
    const held = await this.#reconnect(begin, { onPrimary: true });
    for (const { query, analysis } of prologue) await held.query(query, analysis);
    return held;
  }

  /** Rolls the open transaction back, if any, and takes another connection for `begin`. */
  async #reconnect({ analysis, query }: Step, options: HoldOptions): Promise<HeldConnection> {
    if (this.#held) await this.#send(this.#held, "ROLLBACK").catch(() => {});
    this.#letGo(false);
    return await this.#hold(analysis, query.text, options);
  }

  /** A client that a read-only transaction has pinned to a replica cannot write, and must not miss writes. */
  async #checkReplicaServes(held: HeldConnection, { kind, opens, begins }: Analysis): Promise<void> {
    const mayWrite = kind === "write" || (opens && !begins?.readOnly);
    if (mayWrite || !(await this.#backend.mayRead(held))) throw this.#stuckOnReplica(held);
  }

  #stuckOnReplica(held: HeldConnection, cause?: unknown): CodedError {
    const message =
      "the statement needs the primary, but a read-only transaction may have left state on a replica; " +
      "run that transaction inside usePrimary(), or declare its functions in pureFunctions";
    const error = new CodedError("failed_precondition", message, { host: held.host.name }, { cause });
    // An ORM that keeps its clients replaces this one.
    this.#emit("error", error);
    return error;
  }

  async #hold(analysis: Analysis, text: string, options?: HoldOptions): Promise<HeldConnection> {
    const held = await this.#backend.hold(analysis, text, options);
    this.#held = held;
    this.#forwarders = forwarded.map((event) => {
      const forward = (...args: unknown[]) => this.#emit(event, ...args);
      held.driver.on(event, forward);
      return () => held.driver.off(event, forward);
    });
    return held;
  }

  #afterStatement(): void {
    const held = this.#held;
    if (!held?.inTransaction) this.#plain = undefined;
    if (held && (this.#pin || this.#isIdentified)) this.#parking ??= this.#backend.clock.timer(parkAfterMs, () => held.park());
    else if (!held?.inTransaction) this.#letGo(false);
  }

  #unpin(): void {
    this.#pin?.[Symbol.dispose]();
    this.#pin = undefined;
  }

  #letGo(broken: boolean): void {
    for (const stop of this.#forwarders) stop();
    this.#forwarders = [];
    this.#parking?.[Symbol.dispose]();
    this.#held?.release(broken);
    this.#unpin();
    this.#held = undefined;
    this.#parking = undefined;
    this.#advancedSequence = false;
    this.#prologue = undefined;
  }

  async #reportLocks(held: HeldConnection): Promise<void> {
    const result = await this.#send<{ locks: number }>(held, heldLocks).catch(() => undefined);
    const locks = Number(result?.rows[0]?.locks ?? 0);
    if (locks > 0) this.#backend.pins.droppedLocks(locks);
  }

  #send<R>(held: HeldConnection, text: string): Promise<QueryResult<R>> {
    return held.query<R>({ text, values: undefined }, this.#backend.analyse(text));
  }
}

/** Whether a statement changes or uses the state of a connection. */
function needsConnection({ kind, bound, controlsTransaction, pinnedBy }: Analysis): boolean {
  return bound || controlsTransaction || kind === "transaction" || pinnedBy !== undefined;
}

function functionNeedsPrimary(cause: CodedError): CodedError {
  const message = "the primary is unavailable, and a function that may leave state needs it; list stateless functions in pureFunctions";
  return new CodedError("database_unavailable", message, cause.fields, { cause });
}
