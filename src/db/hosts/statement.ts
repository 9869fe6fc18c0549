import pg from "pg";
import { type Clock, CodedError, offAbort, onAbort } from "../../base/index.ts";
import type { Span, Tracer } from "../../observability/index.ts";
import type { ConnectionPool, PooledConnection, Waiter } from "./connection-pool.ts";
import { internalsOf } from "./driver-internals.ts";
import { readTimeoutMessage } from "./error-class.ts";
import type { LatencyWindow } from "./latency-window.ts";
import type { PreparedTexts } from "./prepared-texts.ts";
import type { ConnectionUse, RunningOn, SqlQuery } from "./query.ts";

/** Shared by all statements for one server. */
export interface StatementDeps {
  readonly clock: Clock;
  readonly tracer: Tracer | undefined;
  /** The server's name in traces. */
  readonly host: string;
  readonly role: RunningOn["role"];
  readonly pool: ConnectionPool;
  readonly latency: LatencyWindow;
  /** Statements that were sent and not yet answered, the oldest first. */
  readonly running: Set<Statement>;
  readonly prepared: PreparedTexts;
  /** Uses the extended protocol, which accepts only a single statement. */
  readonly single: boolean;
  /** Called before a statement is sent. */
  readonly onSend: (connection: PooledConnection, query: SqlQuery) => void;
  /** Converts an error of the pool into the caller's error. */
  readonly refusal: (error: unknown) => unknown;
  /** Handles a failed statement. The caller receives the error afterwards. */
  readonly onFailure: (connection: PooledConnection, error: unknown, startedMs: number, signal: AbortSignal) => Promise<void>;
  readonly giveBack: (connection: PooledConnection) => void;
}

/** A statement and its caller. */
export interface StatementCall {
  readonly query: SqlQuery;
  readonly signal: AbortSignal;
  /** One of the two is called, once. */
  readonly resolve: (result: pg.QueryResult) => void;
  readonly reject: (error: unknown) => void;
}

/** Whether the driver has noted that the server prepared the statement. */
function isParsed(client: pg.ClientBase, name: string): boolean {
  return internalsOf(client).connection.parsedStatements[name] !== undefined;
}

/** The driver's query object for a statement whose caller asks more of the driver. */
function driverQuery({ text, values, form }: SqlQuery, name: string | undefined, single: boolean): pg.QueryConfig {
  const query = { ...form, text, values, ...(name === undefined ? {} : { name }), ...(single ? { queryMode: "extended" } : {}) };
  return query as unknown as pg.QueryConfig;
}

/** The server attributes our cancel request to the user. */
function asTimeout(error: unknown): unknown {
  if (error instanceof pg.DatabaseError && error.code === "57014") error.message = "canceling statement due to statement timeout";
  return error;
}

/** One statement on its way to a server. Every call creates one, so it avoids further objects and promises. */
export class Statement implements Waiter {
  readonly #deps: StatementDeps;
  readonly #call: StatementCall;
  readonly #giveUp = () => this.#abandon();
  #connection: PooledConnection | undefined;
  #options: ConnectionUse | undefined;
  #startedMs = 0;
  /** The cancel request for its timeout, once that is sent. */
  #cancelling: Promise<void> | undefined;
  readonly #span: Span | undefined;

  constructor(call: StatementCall, deps: StatementDeps) {
    this.#call = call;
    this.#deps = deps;
    this.#span = deps.tracer?.begin("database", { "server.address": deps.host });
    // Only the first word: values may stand in the text.
    this.#span?.rename(`database ${/[a-z]+/i.exec(call.query.text)?.[0].toUpperCase() ?? ""}`);
  }

  get startedMs(): number {
    return this.#startedMs;
  }

