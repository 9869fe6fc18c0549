import { EventEmitter } from "node:events";
import pg from "pg";
import { CodedError, Mutex, neverAborted } from "../../base/index.ts";
import type { Analysis } from "../analyse.ts";
import type { QueryObject, QueryResult, Values } from "../hosts/query.ts";
import { queryFrom } from "../query-arguments.ts";
import { tracedToCaller } from "../traced-to-caller.ts";
import { answer, type Callback, splitCallback } from "./callback.ts";
import type { ClientBackend } from "./client-backend.ts";
import { ClientSession } from "./client-session.ts";
import { isSubmittable, type Submittable, textOf } from "./submittable.ts";

// Stands for a text that cannot be found. It may do anything.
const unknownText = "?";

// A cursor that is still open this long after its client was released has been forgotten.
const forgottenMs = 1000;

/**
 * A client as the driver's pool lends it. It has no connection at first: each statement runs where it belongs. From
 * `BEGIN` until the end of the transaction it keeps one, and from a statement that may leave state on its connection until it
 * is released.
 */
export class PoolClient extends EventEmitter {
  readonly #backend: ClientBackend;
  readonly #onRelease: (client: PoolClient, error: unknown) => void;
  readonly #turn = new Mutex();
  readonly #session: ClientSession;
  #types: pg.TypeOverrides | undefined;
  #streaming = false;
  #released = false;
  #ended = false;
  /** Why the transaction has not begun that the client's next statements are meant for. */
  #notBegun: unknown;

