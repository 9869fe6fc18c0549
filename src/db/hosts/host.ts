import { once } from "node:events";
import type pg from "pg";
import { abortable, type Clock, CodedError, offAbort, onAbort, startDeadline } from "../../base/index.ts";
import type { Logger, Tracer } from "../../observability/index.ts";
import type { Position } from "../position/position.ts";
import { requestCancel } from "./cancel-request.ts";
import { ConnectionPool, type PooledConnection, type Waiter } from "./connection-pool.ts";
import type { ServerAddress } from "./connection-url.ts";
import { internalsOf } from "./driver-internals.ts";
import { connectErrorClass, errorClass, isClientTimeout, NotConnectedError, poisonsConnection, poolTimeoutMessage } from "./error-class.ts";
import type { HostOptions } from "./host-options.ts";
import { LatencyWindow } from "./latency-window.ts";
import { OverdueStatements } from "./overdue-statements.ts";
import { PreparedTexts } from "./prepared-texts.ts";
import type { ConnectionUse, QueryResult, SqlQuery } from "./query.ts";
import { type AnnouncedRole, clientConfig, RoleClient } from "./role-client.ts";
import { type FactsRow, factsOf, factsSql, reachedPosition, type ServerFacts, withKnownTimeline } from "./server-facts.ts";
import { type SessionDefaults, startupSettings } from "./session-defaults.ts";
import { Statement, type StatementDeps } from "./statement.ts";
import { namesCommitSetting, type WalEnd, type WalEndRow, walEndOf, walEndSql } from "./wal-end.ts";

export { defaultHostOptions, type HostOptions } from "./host-options.ts";

// By this time a connect to a dead server has failed and taken it out of use. A live server is avoided only briefly.
const avoidedAfterLossMs = 250;
// Time for the response to a cancelled statement.
const cancelGraceMs = 1000;

/** Called with each new connection to any server, before its first statement. Returns false if it has certainly not changed it. */
export type NewConnections = Set<(client: pg.Client) => unknown>;

export interface HostDeps {
  readonly clock: Clock;
  readonly logger: Logger;
  /** Called when a connection shows that the server may have another role. */
  readonly onRoleDoubt?: (host: Host) => void;
  /** Called when a connection is lost or cannot be opened. */
  readonly onConnectionFailure?: () => void;
  /** The defaults of the server's sessions, as of its last check. */
  readonly sessionDefaults?: () => SessionDefaults | undefined;
  /** Whether the server responded to its last check. Default: it did. */
  readonly isHealthy?: () => boolean;
  readonly newConnections?: NewConnections;
  readonly tracer?: Tracer | undefined;
}

/** A lent connection. Dispose it exactly once. */
export interface Lease extends Disposable {
  query<R>(query: SqlQuery, signal: AbortSignal): Promise<QueryResult<R>>;
  /** I: idle, T: in a transaction, E: in a failed transaction, null: unknown. */
  readonly transactionStatus: "I" | "T" | "E" | null;
  /** The driver's client, for cursors, COPY and notifications. */
  readonly driver: RoleClient;
  /** The connection is closed instead of reused when it is returned. */
  discard(): void;
  /** The connection is reset before it is reused. */
  reset(): void;
  /** The connection no longer counts against the pool's size. */
  park(): void;
}

/** One PostgreSQL server in one role, with its connections. A server whose role changes gets a new host. */
export class Host {
  readonly role: "primary" | "replica";
  /** The server's name, for logs, metrics and errors. */
  readonly name: string;
  /** Durations of its latest statements. */
  readonly latency = new LatencyWindow();
  /** The server's latest successful check, which shows what it lets us query. */
  facts: ServerFacts | undefined;
  /** This replica shows so many of the writes that `OwnWrites` counts. */
  shownWrites = 0;
  readonly #pool: ConnectionPool;
  readonly #options: HostOptions;
  readonly #deps: HostDeps;
  readonly #running = new Set<Statement>();
  readonly #statements: StatementDeps;
  readonly #cancels = new Set<Promise<void>>();
  #doubted = false;
  #mayCommitAsynchronously = false;
  /** Consecutive failed connects. */
  #failedConnects = 0;
  /** Connections that were opened until this time are not reused. */
  #releasedAtMs = Number.NEGATIVE_INFINITY;
  /** When a connection was last lost; undefined if that is long ago. */
  #lostAtMs: number | undefined;
  readonly #toCancel: OverdueStatements;
  readonly #toFail: OverdueStatements;