  /** Runs the statement on the next free connection and returns the connection to the pool. */
  runOnAny(options: ConnectionUse): void {
    const { pool } = this.#deps;
    this.#options = options;
    const idle = pool.take();
    onAbort(this.#call.signal, this.#giveUp);
    if (idle) this.granted(idle);
    else pool.wait(this);
  }

  /** Runs the statement on a connection that the caller keeps. */
  runOn(connection: PooledConnection): void {
    onAbort(this.#call.signal, this.#giveUp);
    this.granted(connection);
  }

  granted(connection: PooledConnection): void {
    const { clock, onSend, running } = this.#deps;
    if (this.#options?.discard) connection.unwanted = true;
    if (this.#options?.reset) connection.dirty = true;
    this.#connection = connection;
    this.#startedMs = clock.monotonic();
    running.add(this);
    try {
      if (this.#call.query.text.includes("\0")) throw new CodedError("invalid_argument", "an SQL text must not contain a NUL character");
      this.#call.query.observer?.started(this.#runningOn(connection));
      onSend(connection, this.#call.query);
      this.#send(connection, this.#options?.prepare === true);
    } catch (error) {
      this.#fail(error);
    }
  }

  #runningOn(connection: PooledConnection): RunningOn {
    const discard = () => {
      connection.unwanted = true;
    };
    return { driver: connection.client, direct: connection.client.direct, role: this.#deps.role, discard };
  }

  #send(connection: PooledConnection, prepare: boolean): void {
    const { prepared } = this.#deps;
    const { text, values, form, several } = this.#call.query;
    const single = this.#deps.single && !several;
    const { client } = connection;
    const name = prepare && !form?.name && (single || values?.length) ? prepared.nameFor(text, connection) : undefined;
    // `error` may be anything, since type parsers and values can throw.
    const answered = (error: Error | null | undefined, result: pg.QueryResult | undefined) => {
      if (name !== undefined && isParsed(client, name)) connection.prepared.add(name);
      if (this.#cancelling) {
        // The cancel request must not hit the next statement of a caller that keeps the connection.
        void this.#cancelling.then(() => (!error && result ? this.#done(result) : this.#fail(asTimeout(error))));
      } else if (!error && result) {
        this.#done(result);
      } else if (error && name !== undefined && this.#deps.running.has(this) && prepared.isRefused(name, error)) {
        connection.unwanted = true;
        // The driver sends this text after the server has finished its answer to the first one.
        this.#send(connection, false);
      } else {
        // If the driver cannot serialize a value, it closes the prepared statement on the server and forgets it.
        if (name !== undefined && !(error instanceof pg.DatabaseError)) connection.unwanted = true;
        this.#fail(error);
      }
    };
    if (form) client.query(driverQuery(this.#call.query, name, single), answered);
    else if (name !== undefined) client.query({ name, text, values: values as unknown[] }, answered);
    else if (single && !values?.length) client.query({ text, queryMode: "extended" } as pg.QueryConfig, answered);
    else client.query(text, values as unknown[], answered);
  }

  refused(error: unknown): void {
    offAbort(this.#call.signal, this.#giveUp);
    this.#span?.end(error);
    this.#call.reject(this.#deps.refusal(error));
  }

  /** Enforces the statement timeout where the server does not. */
  cancel(request: (client: pg.ClientBase) => Promise<void>): void {
    const connection = this.#connection;
    if (!connection || connection.client.hasOurTimeout || this.#cancelling) return;
    connection.unwanted = true;
    this.#cancelling = request(connection.client);
  }

  /** Fails the statement, because the server should have cancelled it by now. */
  timeOut(): void {
    this.#fail(new Error(readTimeoutMessage));
  }

  #done(result: pg.QueryResult): void {
    if (!this.#finish()) return;
    const { clock, latency } = this.#deps;
    const nowMs = clock.monotonic();
    latency.add(nowMs - this.#startedMs, nowMs);
    this.#end();
    this.#span?.end();
    this.#call.resolve(result);
  }

  #fail(error: unknown): void {
    if (!this.#finish()) return;
    const end = () => {
      this.#end();
      this.#span?.end(error);
      this.#call.reject(error);
    };
    this.#deps.onFailure(this.#connection as PooledConnection, error, this.#startedMs, this.#call.signal).then(end, end);
  }

  /** Handles the caller's abort. */
  #abandon(): void {
    const { signal, reject } = this.#call;
    if (this.#connection) this.#fail(signal.reason);
    else if (this.#deps.pool.withdraw(this)) {
      this.#span?.end(signal.reason);
      reject(signal.reason);
    }
  }

  /** Returns false if the statement had already ended. Later answers are ignored. */
  #finish(): boolean {
    if (!this.#deps.running.delete(this)) return false;
    this.#call.query.observer?.ended();
    offAbort(this.#call.signal, this.#giveUp);
    return true;
  }

  #end(): void {
    if (this.#options) this.#deps.giveBack(this.#connection as PooledConnection);
  }
}
