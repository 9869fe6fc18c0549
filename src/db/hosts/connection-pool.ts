import { type Clock, CodedError } from "../../base/index.ts";
import { ConnectionCeiling } from "./connection-ceiling.ts";
import { errorClass, poolEndedMessage, poolTimeoutMessage } from "./error-class.ts";
import type { RoleClient } from "./role-client.ts";

/** Size and time limits of a pool. */
export interface ConnectionPoolOptions {
  readonly size: number;
  /** Longest wait for a connection. */
  readonly waitMs: number;
  /** The same while a healthy server keeps all connections busy. */
  readonly queueTimeoutMs: number;
  readonly idleTimeoutMs: number;
  readonly maxLifetimeMs: number;
  /** Callers can use another server, so they do not wait while this one grants the pool no connection at all. Default false. */
  readonly failsFast?: boolean;
}

export interface ConnectionPoolDeps {
  readonly clock: Clock;
  /** Creates a client that is not connected yet. May throw, for example if a certificate cannot be read. */
  readonly create: () => RoleClient;
  /** Checks a client that has just connected. Throws if it must not be used. */
  readonly verify: (connection: PooledConnection) => Promise<void>;
  /** Drops what statements may have left on a connection. Throws if it must not be used again. */
  readonly reset: (connection: PooledConnection) => Promise<void>;
  /** Whether the server responded to its last check. */
  readonly isHealthy: () => boolean;
  /** Called when an idle connection is lost. */
  readonly onIdleError: (error: Error) => void;
  /** Called when a connect has failed and the callers keep waiting. */
  readonly onGrowthFailure?: (error: unknown) => void;
}

/** A connection of the pool, with its state. */
export class PooledConnection {
  readonly client: RoleClient;
  readonly openedAtMs: number;
  /** Names of the statements prepared on this connection. */
  readonly prepared = new Set<string>();
  /** The connection is unusable and is closed when it is returned. */
  broken = false;
  /** The connection works but is closed when it is returned. */
  unwanted = false;
  /** The connection is reset when it is returned. */
  dirty = false;
  /** A hook may have changed its settings, which a reset would undo. */
  customized = false;
  /** It does not count against the pool's size. */
  parked = false;
  state: "opening" | "idle" | "lent" | "closed" = "opening";
  idleSinceMs = 0;

  constructor(client: RoleClient, openedAtMs: number) {
    this.client = client;
    this.openedAtMs = openedAtMs;
  }
}

/** A caller that waits for a connection. One of the two callbacks is called, once. */
export interface Waiter {
  /** The waiter now holds the connection and must return it once. */
  readonly granted: (connection: PooledConnection) => void;
  /** Receives the error of the failed connect, or a timeout. */
  readonly refused: (error: unknown) => void;
}

/**
 * The connections to one server. The most recently used connection is lent first. Lending an idle connection creates no
 * timer, listener or promise, which keeps it cheap.
 */
export class ConnectionPool {
  readonly #options: ConnectionPoolOptions;
  readonly #deps: ConnectionPoolDeps;
  /** All connections except those being closed. */
  readonly #connections = new Set<PooledConnection>();
  /** Idle connections, the most recently used at the end. */
  readonly #idle: PooledConnection[] = [];
  /** Waiters and when they came. The first one has waited longest. */
  readonly #waiters = new Map<Waiter, number>();
  readonly #closing = new Set<Promise<void>>();
  readonly #ceiling: ConnectionCeiling;
  #opening = 0;
  #lent = 0;
  #parked = 0;
  /** When a waiter last got a connection. */
  #servedAtMs = Number.NEGATIVE_INFINITY;
  /** When a working connection was last returned. */
  #returnedAtMs = Number.NEGATIVE_INFINITY;
  #waitTimer: Disposable | undefined;
  #idleTimer: Disposable | undefined;
  #ended: Promise<void> | undefined;
  #onEmpty: (() => void) | undefined;

