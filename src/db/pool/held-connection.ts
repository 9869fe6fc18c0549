import { AsyncResource } from "node:async_hooks";
import type pg from "pg";
import { type Clock, CodedError } from "../../base/index.ts";
import type { Analysis } from "../analyse.ts";
import { errorClass, isClientTimeout } from "../hosts/error-class.ts";
import type { Lease } from "../hosts/host.ts";
import type { QueryResult, RunningOn, SqlQuery } from "../hosts/query.ts";
import { markUsed } from "../mark-used.ts";
import type { TransactionHost } from "../transaction.ts";
import { statementSignal } from "../transaction-handle.ts";
import { type Answer, type Submittable, submitOn, textOf } from "./submittable.ts";

/** Called when something may have been written. `acknowledged`: it certainly was. */
type OnWrite = (outcome: { readonly acknowledged: boolean }) => Promise<void> | undefined;

export interface HeldConnectionDeps {
  readonly host: Pick<TransactionHost, "name" | "role">;
  readonly lease: Lease;
  /** Returns the connection. */
  readonly release: () => void;
  readonly onWrite: OnWrite;
  /** Called with the text of a cursor or stream that a replica has refused. */
  readonly onMisroute: (text: string | undefined, error: unknown) => void;
  readonly clock: Clock;
  readonly signal: AbortSignal;
}

/** How a text ended. */
interface Outcome {
  /** No transaction was open before. */
  readonly alone: boolean;
  readonly succeeded: boolean;
  /** Default: what the driver says. */
  readonly transactionStatus?: Lease["transactionStatus"];
}

const harmless: ReadonlySet<string> = new Set(["read", "session", "transaction", "empty"]);

/**
 * A server's connection that a client keeps over several statements: those of a transaction, or those that need what an
 * earlier one has left. Statements run as they are, and the server judges them.
 */
export class HeldConnection implements RunningOn {
  readonly #deps: HeldConnectionDeps;
  /** The open transaction may write. */
  #writing = false;
  #mayHaveState = false;
  /** Why nothing more may run on the connection. It may still run an abandoned statement. */
  #lost: CodedError | undefined;

  constructor(deps: HeldConnectionDeps) {
    this.#deps = deps;
  }

  /** The driver's client, for its events. */
  get driver(): pg.Client {
    return this.#deps.lease.driver;
  }

  get direct(): boolean {
    return this.#deps.lease.driver.direct;
  }

  /** Whether the connection is in no transaction and nothing may be left on it. */
  get done(): boolean {
    return !this.#mayHaveState && !this.inTransaction;
  }

  get host(): HeldConnectionDeps["host"] {
    return this.#deps.host;
  }

  get role(): RunningOn["role"] {
    return this.#deps.host.role;
  }

  get lost(): boolean {
    return this.#lost !== undefined;
  }

  get inTransaction(): boolean {
    return this.#deps.lease.transactionStatus !== "I";
  }

  /** Whether a statement has failed in the open transaction. */
  get aborted(): boolean {
    return this.#deps.lease.transactionStatus === "E";
  }

  /** The open transaction has become read-only before it ran anything, so its commit is no write. */
  noteReadOnly(): void {
    this.#writing = false;
  }

  discard(): void {
    this.#deps.lease.discard();
  }

  park(): void {
    this.#deps.lease.park();
  }

  /** Runs one text. Errors: the server's own, `database_unavailable`, `outcome_unknown`. */
  async query<R>(query: SqlQuery, analysis: Analysis): Promise<QueryResult<R>> {
    if (this.#lost) throw this.#lost;
    const { clock, lease } = this.#deps;
    using limit = statementSignal(query, undefined, this.#deps.signal, clock);
    const { signal } = limit;
    const alone = lease.transactionStatus === "I";
    const writes = alone && !harmless.has(analysis.kind);
    this.#noteState(analysis);
    try {
      const result = await lease.query<R>({ ...query, several: true }, signal);
      await this.#noteAnswer(analysis, { alone, succeeded: result.command !== "ROLLBACK" });
      return result;
    } catch (error) {
      const lost = signal.aborted || errorClass(error) === "lost" || isClientTimeout(error);
      if (!lost) {
        await this.#noteAnswer(analysis, { alone, succeeded: false });
        if (errorClass(error) !== "connect_failed") throw error;
      }
      // The server rolls a transaction back when its connection is lost, unless it had begun to commit.
      const unknown = lost && (writes || (this.#writing && analysis.controlsTransaction));
      if (unknown) await this.#deps.onWrite({ acknowledged: false });
      this.#writing = false;
      const code = unknown ? "outcome_unknown" : "database_unavailable";
      const fields = { host: this.#deps.host.name };
      this.#lost = new CodedError("database_unavailable", "the connection to the database server was lost earlier", fields);
      throw new CodedError(code, "the connection to the database server was lost", fields, { cause: error });
    }
  }

  /** Runs a cursor or stream to its end. Rejects if it was not sent. */
  async submit(query: Submittable, analysis: Analysis): Promise<void> {
    if (this.#lost) throw this.#lost;
    const { host, lease, onMisroute, onWrite, signal } = this.#deps;
    const alone = lease.transactionStatus === "I";
    this.#noteState(analysis);
    let answered = false;
    let noted: Promise<void> | undefined;
    const onError = (error: Error) => {
      const refused = alone && host.role === "replica" && errorClass(error) === "misroute";
      if (refused) onMisroute(textOf(query), error);
    };
    const onEnd = ({ transactionStatus, error }: Answer) => {
      answered = true;
      noted = this.#noteAnswer(analysis, { alone, succeeded: !error, transactionStatus }) ?? noted;
    };
    // The answer arrives in the context in which the connection was opened. The write belongs to this one.
    await submitOn(lease, query, signal, { onError, onEnd: AsyncResource.bind(onEnd) });
    if (!answered && alone && !harmless.has(analysis.kind)) await onWrite({ acknowledged: false });
    await noted;
  }

  /** Returns the connection. It is closed if it is in a transaction or `broken` says so, and reset or closed if it may have state. */
  release(broken = false): void {
    if (broken) this.#deps.lease.discard();
    this.#deps.release();
  }

  /** Ends the connection, whatever runs on it. Release it nevertheless. */
  cut(): void {
    this.#deps.lease.discard();
    this.driver.end().catch(() => {});
  }

  #noteState(analysis: Analysis): void {
    markUsed(this.#deps.lease, analysis);
    this.#mayHaveState ||= analysis.pinnedBy !== undefined;
  }

  /** Reports a write that is complete now: the text's own, or that of the transaction which it has ended. */
  #noteAnswer(
    { kind, begins, changesMode, controlsTransaction, modes }: Analysis,
    { alone, succeeded, transactionStatus: status = this.#deps.lease.transactionStatus }: Outcome,
  ): Promise<void> | undefined {
    const { host, onWrite } = this.#deps;
    const wrote = this.#writing;
    if (status === "I") {
      this.#writing = false;
      const writes = alone && !harmless.has(kind);
      return writes || (wrote && succeeded) ? onWrite({ acknowledged: succeeded }) : undefined;
    }
    // SET TRANSACTION may make a read-only transaction writable.
    if ((alone || begins || changesMode) && !begins?.readOnly) this.#writing = host.role === "primary";
    const chained = controlsTransaction && !modes && status === "T";
    return wrote && chained ? onWrite({ acknowledged: succeeded }) : undefined;
  }
}