  constructor(role: "primary" | "replica", address: Pick<ServerAddress, "url" | "name">, options: HostOptions, deps: HostDeps) {
    this.role = role;
    this.name = address.name;
    this.#options = options;
    this.#deps = deps;
    const limitMs = options.statementTimeoutMs;
    const cancel = (client: pg.ClientBase) => this.#cancel(client);
    this.#toCancel = new OverdueStatements(this.#running, limitMs, (statement) => statement.cancel(cancel), deps.clock);
    this.#toFail = new OverdueStatements(this.#running, limitMs + cancelGraceMs, (statement) => statement.timeOut(), deps.clock);
    const { poolSize: size, connectTimeoutMs: waitMs, idleTimeoutMs, maxLifetimeMs } = options;
    this.#pool = new ConnectionPool(
      { size, waitMs, queueTimeoutMs: options.queueTimeoutMs ?? waitMs, idleTimeoutMs, maxLifetimeMs, failsFast: role === "replica" },
      {
        clock: deps.clock,
        create: () => this.#newClient(address),
        verify: (connection) => this.#verify(connection),
        reset: (connection) => resetSession(connection, waitMs, deps.clock),
        isHealthy: deps.isHealthy ?? (() => true),
        onIdleError: (error) => deps.logger.debug("idle database connection lost", { host: this.name, error }),
        onGrowthFailure: (error) => this.#onGrowthFailure(error),
      },
    );
    this.#statements = {
      clock: deps.clock,
      tracer: deps.tracer,
      host: this.name,
      role,
      pool: this.#pool,
      latency: this.latency,
      prepared: new PreparedTexts(options, () =>
        deps.logger.warn("a pooler shares server connections between clients; statements are no longer prepared", { host: this.name }),
      ),
      running: this.#running,
      single: role === "replica",
      onSend: ({ client }, query) => {
        if (role === "primary") this.#mayCommitAsynchronously ||= namesCommitSetting(query);
        if (limitMs === 0) return;
        if (!client.hasOurTimeout) this.#toCancel.watch();
        this.#toFail.watch();
      },
      refusal: (error) => this.#refusal(error),
      onFailure: (connection, error, startedMs, signal) => this.#onFailure(connection, error, startedMs, signal),
      giveBack: (connection) => this.#giveBack(connection),
    };
  }

  /** Number of callers that hold a connection or wait for one. */
  get outstanding(): number {
    return this.#pool.users;
  }

  /** Whether reads should prefer other replicas, because this one has too many callers, grants no connection or has just lost one. */
  get avoided(): boolean {
    if (this.role !== "replica") return false;
    return this.outstanding >= this.#options.maxOutstandingPerReplica || this.#pool.shutOut || this.#justLost();
  }

  /** Number of open connections, of idle ones among them, and of callers that wait for one. */
  get connections(): { readonly open: number; readonly idle: number; readonly waiting: number } {
    return { open: this.#pool.total, idle: this.#pool.idle, waiting: this.#pool.waiting };
  }

  /** Lends a connection. If its state is in doubt when it is returned, it is closed. Errors: `NotConnectedError`. */
  acquire(signal: AbortSignal): Promise<Lease> {
    return new Promise((resolve, reject) => {
      this.#checkRoom(signal);
      const idle = this.#pool.take();
      if (idle) return resolve(this.#lease(idle));
      const giveUp = () => {
        if (this.#pool.withdraw(waiter)) reject(signal.reason);
      };
      const waiter: Waiter = {
        granted: (connection) => {
          offAbort(signal, giveUp);
          resolve(this.#lease(connection));
        },
        refused: (error) => {
          offAbort(signal, giveUp);
          reject(this.#refusal(error));
        },
      };
      onAbort(signal, giveUp);
      this.#pool.wait(waiter);
    });
  }

  /** Takes a connection if the latest connects failed. Resolves with the error if that fails too. */
  async retryConnect(signal: AbortSignal): Promise<unknown> {
    // After one failure on the primary, the caller's own retry connects again.
    if (this.#failedConnects < (this.role === "primary" ? 2 : 1)) return undefined;
    try {
      using _lease = await this.acquire(signal);
      this.#failedConnects = 0;
      return undefined;
    } catch (error) {
      return errorClass(error) === "overload" ? undefined : error;
    }
  }

  /** Runs one statement on any connection. */
  query<R>(query: SqlQuery, use: ConnectionUse, signal: AbortSignal): Promise<QueryResult<R>> {
    return new Promise((resolve, reject) => {
      this.#checkRoom(signal);
      new Statement({ query, signal, resolve, reject }, this.#statements).runOnAny(use);
    });
  }

  /** What readers of this server see, as a position in the primary's log, which `primary` identifies. Undefined if unknown. */
  async reached(primary: Position | undefined, signal: AbortSignal): Promise<Position | undefined> {
    const row = await this.#walRow<FactsRow>(factsSql("full", { origins: this.facts?.originLsn !== undefined, legacy: false }), signal);
    return row && reachedPosition(withKnownTimeline(factsOf(row, this.#deps.clock.monotonic()), this.facts), primary);
  }

  /** The end of the primary's log, which covers everything committed so far. Undefined if the server is not a primary. */
  async written(signal: AbortSignal): Promise<WalEnd | undefined> {
    const row = await this.#walRow<WalEndRow>(walEndSql, signal);
    return row && walEndOf(row, this.#mayCommitAsynchronously);
  }

  /** Waits for running statements, then closes all connections. */
  async close(): Promise<void> {
    await this.#pool.end();
    this.#toCancel[Symbol.dispose]();
    this.#toFail[Symbol.dispose]();
    await Promise.all(this.#cancels);
  }

  /**
   * Closes idle connections at once and the others when they are returned, or forcibly after `timeoutMs`. Resolves with
   * "forced" if connections were in use then.
   */
  async drain(timeoutMs: number, signal: AbortSignal): Promise<"gentle" | "forced"> {
    let forced = false;
    const force = () => {
      forced = this.#pool.cut() > 0;
    };
    using _timer = this.#deps.clock.timer(timeoutMs, force);
    signal.addEventListener("abort", force, { once: true });
    if (signal.aborted) force();
    try {
      await this.close();
    } finally {
      signal.removeEventListener("abort", force);
    }
    return forced ? "forced" : "gentle";
  }

  /** Closes idle connections at once and the others when they are returned. The host stays in use. */
  releaseConnections(): void {
    this.#releasedAtMs = this.#deps.clock.monotonic();
    for (let left = this.#pool.idle; left > 0; left--) this.#giveBack(this.#pool.take() as PooledConnection);
  }

  /** Ends every lent connection. Statements that run on them fail with a lost connection. */
  cut(): void {
    this.#pool.cut();
  }

  async #walRow<R>(text: string, signal: AbortSignal): Promise<R | undefined> {
    if (this.facts?.walRefused) return undefined;
    return (await this.query<R>({ text, values: undefined }, { discard: false, prepare: false }, signal)).rows[0];
  }

  #newClient(address: Pick<ServerAddress, "url">): RoleClient {
    const { statementTimeoutMs, readOnlyReplicas } = this.#options;
    const defaults = this.#deps.sessionDefaults?.();
    const settings = startupSettings({ statementTimeoutMs, readOnly: this.role === "replica" && readOnlyReplicas }, defaults);
    return new RoleClient(clientConfig(address, this.#options), { ...settings, defaults });
  }

  /** Checks the role of a new connection's server, which may have changed since the last check. */
  async #verify(connection: PooledConnection): Promise<void> {
    const { client } = connection;
    client.onAnnounced = (announced) => this.#noteAnnounced(announced);
    const { inRecovery, readOnly } = await client.role(this.role, this.#options.connectTimeoutMs);
    if (this.role === "primary" && (inRecovery || readOnly)) {
      this.#doubt();
      throw new CodedError("database_unavailable", "the database server does not accept writes", { host: this.name, inRecovery, readOnly });
    }
    if (this.role === "replica") this.#noteAnnounced({ inRecovery, readOnly });
    await this.#runHook(client);
    connection.customized = this.#options.onConnect !== undefined;
    for (const tell of this.#deps.newConnections ?? []) if (tell(client) !== false) connection.customized = true;
    this.#failedConnects = 0;
  }

  async #runHook(client: RoleClient): Promise<void> {
    const { connectTimeoutMs, onConnect } = this.#options;
    if (!onConnect) return;
    using deadline = startDeadline(this.#deps.clock, connectTimeoutMs);
    await abortable(Promise.resolve(onConnect(client)), deadline.signal);
  }

  #noteAnnounced({ inRecovery, readOnly }: AnnouncedRole): void {
    if (this.role === "primary" ? inRecovery === true || readOnly === true : inRecovery === false) this.#doubt();
  }

  /** Reports a doubt about the server's role. For a replica only once: if the doubt proves wrong, the host stays in use. */
  #doubt(): void {
    if (this.role === "replica" && this.#doubted) return;
    this.#doubted = true;
    this.#deps.onRoleDoubt?.(this);
  }

  /**
   * One lost connection does not take a server out of use. But if the server has died, all reads until the next check
   * would fail there first.
   */
  #justLost(): boolean {
    if (this.#lostAtMs === undefined) return false;
    if (this.#deps.clock.monotonic() - this.#lostAtMs < avoidedAfterLossMs) return true;
    this.#lostAtMs = undefined;
    return false;
  }

  /** Throws if the caller has aborted or too many callers are waiting. */
  #checkRoom(signal: AbortSignal): void {
    signal.throwIfAborted();
    const { poolSize, maxQueuedPerServer } = this.#options;
    if (this.#pool.users >= poolSize + maxQueuedPerServer) throw new NotConnectedError(this.name, "overload", undefined);
  }

  /** The server stays in use. If it has died, its checks and its open connections show that. */
  #onGrowthFailure(error: unknown): void {
    this.#deps.logger.debug("no further database connection; callers queue", { host: this.name, error });
    if (connectErrorClass(error) === "connect_failed") this.#deps.onConnectionFailure?.();
  }

  #refusal(error: unknown): NotConnectedError {
    // A hanging server and a busy pool cause the same message.
    const exhausted = error instanceof Error && error.message === poolTimeoutMessage && this.#pool.exhausted;
    const reason = exhausted ? "overload" : connectErrorClass(error);
    if (reason !== "overload") this.#failedConnects++;
    if (reason === "connect_failed") this.#deps.onConnectionFailure?.();
    return new NotConnectedError(this.name, reason, error);
  }

  #lease(connection: PooledConnection): Lease {
    const { client } = connection;
    return {
      query: <R>(query: SqlQuery, signal: AbortSignal) =>
        new Promise<QueryResult<R>>((resolve, reject) => {
          signal.throwIfAborted();
          new Statement({ query, signal, resolve, reject }, this.#statements).runOn(connection);
        }),
      get transactionStatus() {
        return client.getTransactionStatus() as "I" | "T" | "E" | null;
      },
      driver: client,
      discard: () => {
        connection.unwanted = true;
      },
      reset: () => {
        connection.dirty = true;
      },
      park: () => this.#pool.park(connection),
      [Symbol.dispose]: () => this.#giveBack(connection),
    };
  }

  #giveBack(connection: PooledConnection): void {
    // The next user must not inherit an unfinished transaction.
    if (connection.client.getTransactionStatus() !== "I") connection.broken = true;
    if (connection.openedAtMs <= this.#releasedAtMs) connection.unwanted = true;
    this.#pool.give(connection);
  }

  /** Updates the state of the connection and the host after a failure. */
  async #onFailure(connection: PooledConnection, error: unknown, startedMs: number, signal: AbortSignal): Promise<void> {
    const { client } = connection;
    // After an abort the error is the caller's reason and says nothing about the server.
    const kind = signal.aborted ? "statement" : errorClass(error);
    if (kind === "lost") this.#lostAtMs = this.#deps.clock.monotonic();
    if (kind === "lost" || isClientTimeout(error)) this.#deps.onConnectionFailure?.();
    // Without the timeouts, a server that answers few statements in time would look fast.
    if (kind === "slow") {
      const nowMs = this.#deps.clock.monotonic();
      this.latency.add(nowMs - startedMs, nowMs, { timedOut: true });
    }
    if (signal.aborted || poisonsConnection(error)) connection.broken = true;
    // The server would continue a statement that nobody waits for.
    const cancelling = signal.aborted || isClientTimeout(error) ? this.#cancel(client) : undefined;
    // A pooler forgets a client's cancel key when that client disconnects.
    if (signal.aborted && !client.direct) await cancelling;
    // A primary that refuses writes was demoted. Its name may already lead to another server.
    if (this.role === "primary" && kind === "misroute") {
      connection.broken = true;
      this.#doubt();
    }
    if (!connection.broken && !(await this.#isReady(client, signal))) connection.broken = true;
  }

  /** Waits for the end of the server's answer. An error arrives before the message that tells the connection's state. */
  async #isReady(client: pg.ClientBase, signal: AbortSignal): Promise<boolean> {
    if (internalsOf(client).readyForQuery !== false) return true;
    using deadline = startDeadline(this.#deps.clock, this.#options.connectTimeoutMs, signal);
    return await once(client, "drain", { signal: deadline.signal }).then(
      () => true,
      () => false,
    );
  }

  #cancel(client: pg.ClientBase): Promise<void> {
    const { clock } = this.#deps;
    const cancel = requestCancel(client, this.#options.connectTimeoutMs, clock).finally(() => this.#cancels.delete(cancel));
    this.#cancels.add(cancel);
    return cancel;
  }
}

/** Returns a connection to the state that it had after its startup. Errors: the server's, `deadline_exceeded`. */
async function resetSession({ client, prepared }: PooledConnection, timeoutMs: number, clock: Clock): Promise<void> {
  using deadline = startDeadline(clock, timeoutMs);
  await abortable(client.query("DISCARD ALL"), deadline.signal);
  prepared.clear();
  internalsOf(client).connection.parsedStatements = {};
}
