import { CodedError, errnoOf, Mutex, neverAborted } from "../base/index.ts";
import { type Analysis, refuseUseless } from "./analyse.ts";
import { errorClass, isClientTimeout, isMissingObject, isStandbyLimit, NotConnectedError } from "./hosts/error-class.ts";
import type { Host, Lease } from "./hosts/host.ts";
import type { QueryResult, SqlQuery } from "./hosts/query.ts";
import type { IsolationLevel } from "./isolation-level.ts";
import { markUsed } from "./mark-used.ts";
import type { OpenTransaction } from "./session.ts";

/** How a transaction begins. Decided when its first statement arrives. */
export interface TransactionPlan {
  /** The transaction must not write, on any server. */
  readonly readOnly: boolean;
  readonly isolationLevel: IsolationLevel | undefined;
}

/** Runs `begin` on a suitable server for a transaction whose first statement is `first`. */
type Starter = <T>(
  first: Analysis,
  text: string,
  begin: (host: TransactionHost, plan: TransactionPlan) => Promise<T>,
  signal: AbortSignal,
) => Promise<T>;

/** The part of a host that a transaction uses. */
export type TransactionHost = Pick<Host, "acquire" | "name" | "role">;

/** Called at the end of a transaction that may have written. `acknowledged`: it is certainly committed. */
type OnWritten = (outcome: { readonly acknowledged: boolean }) => Promise<void> | undefined;

export interface TransactionDeps {
  readonly analyse: (text: string) => Analysis;
  readonly start: Starter;
  /** Aborts the transaction. Nothing is committed afterwards. */
  readonly signal: AbortSignal;
}

/** One transaction. The first statement takes a connection and sends BEGIN. Without a statement no server is contacted. */
export class Transaction implements OpenTransaction {
  readonly #deps: TransactionDeps;
  readonly #turn = new Mutex();
  #lease: Lease | undefined;
  #host: TransactionHost | undefined;
  #readOnly = false;
  #readOnlyDepth = 0;
  #open = true;
  /** Why nothing more may run on the connection: it still runs an abandoned statement, or it has left the transaction. */
  #doomed: CodedError | undefined;
  #abandoned = false;
  /** A statement may have committed the transaction's work so far. */
  #strayed = false;
  readonly #savepoints: { readonly name: string; readonly readOnly: boolean; set: boolean }[] = [];
  #savepointCount = 0;

  constructor(deps: TransactionDeps) {
    this.#deps = deps;
  }

  get open(): boolean {
    return this.#open;
  }

  get signal(): AbortSignal {
    return this.#deps.signal;
  }

  /** Whether the connection is still in the transaction, and perhaps busy, so that nothing else may run on it. */
  get abandoned(): boolean {
    return this.#abandoned;
  }