  constructor(options: ConnectionPoolOptions, deps: ConnectionPoolDeps) {
    this.#options = options;
    this.#deps = deps;
    this.#ceiling = new ConnectionCeiling(deps.clock, () => this.#openMore());
  }

  /** Number of connections that are open or being opened. */
  get total(): number {
    return this.#connections.size;
  }

  get idle(): number {
    return this.#idle.length;
  }

  /** Number of callers that wait for a connection. */
  get waiting(): number {
    return this.#waiters.size;
  }

  /** Number of callers that use a connection or wait for one. */
  get users(): number {
    return this.#lent - this.#parked + this.#waiters.size;
  }

  /** Whether the pool is full because its connections are in use, not because a connect hangs. */
  get exhausted(): boolean {
    if (this.#ceiling.failure && this.#idle.length === 0 && this.#isServing) return true;
    if (this.#counted < this.#options.size || this.#idle.length > 0 || this.#opening === this.#counted) return false;
    // A connection that is being opened replaces one that was just closed, unless the connect takes long.
    const sinceMs = this.#deps.clock.monotonic() - this.#options.waitMs / 2;
    return this.#opening === 0 || [...this.#connections].every(({ state, openedAtMs }) => state !== "opening" || openedAtMs > sinceMs);
  }

  /** Whether the server is at its connection limit, and the pool has no connection to wait for. */
  get shutOut(): boolean {
    return this.#ceiling.isBackingOff && this.#opening === 0 && !this.#isServing;
  }

  /** Lends an idle connection, if there is one. Return it once with `give`. */
  take(): PooledConnection | undefined {
    const connection = this.#idle.pop();
    if (connection) this.#lend(connection);
    return connection;
  }

  /** Waits for the next connection that becomes free or is opened. */
  wait(waiter: Waiter): void {
    if (this.#ended) {
      waiter.refused(endedError());
      return;
    }
    this.#waiters.set(waiter, this.#deps.clock.monotonic());
    this.#openMore();
    this.#refuseIfShutOut();
    this.#watchWaiters();
  }

  /** Stops waiting. Returns false if one of the waiter's callbacks was already called. */
  withdraw(waiter: Waiter): boolean {
    return this.#waiters.delete(waiter);
  }

  /** Returns a connection. It goes to the next waiter or becomes idle. A broken, unwanted or old connection is closed. */
  give(connection: PooledConnection): void {
    if (connection.parked) this.#unpark(connection);
    const nowMs = this.#deps.clock.monotonic();
    const usable = !connection.broken && !connection.unwanted && !this.#isOld(connection, nowMs);
    if (usable && connection.dirty) return void this.#reset(connection);
    if (connection.state === "lent") {
      this.#lent--;
      if (!connection.broken) this.#returnedAtMs = nowMs;
    }
    const waiter = usable ? this.#nextWaiter() : undefined;
    if (waiter) {
      this.#servedAtMs = nowMs;
      this.#lend(connection);
      waiter.granted(connection);
    } else if (!usable || this.#ended) {
      this.#close(connection);
    } else {
      connection.state = "idle";
      connection.idleSinceMs = nowMs;
      this.#idle.push(connection);
      this.#idleTimer ??= this.#deps.clock.timer(this.#options.idleTimeoutMs, () => this.#closeUnused());
    }
  }

  /** Stops counting a lent connection against the pool's size, because its holder may keep it for any time. */
  park(connection: PooledConnection): void {
    if (connection.parked || connection.state !== "lent") return;
    connection.parked = true;
    this.#parked++;
    this.#openMore();
  }

  /**
   * Ends all lent connections; each is closed when it is returned. After `end` this also refuses all waiters. Returns
   * the number of ended connections.
   */
  cut(): number {
    let count = 0;
    if (this.#ended) for (let waiter = this.#nextWaiter(); waiter; waiter = this.#nextWaiter()) waiter.refused(endedError());
    for (const connection of this.#connections) {
      if (connection.state !== "lent") continue;
      count++;
      connection.broken = true;
      // `end` destroys a connection that runs a statement.
      connection.client.end().catch(() => {});
    }
    return count;
  }

  /** Closes idle connections at once and the others when they are returned. Present waiters are served, new ones refused. */
  end(): Promise<void> {
    this.#ended ??= this.#end();
    return this.#ended;
  }

  async #end(): Promise<void> {
    for (const connection of this.#idle.splice(0)) this.#close(connection);
    this.#idleTimer?.[Symbol.dispose]();
    // Present waiters get their last connect now.
    this.#ceiling.remove();
    this.#openMore();
    if (this.#connections.size > 0) {
      await new Promise<void>((resolve) => {
        this.#onEmpty = resolve;
      });
    }
    this.#waitTimer?.[Symbol.dispose]();
    this.#ceiling.remove();
    await Promise.all(this.#closing);
  }

  get #counted(): number {
    return this.#connections.size - this.#parked;
  }

  /** Whether a connection works and will be returned. */
  get #hasWorking(): boolean {
    for (const { state, broken, parked } of this.#connections) if (state !== "opening" && !broken && !parked) return true;
    return false;
  }

  /** The same, or one did just now: the server may still count a closed connection when its replacement connects. */
  get #isServing(): boolean {
    return this.#returnedAtMs > this.#deps.clock.monotonic() - this.#options.waitMs || this.#hasWorking;
  }

  #unpark(connection: PooledConnection): void {
    connection.parked = false;
    this.#parked--;
    if (this.#counted > this.#options.size) connection.unwanted = true;
  }

  async #reset(connection: PooledConnection): Promise<void> {
    connection.dirty = false;
    connection.unwanted = connection.customized;
    if (!connection.unwanted) {
      await this.#deps.reset(connection).catch(() => {
        connection.broken = true;
      });
    }
    this.give(connection);
  }

  #lend(connection: PooledConnection): void {
    connection.state = "lent";
    this.#lent++;
  }

  #nextWaiter(): Waiter | undefined {
    if (this.#waiters.size === 0) return undefined;
    for (const waiter of this.#waiters.keys()) {
      this.#waiters.delete(waiter);
      return waiter;
    }
    return undefined;
  }

  /** Opens a connection for each waiter, as far as the pool's size and the server allow. */
  #openMore(): void {
    while (this.#opening < this.#waiters.size && this.#counted < this.#options.size && this.#ceiling.allows(this.total)) void this.#open();
  }

  async #open(): Promise<void> {
    let connection: PooledConnection | undefined;
    this.#opening++;
    try {
      connection = this.#add(this.#deps.create());
      await connection.client.connect();
      await this.#deps.verify(connection);
      this.#opening--;
      this.#ceiling.noteSuccess(this.total, this.#options.size + this.#parked);
      this.give(connection);
      this.#openMore();
    } catch (error) {
      this.#opening--;
      if (this.#mayWaitAfter(error)) {
        this.#ceiling.noteFailure(this.total - (connection ? 1 : 0), error);
        this.#deps.onGrowthFailure?.(error);
        this.#refuseIfShutOut();
      } else {
        this.#ceiling.remove();
        this.#nextWaiter()?.refused(error);
      }
      if (connection) this.#close(connection);
    }
  }

  /** Whether the callers keep waiting after a failed connect: for a connection that works, or for a free slot of the server. */
  #mayWaitAfter(error: unknown): boolean {
    if (errorClass(error) === "overload") return !this.#ended || this.#hasWorking;
    // The server has another role now, so its callers belong elsewhere.
    if (CodedError.is(error, "database_unavailable")) return false;
    return this.#hasWorking && this.#deps.isHealthy();
  }

  #refuseIfShutOut(): void {
    if (!this.#options.failsFast || !this.shutOut || !this.#limitError) return;
    for (let waiter = this.#nextWaiter(); waiter; waiter = this.#nextWaiter()) waiter.refused(this.#limitError);
  }

  /** The server's error, while it is at its connection limit. */
  get #limitError(): unknown {
    const error = this.#ceiling.failure?.error;
    return errorClass(error) === "overload" ? error : undefined;
  }

  #add(client: RoleClient): PooledConnection {
    const connection = new PooledConnection(client, this.#deps.clock.monotonic());
    this.#connections.add(connection);
    client.on("error", (error: Error) => this.#onError(connection, error));
    return connection;
  }

  /** Handles an error outside of a statement: the connection is lost. */
  #onError(connection: PooledConnection, error: Error): void {
    connection.broken = true;
    if (connection.state !== "idle") return;
    this.#deps.onIdleError(error);
    this.#idle.splice(this.#idle.indexOf(connection), 1);
    this.#close(connection);
  }

  #close(connection: PooledConnection): void {
    connection.state = "closed";
    this.#connections.delete(connection);
    const closing = connection.client.end().then(
      () => void this.#closing.delete(closing),
      () => void this.#closing.delete(closing),
    );
    this.#closing.add(closing);
    // Waiters need a replacement, even after `end`. Open it before the check for an empty pool.
    this.#openMore();
    if (this.#connections.size === 0) this.#onEmpty?.();
  }

  #isOld({ openedAtMs }: PooledConnection, nowMs: number): boolean {
    return nowMs - openedAtMs >= this.#options.maxLifetimeMs;
  }

  #closeUnused(): void {
    this.#idleTimer = undefined;
    if (this.#idle.length > 0) this.#ceiling.remove();
    const nowMs = this.#deps.clock.monotonic();
    const { idleTimeoutMs } = this.#options;
    const isUnused = (one: PooledConnection) => nowMs - one.idleSinceMs >= idleTimeoutMs || this.#isOld(one, nowMs);
    for (const one of this.#idle.filter(isUnused)) {
      this.#idle.splice(this.#idle.indexOf(one), 1);
      this.#close(one);
    }
    // The idle connections are sorted by their last use, so the first one expires first.
    const first = this.#idle[0];
    if (!first || this.#ended) return;
    const waitMs = Math.max(1, first.idleSinceMs + idleTimeoutMs - nowMs);
    this.#idleTimer = this.#deps.clock.timer(waitMs, () => this.#closeUnused());
  }

  /** The limit for waiters is short while a connect hangs or the server does not respond. */
  get #waitMs(): number {
    const { waitMs, queueTimeoutMs } = this.#options;
    const hangsSinceMs = this.#deps.clock.monotonic() - waitMs;
    const isBusy = this.exhausted || this.#servedAtMs > hangsSinceMs;
    return isBusy && this.#deps.isHealthy() ? queueTimeoutMs : waitMs;
  }

  #timeoutError(): unknown {
    const { failure } = this.#ceiling;
    return this.#limitError ?? new Error(poolTimeoutMessage, failure && { cause: failure.error });
  }

  #watchWaiters(): void {
    if (this.#waitTimer) return;
    const [firstSinceMs] = this.#waiters.values();
    if (firstSinceMs === undefined) return;
    const { clock } = this.#deps;
    const leftMs = Math.max(0, firstSinceMs + this.#waitMs - clock.monotonic());
    this.#waitTimer = clock.timer(Math.ceil(Math.min(leftMs, this.#options.waitMs)), () => {
      this.#waitTimer = undefined;
      const expiredMs = clock.monotonic() - this.#waitMs;
      for (const sinceMs of this.#waiters.values()) {
        if (sinceMs > expiredMs) break;
        this.#nextWaiter()?.refused(this.#timeoutError());
      }
      this.#watchWaiters();
    });
  }
}

function endedError(): Error {
  return new Error(poolEndedMessage);
}
