import { CodedError, Mutex, neverAborted } from "../base/index.ts";
import { type Analysis, refuseUseless } from "./analyse.ts";
import { errorClass, isClientTimeout } from "./hosts/error-class.ts";
import type { Host, Lease } from "./hosts/host.ts";
import type { QueryResult, SqlQuery } from "./hosts/query.ts";
import { markUsed } from "./mark-used.ts";
import type { OpenTransaction } from "./session.ts";
import { rollback, Transaction } from "./transaction.ts";

export interface PinnedConnectionDeps {
  readonly host: Host;
  readonly lease: Lease;
  readonly analyse: (text: string) => Analysis;
  /** Called before each statement that may write, and again after it. */
  readonly onWrite: (outcome: { readonly acknowledged: boolean }) => Promise<void> | undefined;
  readonly signal: AbortSignal;
}

/** A connection to the primary that is reserved for one piece of work. Settings, cursors, temporary tables and locks stay on it. */
export class PinnedConnection implements OpenTransaction {
  readonly #deps: PinnedConnectionDeps;
  readonly #turn = new Mutex();
  #transaction: Transaction | undefined;
  #open = true;
  /** The connection still runs an abandoned statement or is in a transaction that nobody will end. */
  #abandoned = false;

  constructor(deps: PinnedConnectionDeps) {
    this.#deps = deps;
  }

  get open(): boolean {
    return this.#open;
  }

  get signal(): AbortSignal {
    return (this.#transaction ?? this.#deps).signal;
  }

  /** Runs a statement on the connection, after all earlier ones and inside its transaction if one is open. */
  async query<R>(query: SqlQuery, signal: AbortSignal): Promise<QueryResult<R>> {
    if (!this.#open) throw new CodedError("failed_precondition", "the connection was already returned");
    const transaction = this.#transaction;
    if (transaction) return await transaction.query<R>(query, signal);
    const turn = () => this.#transaction?.query<R>(query, signal) ?? this.#statement<R>(query, signal);
    return await this.#turn.run(turn, signal);
  }

  /** Runs `fn` as a transaction on the connection, or under a savepoint of the one that is open. */
  async nested<T>(fn: () => Promise<T>, options: Parameters<OpenTransaction["nested"]>[1], signal: AbortSignal): Promise<T> {
    const open = this.#transaction && { transaction: this.#transaction, begun: false };
    // Earlier statements do not belong to the transaction and must not be rolled back with it, so they finish first.
    const { transaction, begun } = open ?? (await this.#turn.run(async () => this.#begin(options), signal));
    if (!begun) return await transaction.nested(fn, options, signal);
    try {
      return await transaction.perform(fn, this.#deps.onWrite);
    } finally {
      if (transaction.abandoned) this.#abandon();
      this.#transaction = undefined;
    }
  }

  /** Returns the open transaction or a new one. */
  #begin(options: Parameters<OpenTransaction["nested"]>[1]): { readonly transaction: Transaction; readonly begun: boolean } {
    if (this.#transaction) return { transaction: this.#transaction, begun: false };
    this.#refuseAbandoned();
    const { analyse, host, lease, signal } = this.#deps;
    const borrowed = { name: host.name, role: host.role, acquire: async () => lent(lease) };
    this.#transaction = new Transaction({
      analyse,
      signal,
      start: async (_first, _text, begin) => {
        try {
          return await begin(borrowed, { readOnly: options.readOnly, isolationLevel: options.isolationLevel });
        } catch (error) {
          // For the caller the transaction has not begun, but the connection stays in use.
          await lease.query(rollback, neverAborted).catch(() => this.#abandon());
          throw error;
        }
      },
    });
    return { transaction: this.#transaction, begun: true };
  }

  /** Returns the connection to the pool, which closes it if something was left on it. */
  release(): void {
    this.#open = false;
    this.#deps.lease[Symbol.dispose]();
  }

  #abandon(): void {
    this.#abandoned = true;
    this.#deps.lease.discard();
  }

  #refuseAbandoned(): void {
    if (this.#abandoned) throw new CodedError("failed_precondition", "the connection is closed because a statement on it was abandoned");
  }

  async #statement<R>(query: SqlQuery, signal: AbortSignal): Promise<QueryResult<R>> {
    const { analyse, lease, onWrite, host } = this.#deps;
    this.#refuseAbandoned();
    const analysis = analyse(query.text);
    if (analysis.controlsTransaction) {
      throw new CodedError("invalid_argument", "transaction control belongs to transaction()", { reasons: analysis.reasons });
    }
    refuseUseless(analysis);
    markUsed(lease, analysis);
    const writes = !["read", "session", "empty"].includes(analysis.kind);
    if (writes) await onWrite({ acknowledged: false });
    try {
      const result = await lease.query<R>(query, signal);
      if (writes) await onWrite({ acknowledged: true });
      return result;
    } catch (error) {
      // The cancel request may arrive late and would then stop the next statement.
      if (signal.aborted || isClientTimeout(error)) this.#abandon();
      if (writes) await onWrite({ acknowledged: false });
      const kind = errorClass(error);
      const lost = kind === "lost" || isClientTimeout(error);
      if (!lost && kind !== "connect_failed") throw error;
      const code = lost && writes ? "outcome_unknown" : "database_unavailable";
      throw new CodedError(code, "the connection to the database server was lost", { host: host.name }, { cause: error });
    }
  }
}

/** The same connection for a user who must not return it to the pool. */
function lent(lease: Lease): Lease {
  return {
    query: (query, signal) => lease.query(query, signal),
    get transactionStatus() {
      return lease.transactionStatus;
    },
    driver: lease.driver,
    discard: lease.discard,
    reset: lease.reset,
    park: lease.park,
    [Symbol.dispose]: () => {},
  };
}