  /**
   * Runs `fn` as this transaction: commits, or rolls back if `fn` throws, and returns the connection.
   * Errors: those of `fn`; `outcome_unknown`; `database_unavailable` if the connection was lost before COMMIT;
   * `failed_precondition` if a failed statement had already doomed the transaction.
   */
  async perform<T>(fn: () => Promise<T>, onWritten: OnWritten): Promise<T> {
    let unknown = false;
    try {
      const value = await fn();
      await this.#commit().catch((error: unknown) => {
        unknown = CodedError.is(error, "outcome_unknown");
        throw error;
      });
      if (this.#mayHaveWritten) await onWritten({ acknowledged: true });
      return value;
    } catch (error) {
      if ((unknown || this.#strayed) && this.#mayHaveWritten) await onWritten({ acknowledged: false });
      await this.#rollback();
      throw error;
    } finally {
      this.#lease?.[Symbol.dispose]();
      this.#lease = undefined;
    }
  }

  /** Runs a statement in the transaction, after all earlier ones. */
  async query<R>(query: SqlQuery, signal: AbortSignal): Promise<QueryResult<R>> {
    if (!this.#open) throw new CodedError("failed_precondition", "the transaction has ended");
    return await this.#turn.run(() => this.#run<R>(query, signal), signal);
  }

  /** Runs `fn` under a savepoint, and rolls back to it if `fn` throws. */
  async nested<T>(fn: () => Promise<T>, { readOnly }: { readOnly: boolean }, signal: AbortSignal): Promise<T> {
    const depth = readOnly ? 1 : 0;
    this.#readOnlyDepth += depth;
    const savepoint = { name: `dblb_${++this.#savepointCount}`, readOnly, set: false };
    this.#savepoints.push(savepoint);
    const untouched = !this.#lease && !this.#doomed;
    const end = async (commands: readonly string[], signal: AbortSignal) => {
      const lease = this.#lease;
      if (!lease || !savepoint.set) return;
      await this.#turn.run(async () => {
        if (this.#doomed) throw this.#doomed;
        for (const command of commands) await this.#send(lease, plain(command), signal);
      }, signal);
    };
    try {
      const value = await fn().finally(() => {
        this.#readOnlyDepth -= depth;
        this.#savepoints.splice(this.#savepoints.indexOf(savepoint), 1);
      });
      await end([`RELEASE SAVEPOINT ${savepoint.name}`], signal);
      return value;
    } catch (error) {
      // The surrounding transaction may continue and commit, so this part is undone even after an abort.
      await end([`ROLLBACK TO SAVEPOINT ${savepoint.name}`, `RELEASE SAVEPOINT ${savepoint.name}`], this.signal).catch(() => {});
      // If the transaction was to begin inside `fn` and did not, nothing is half done.
      if (untouched && !this.#lease) this.#doomed = undefined;
      throw error;
    }
  }

  get #mayHaveWritten(): boolean {
    return this.#lease !== undefined && !this.#readOnly;
  }

  /** Errors: `outcome_unknown` if the transaction may be committed. After any other error it is not. */
  async #commit(): Promise<void> {
    const { signal } = this.#deps;
    this.#open = false;
    await this.#turn.run(async () => {
      const lease = this.#lease;
      if (!lease && !this.#doomed) return;
      signal.throwIfAborted();
      if (this.#doomed || !lease) throw this.#doomed;
      let command: string;
      try {
        command = (await this.#send(lease, plain("COMMIT"), signal)).command;
      } catch (error) {
        // A read-only transaction has nothing to commit, so its results are valid even if COMMIT fails.
        if (this.#readOnly) return;
        // An error that the server reports, or a COMMIT that was never sent, proves that nothing is committed.
        const kind = errorClass(error);
        if (kind !== "lost" && !isClientTimeout(error) && !signal.aborted) throw this.#translate(error);
        throw new CodedError("outcome_unknown", "the connection was lost during COMMIT", { host: this.#host?.name }, { cause: error });
      }
      if (command === "ROLLBACK")
        throw new CodedError("failed_precondition", "the transaction was rolled back because one of its statements failed");
    }, neverAborted);
  }

  /** Rolls back. Never fails and never waits for an abandoned statement: the connection is closed instead. */
  async #rollback(): Promise<void> {
    this.#open = false;
    await this.#turn.run(async () => {
      if (this.#doomed) this.#lease?.discard();
      else await this.#lease?.query(rollback, neverAborted).catch(() => this.#abandon());
    }, neverAborted);
  }

  async #run<R>(query: SqlQuery, signal: AbortSignal): Promise<QueryResult<R>> {
    const analysis = this.#deps.analyse(query.text);
    if (analysis.controlsTransaction) {
      throw new CodedError("invalid_argument", "BEGIN, COMMIT, ROLLBACK and SET TRANSACTION belong to transaction()", {
        reasons: analysis.reasons,
      });
    }
    refuseUseless(analysis);
    if (this.#doomed) throw this.#doomed;
    const begun = this.#lease;
    if (!begun) return await this.#first<R>(analysis, query, signal);
    return await this.#statement<R>(begun, analysis, query, signal);
  }

  async #first<R>(analysis: Analysis, query: SqlQuery, signal: AbortSignal): Promise<QueryResult<R>> {
    let failure: { error: unknown } | undefined;
    const begin = async (host: TransactionHost, plan: TransactionPlan) => {
      if (plan.readOnly) refuseWrites(analysis);
      const lease = await host.acquire(signal);
      try {
        this.#doomed = undefined;
        for (const savepoint of this.#savepoints) savepoint.set = false;
        await this.#begin(lease, host, plan, signal);
        const result = await this.#statement<R>(lease, analysis, query, signal);
        this.#keep(lease, host);
        return result;
      } catch (error) {
        const kind = errorClass(error);
        // The primary refused a write because the transaction is read-only. It is still the primary.
        const refused = errnoOf(error) === "25006" && this.#readsOnly && host.role === "primary";
        // On a primary another transaction caused the conflict. On a replica recovery did, and another replica may be free of it.
        const conflicted = kind === "conflict" && host.role === "primary";
        // The primary may have it already.
        const missing = isMissingObject(error) && host.role === "replica";
        if (missing || (!refused && !conflicted && kind !== "statement" && kind !== "slow")) {
          lease.discard();
          lease[Symbol.dispose]();
          throw error;
        }
        // The statement itself is at fault. The transaction has begun and failed, as it would after any later statement.
        this.#keep(lease, host);
        failure = { error: this.#translate(error) };
        return undefined;
      }
    };
    const result = await this.#deps.start(analysis, query.text, begin, signal).catch((error: unknown) => {
      // The caller may continue as if nothing had failed. Later statements must not run without this one.
      if (!this.#lease && !CodedError.is(error, "write_inside_read_only_transaction")) this.#doomed = neverBegun();
      throw error;
    });
    if (failure) throw failure.error;
    return result as QueryResult<R>;
  }

  /** Whether writes are forbidden now. */
  get #readsOnly(): boolean {
    return this.#readOnly || this.#readOnlyDepth > 0;
  }

  async #begin(lease: Lease, host: TransactionHost, plan: TransactionPlan, signal: AbortSignal): Promise<void> {
    this.#readOnly = plan.readOnly;
    try {
      await this.#send(lease, plain(beginText(plan)), signal);
    } catch (error) {
      // Nothing has run yet, whatever happened to the BEGIN.
      throw errorClass(error) === "lost" && !signal.aborted ? new NotConnectedError(host.name, "connect_failed", error) : error;
    }
  }