  constructor(
    backend: ClientBackend,
    onRelease: (client: PoolClient, error: unknown) => void = () => {},
    { types }: { readonly types?: pg.CustomTypesConfig | undefined } = {},
  ) {
    super();
    if (types) this.#types = new pg.TypeOverrides(types);
    this.#backend = backend;
    this.#onRelease = onRelease;
    this.#session = new ClientSession(backend, (event, ...args) => {
      // Without a listener an error event would end the process. The next statement fails in any case.
      if (event !== "error" || this.listenerCount(event) > 0) this.emit(event, ...args);
    });
  }

  /** What `pg_cancel_backend` takes to cancel this client's statement. */
  get processID(): number {
    return this.#session.processId;
  }

  /** Runs a statement after all earlier ones. Takes what the driver's client takes, including cursors and streams. */
  query(given: string | QueryObject | Submittable, ...rest: unknown[]): unknown {
    const { args, callback } = splitCallback(rest);
    if (!isSubmittable(given)) return answer(this.#run(given, args[0] as Values), callback);
    void this.submit(given, callback);
    return given;
  }

  /** Runs a cursor or stream. Resolves when it has ended. Its owner learns of errors from the cursor itself. */
  async submit(query: Submittable & { callback?: Callback }, callback?: Callback): Promise<void> {
    if (callback) query.callback ??= callback;
    const text = textOf(query) ?? unknownText;
    const analysis = this.#backend.analyse(text);
    try {
      this.#refuseReleased();
      await this.#inTurn(analysis, async () => {
        this.#streaming = true;
        try {
          await this.#session.submit(query, analysis, text);
        } finally {
          this.#streaming = false;
        }
      });
    } catch (error) {
      query.handleError(error, undefined);
    }
  }

  /** Returns the client after its last statement. With an error, or `true`, its connection is closed. */
  release(error?: unknown): void {
    // Like with the driver, a client that was ended is released nevertheless.
    if (this.#ended) return;
    if (this.#released) throw new Error("Release called on client which has already been released to the pool.");
    this.#released = true;
    const cut = () => {
      if (this.#streaming) this.#session.held?.cut();
    };
    const timer = this.#streaming ? this.#backend.clock.timer(forgottenMs, cut) : undefined;
    const returned = this.#turn.run(() => this.#session.end(Boolean(error)), neverAborted);
    void returned.finally(() => timer?.[Symbol.dispose]());
    this.#onRelease(this, error);
  }

  /** For libraries that manage connections themselves. A connection to a server is made when a statement needs it. */
  connect(callback?: (error: unknown) => void): Promise<this> | undefined {
    return answer(Promise.resolve(this), callback);
  }

  /** The same as `release`, for libraries that manage connections themselves. */
  end(callback?: (error: unknown) => void): Promise<void> | undefined {
    if (!this.#released) this.release();
    this.#ended = true;
    process.nextTick(() => this.emit("end"));
    return answer(Promise.resolve(), callback);
  }

  /** "I" outside of transactions, "T" inside, "E" in a failed one. */
  getTransactionStatus(): string | null {
    if (this.#notBegun) return "E";
    const { held } = this.#session;
    return held ? held.driver.getTransactionStatus() : "I";
  }

  /** Sets a parser for the results of this client only. */
  setTypeParser(...args: Parameters<pg.TypeOverrides["setTypeParser"]>): void {
    this.#types ??= new pg.TypeOverrides();
    this.#types.setTypeParser(...args);
  }

  getTypeParser(type: number, format?: "text" | "binary"): unknown {
    return this.#types ? this.#types.getTypeParser(type, format) : pg.types.getTypeParser(type, format as "text");
  }

  escapeIdentifier(text: string): string {
    return pg.escapeIdentifier(text);
  }

  escapeLiteral(text: string): string {
    return pg.escapeLiteral(text);
  }

  async #run(given: string | QueryObject, values: Values): Promise<QueryResult<unknown>> {
    this.#refuseReleased();
    const plain = queryFrom(given, values);
    const query = this.#types && !plain.form?.types ? { ...plain, form: { ...plain.form, types: this.#types } } : plain;
    const analysis = this.#backend.analyse(query.text);
    const run = async (neverBegan: boolean) => {
      if (neverBegan) return emptyResult("ROLLBACK");
      if (!this.#session.held && analysis.resets) return emptyResult(analysis.resets);
      return await (this.#backend.processIds.intercept(given, values) ?? this.#session.query(query, analysis));
    };
    try {
      return await this.#inTurn(analysis, run);
    } catch (error) {
      throw tracedToCaller(error);
    }
  }

  /**
   * Runs `work` after all earlier statements. The caller may have sent those of a transaction without waiting for
   * BEGIN. If that fails, none of them may run alone. `neverBegan`: the text ends a transaction that has not begun.
   */
  async #inTurn<T>({ opens, ends, controlsTransaction, changesMode }: Analysis, work: (neverBegan: boolean) => Promise<T>): Promise<T> {
    return await this.#turn.run(async () => {
      const wasInTransaction = this.#session.held?.inTransaction === true;
      const cause = this.#notBegun;
      if (cause && !opens && !ends) {
        throw new CodedError("failed_precondition", "the statement belongs to a transaction that has not begun", {}, { cause });
      }
      this.#notBegun = undefined;
      try {
        return await work(cause !== undefined && ends);
      } catch (error) {
        // Where writes are refused, none of the statements can do harm.
        // A transaction also ends if it cannot restart on another server.
        const isOutside = (opens || (wasInTransaction && (!controlsTransaction || changesMode))) && !this.#session.held;
        if (isOutside && !CodedError.is(error, "write_inside_read_only_transaction")) this.#notBegun = error;
        throw error;
      }
    }, this.#backend.signal);
  }

  #refuseReleased(): void {
    if (this.#released) throw new CodedError("failed_precondition", "the client was already released");
  }
}

/** Runs a cursor or stream with a client of its own. */
export function submitAlone<Q extends Submittable>(client: PoolClient, query: Q, callback?: Callback): Q {
  void client.submit(query, callback).then(() => client.release());
  return query;
}

/** The result of a statement that no server has to see. */
function emptyResult(command: string): QueryResult<never> {
  return { command, rowCount: null, rows: [], fields: [] };
}