  #abandon(): void {
    this.#abandoned = true;
    this.#lease?.discard();
  }

  #keep(lease: Lease, host: TransactionHost): void {
    this.#lease = lease;
    this.#host = host;
  }

  async #statement<R>(lease: Lease, analysis: Analysis, query: SqlQuery, signal: AbortSignal): Promise<QueryResult<R>> {
    if (this.#readsOnly) refuseWrites(analysis);
    for (const savepoint of this.#savepoints) {
      if (savepoint.set) continue;
      // The end of the savepoint restores the previous mode.
      const mode = savepoint.readOnly && !this.#readOnly ? "; SET TRANSACTION READ ONLY" : "";
      await this.#send(lease, plain(`SAVEPOINT ${savepoint.name}${mode}`), signal);
      savepoint.set = true;
    }
    markUsed(lease, analysis);
    try {
      const result = await this.#send<R>(lease, query, signal);
      this.#noteStray(lease);
      if (this.#strayed) throw this.#doomed;
      return result;
    } catch (error) {
      this.#noteStray(lease);
      throw this.#lease ? this.#translate(error) : error;
    }
  }

  /** A text that was not parsed may have contained a COMMIT. Later statements would then run outside of a transaction. */
  #noteStray(lease: Lease): void {
    if (lease.transactionStatus !== "I") return;
    this.#strayed = true;
    this.#doomed ??= new CodedError("failed_precondition", "a statement has ended its own transaction");
  }

  async #send<R>(lease: Lease, query: SqlQuery, signal: AbortSignal): Promise<QueryResult<R>> {
    try {
      return await lease.query<R>(query, signal);
    } catch (error) {
      if (signal.aborted || isClientTimeout(error)) {
        this.#doomed = givenUp();
        this.#abandoned = true;
      }
      throw error;
    }
  }

  /** Converts the error of a later statement, which cannot move to another server. */
  #translate(error: unknown): unknown {
    const kind = errorClass(error);
    if (isStandbyLimit(error) && this.#host?.role === "replica") return needsPrimary(error);
    if (kind === "misroute" && this.#readsOnly) return writeRefused(["refused by the server"], error);
    if (kind !== "lost" && kind !== "connect_failed" && !isClientTimeout(error)) return error;
    return new CodedError(
      "database_unavailable",
      "the connection was lost during a transaction, which is rolled back",
      { host: this.#host?.name },
      { cause: error },
    );
  }
}

export const rollback: SqlQuery = { text: "ROLLBACK", values: undefined };

function plain(text: string): SqlQuery {
  return { text, values: undefined };
}

/** The error for a write where writes are forbidden. */
export function writeRefused(reasons: readonly string[], cause?: unknown): CodedError {
  return new CodedError("write_inside_read_only_transaction", "a write inside a read-only block", { reasons }, { cause });
}

/** The error for a statement that a replica cannot run, in a transaction that has already read there. */
export function needsPrimary(cause: unknown): CodedError {
  const message = "the statement needs the primary, but its transaction has already read from a replica; run it inside usePrimary()";
  return new CodedError("failed_precondition", message, {}, { cause });
}

function neverBegun(): CodedError {
  return new CodedError("failed_precondition", "the transaction has not begun because its first statement failed");
}

function givenUp(): CodedError {
  return new CodedError("failed_precondition", "the transaction is rolled back because one of its statements was abandoned");
}

function refuseWrites(analysis: Analysis): void {
  if (analysis.kind === "write" || analysis.changesMode) throw writeRefused(analysis.reasons);
}

function beginText({ readOnly, isolationLevel }: TransactionPlan): string {
  const isolation = isolationLevel === undefined ? "" : ` ISOLATION LEVEL ${isolationLevel.toUpperCase()}`;
  return `BEGIN${isolation}${readOnly ? " READ ONLY" : ""}`;
}
