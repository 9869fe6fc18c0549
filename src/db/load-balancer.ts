import { type Clock, CodedError, type Random, sharedAbortController } from "../base/index.ts";
import { Classifier } from "./classify.ts";
import { type DbMetrics, defineDbMetrics } from "./db-metrics.ts";
import type { DiscoveryLoop } from "./discovery/discovery-loop.ts";
import { Executor } from "./executor.ts";
import { isSerializationFailure } from "./hosts/error-class.ts";
import type { Host, NewConnections } from "./hosts/host.ts";
import type { HostList } from "./hosts/host-list.ts";
import type { HostMonitor } from "./hosts/host-monitor.ts";
import { type HostStatus, hostStatuses } from "./hosts/host-status.ts";
import type { QueryObject, QueryResult, StatementObserver } from "./hosts/query.ts";
import { captured, checkJob, type JobCheck, type JobOptions, type JobPositions, jobBinding } from "./jobs/job-positions.ts";
import type {
  LoadBalancerDeps,
  LoadBalancerOptions,
  QueryOptions,
  SessionOptions,
  TransactionHandle,
  TransactionOptions,
} from "./options.ts";
import { type OptionsAndWork, optionsAndWork } from "./options-and-work.ts";
import { PrimaryGate } from "./overload/primary-gate.ts";
import { RetryBudget } from "./overload/retry-budget.ts";
import { PinnedConnection } from "./pinned-connection.ts";
import { ClientBackend, type ClientBackendOptions } from "./pool/client-backend.ts";
import { Pins } from "./pool/pins.ts";
import { PoolClient, submitAlone } from "./pool/pool-client.ts";
import { isSubmittable, type Submittable } from "./pool/submittable.ts";
import type { Position } from "./position/position.ts";
import { queryFrom } from "./query-arguments.ts";
import { type ReadOnlyKnown, Router } from "./router.ts";
import { closedError, RunningCalls } from "./running-calls.ts";
import { enforced, type Frame, Frames, openTransaction, outermostFrame, Session } from "./session.ts";
import { MemoryStickingStore } from "./sticking/memory-sticking-store.ts";
import type { PositionTokens } from "./sticking/position-tokens.ts";
import { Sticking } from "./sticking/sticking.ts";
import { type StickKey, stickingKeys } from "./sticking/sticking-key.ts";
import { TokenStickingStore } from "./sticking/token-sticking-store.ts";
import type { Switches } from "./switches.ts";
import { tracedToCaller } from "./traced-to-caller.ts";
import { Transaction } from "./transaction.ts";
import { below, statementSignal, transactionHandle } from "./transaction-handle.ts";

const targets = { primary: { target: "primary" }, replica: { target: "replica" }, transaction: { target: "transaction" } };
const maxTransactionTries = 3;
const transactionBackoffMs = 100;

interface LoadBalancerParts {
  readonly monitor: HostMonitor;
  readonly discovery: DiscoveryLoop | undefined;
  readonly switches: Switches;
  readonly newConnections: NewConnections;
  /** Undefined without `sticking.secret`. */
  readonly tokens: PositionTokens | undefined;
}

/** Sends reads to replicas and all other statements to the primary. A session sees its own writes. */
export class LoadBalancer implements AsyncDisposable {
  /** Distinguishes this database in sticking keys, tokens and jobs. */
  readonly name: string;
  /** Settings that can change at run time. */
  readonly switches: Switches;
  readonly #clock: Clock;
  readonly #random: Random;
  readonly #hosts: HostList;
  readonly #monitor: HostMonitor;
  readonly #discovery: DiscoveryLoop | undefined;
  readonly #classifier: Classifier;
  readonly #sticking: Sticking;
  readonly #tokens: PositionTokens | undefined;
  readonly #router: Router;
  readonly #metrics: DbMetrics;
  readonly #frames: Frames;
  readonly #newConnections: NewConnections;
  readonly #pins: Pins;
  readonly #destroyed = sharedAbortController();
  readonly #calls = new RunningCalls();
  #closing: Promise<void> | undefined;

  constructor(options: LoadBalancerOptions, deps: LoadBalancerDeps & LoadBalancerParts) {
    const { clock, monitor } = deps;
    const { hosts } = monitor;
    const { expirationMs, store } = options.sticking;
    this.name = options.name;
    this.switches = deps.switches;
    this.#frames = new Frames(options);
    this.#clock = clock;
    this.#random = deps.random;
    this.#hosts = hosts;
    this.#monitor = monitor;
    this.#discovery = deps.discovery;
    this.#newConnections = deps.newConnections;
    this.#pins = new Pins(options, deps);
    this.#metrics = defineDbMetrics(deps.metrics, hosts);
    this.#classifier = new Classifier(options);
    this.#sticking = new Sticking(options.name, options.sticking, {
      ...deps,
      hosts,
      discovers: deps.discovery !== undefined,
      store: store ?? new MemoryStickingStore({ expirationMs }, { clock }),
    });
    this.#tokens = deps.tokens;
    const executor = new Executor(options, {
      ...deps,
      hosts,
      metrics: this.#metrics,
      sticking: this.#sticking,
      gate: primaryGateOf(options, this.#metrics, deps),
      retries: new RetryBudget(options.overload, { clock }),
    });
    this.#router = new Router({ classifier: this.#classifier, executor, sticking: this.#sticking, switches: deps.switches });
  }

  /** Age of the list from discovery; undefined without discovery. */
  get discoveryAgeMs(): number | undefined {
    return this.#discovery?.ageMs;
  }

  /** Whether discovery fails and its list is older than `discovery.maxAgeMs`. */
  get discoveryStale(): boolean {
    return this.#discovery?.stale === true;
  }

  /** Whether discovery uses a source that controls failovers and must confirm the primary. */
  get discoveryBinds(): boolean {
    return this.#discovery?.authoritative === true;
  }

  /** Current state of the servers. */
  get status(): readonly HostStatus[] {
    return hostStatuses(this.#monitor.servers, this.#hosts.snapshot, this.#clock.monotonic());
  }

  /**
   * Runs one statement on a suitable server, or in the surrounding transaction. Takes a text or the driver's query
   * object. The server's own errors (syntax, constraints) are thrown unchanged. Errors: `database_unavailable`,
   * `outcome_unknown`. A cursor, a stream of rows or COPY is returned at once, like by the driver, and reports its own
   * rows and errors.
   */
  query<R = Record<string, unknown>>(
    query: string | QueryObject,
    values?: readonly unknown[],
    options?: QueryOptions,
  ): Promise<QueryResult<R>>;
  query<Q extends Submittable>(query: Q): Q;
  query(given: string | QueryObject | Submittable, values?: readonly unknown[], options?: QueryOptions): unknown {
    if (isSubmittable(given)) return submitAlone(new PoolClient(this.clientBackend()), given);
    return this.#query(this.#frames.current, given, values, options);
  }

  /** What the clients of {@link asPool} use. */
  clientBackend(options: ClientBackendOptions = {}): ClientBackend {
    if (options.readYourWrites) this.#sticking.expectPoolReads();
    return new ClientBackend(options, {
      frames: this.#frames,
      router: this.#router,
      classifier: this.#classifier,
      calls: this.#calls,
      hosts: this.#hosts,
      clock: this.#clock,
      signal: this.#destroyed.signal,
      newConnections: this.#newConnections,
      pins: this.#pins,
      query: (frame, query, values, observer) => this.#query(frame, query, values, undefined, observer),
    });
  }

  async #query<R>(
    frame: Frame,
    given: string | QueryObject,
    values?: readonly unknown[],
    options: QueryOptions = {},
    observer?: StatementObserver,
  ): Promise<QueryResult<R>> {
    const query = observer ? { ...queryFrom(given, values, options), observer } : queryFrom(given, values, options);
    const transaction = openTransaction(frame);
    if (frame.onWrite === "throw" && (transaction || this.#classifier.analyse(query.text).kind === "ambiguous")) {
      // Only the server knows whether such a statement writes.
      return await this.transaction({ ...options, readOnly: true }, (tx) => tx.query<R>(given, values));
    }
    const outer = (transaction ?? this.#destroyed).signal;
    const linked = options.signal || query.timeoutMs ? statementSignal(query, options.signal, outer, this.#clock) : undefined;
    const signal = linked?.signal ?? outer;
    const startedMs = this.#clock.monotonic();
    let target: keyof typeof targets = transaction ? "transaction" : "primary";
    const onHost = ({ role }: Host) => {
      target = role;
    };
    if (!transaction) this.#calls.begin();
    try {
      const result = transaction
        ? await transaction.query<R>(query, signal)
        : await this.#router.statement<R>(frame, query, options, onHost, signal);
      this.#metrics.seconds.observe((this.#clock.monotonic() - startedMs) / 1000, targets[target]);
      return result;
    } catch (error) {
      throw signal.aborted ? error : tracedToCaller(error);
    } finally {
      linked?.[Symbol.dispose]();
      if (!transaction) this.#calls.finish();
    }
  }

  /** Runs `fn` as a transaction, or under a savepoint of the surrounding transaction. The first statement takes the connection. */
  transaction<T>(fn: (tx: TransactionHandle) => Promise<T>): Promise<T>;
  transaction<T>(options: TransactionOptions, fn: (tx: TransactionHandle) => Promise<T>): Promise<T>;
  async transaction<T>(...args: OptionsAndWork<TransactionOptions, (tx: TransactionHandle) => Promise<T>>): Promise<T> {
    const [given, fn] = optionsAndWork(args);
    const frame = this.#frames.current;
    const outer = openTransaction(frame);
    using linked = below(given.signal, (outer ?? this.#destroyed).signal);
    const { signal } = linked;
    const options = { ...given, readOnly: given.readOnly === true || frame.onWrite === "throw" };
    if (outer)
      return await outer.nested(
        () => this.#within(enforced(options), () => fn(transactionHandle(outer, signal, this.#clock))),
        options,
        signal,
      );
    return await this.#calls.track(async () => {
      for (let tries = 1; ; tries++) {
        try {
          return await this.#transact(frame, options, fn, signal);
        } catch (error) {
          if (!options.retryTransaction || tries >= maxTransactionTries || !isSerializationFailure(error)) throw error;
        }
        // A random delay keeps two conflicting transactions from colliding again.
        await this.#clock.sleep(this.#random.float() * transactionBackoffMs * tries, signal);
      }
    });
  }

  /**
   * Runs `fn` with its own connection to the primary, or with the connection of the surrounding transaction. Use it for
   * settings, temporary tables, cursors and locks that outlive a statement. All statements of this load balancer inside
   * `fn` use the connection. Afterwards it is returned to the pool, and reset or closed if something may be left on it.
   */
  async connection<T>(fn: (connection: TransactionHandle) => Promise<T>): Promise<T> {
    const frame = this.#frames.current;
    const outer = openTransaction(frame);
    const { signal } = outer ?? this.#destroyed;
    if (outer) return await fn(transactionHandle(outer, signal, this.#clock));
    return await this.#calls.track(async () => {
      const { host, lease } = await this.#router.connection(signal);
      const onWrite = (outcome: { acknowledged: boolean }) => this.#router.wrote(frame, outcome);
      const pinned = new PinnedConnection({ host, lease, onWrite, signal, analyse: (text) => this.#classifier.analyse(text) });
      try {
        return await this.#frames.run({ ...frame, transaction: pinned }, () => fn(transactionHandle(pinned, signal, this.#clock)));
      } finally {
        pinned.release();
      }
    });
  }

  /**
   * Runs `fn` as one session, such as a request: after a write, its reads go to the primary. A nested session is
   * independent. When `fn` has ended, the position of the session's writes is stored for its keys.
   */
  session<T>(fn: () => Promise<T>): Promise<T>;
  session<T>(options: SessionOptions, fn: () => Promise<T>): Promise<T>;
  async session<T>(...args: OptionsAndWork<SessionOptions, () => Promise<T>>): Promise<T> {
    const [options, fn] = optionsAndWork(args);
    const job = options.job && jobBinding(options.job, this.name);
    const binding = { keys: stickingKeys(options.stick ?? []), token: this.openToken(options.token), required: job?.required ?? [] };
    const session = new Session(binding, job?.primary);
    session.explicit = true;
    try {
      return await this.#frames.run(outermostFrame(session), fn);
    } finally {
      session.ended = true;
      await this.#calls.complete(() => this.#sticking.publish(session));
    }
  }

  /** Sends reads in `fn` to the primary. */
  usePrimary<T>(fn: () => Promise<T>): Promise<T> {
    return this.#within({ reads: "primary", onWrite: "primary" }, fn);
  }

  /** Sends reads in `fn` to replicas, even after a write. Writes go to the primary and stick; `onWrite: "throw"` refuses them. */
  useReplicasForReadQueries<T>(fn: () => Promise<T>): Promise<T>;
  useReplicasForReadQueries<T>(options: { onWrite?: "primary" | "throw" }, fn: () => Promise<T>): Promise<T>;
  useReplicasForReadQueries<T>(...args: OptionsAndWork<{ onWrite?: "primary" | "throw" }, () => Promise<T>>): Promise<T> {
    const [options, fn] = optionsAndWork(args);
    return this.#within({ reads: "replicas", onWrite: options.onWrite ?? "primary" }, fn);
  }

  /** Tries ambiguous statements and transactions in `fn` on a replica first, as long as the session has not written. */
  fallbackToReplicasForAmbiguousQueries<T>(fn: () => Promise<T>): Promise<T> {
    return this.#within({ ambiguousToReplicas: true }, fn);
  }

  /** Writes in `fn` do not stick the session to the primary. */
  ignoreWrites<T>(fn: () => Promise<T>): Promise<T> {
    return this.#within({ ignoreWrites: true }, fn);
  }

  /** Makes later sessions of `keys` see everything that the primary has committed so far. Asks the primary once for all keys. */
  async stick(keys: readonly StickKey[]): Promise<void> {
    const names = stickingKeys(keys);
    await this.#calls.track(() => this.#sticking.stick(names));
  }

  /**
   * Stores the primary's current position in a token, for a caller whose writes ran elsewhere. `known: false`: the
   * writes may still be running, so the caller's reads go to the primary until the token expires. Never rejects.
   */
  async stickToken(token: TokenStickingStore, { known = true } = {}): Promise<void> {
    await this.#calls.track(() => this.#sticking.stickToken(token, known)).catch(() => {});
  }

  /**
   * Returns a signed token with the position that the session's caller must see. A later `session({ token })` in any
   * process follows it. Undefined if there is nothing to see. Errors: `failed_precondition` outside of a session or
   * without `sticking.secret`.
   */
  async positionToken(): Promise<string | undefined> {
    const { session } = this.#frames.current;
    const { token } = session.binding;
    if (!token) throw new CodedError("failed_precondition", "a position token needs a session and the option sticking.secret");
    await this.#calls.complete(() => this.#sticking.publish(session));
    return token.token;
  }

  /** Opens a caller's tokens, to share them between several sessions or load balancers. Undefined without `sticking.secret`. */
  openToken(given: SessionOptions["token"]): TokenStickingStore | undefined {
    if (given instanceof TokenStickingStore) return given;
    if (!this.#tokens) return undefined;
    const opened = new TokenStickingStore(given === undefined ? [] : typeof given === "string" ? [given] : given, { tokens: this.#tokens });
    for (const verdict of opened.verdicts) this.#metrics.tokens.add(1, { verdict });
    if (opened.surplus > 0) this.#metrics.tokens.add(opened.surplus, { verdict: "surplus" });
    return opened;
  }

  /** Captures the position that a job must see. Call it when the job is queued. Returns `{}` if there are no replicas. */
  async capture(): Promise<JobPositions> {
    const { snapshot } = this.#hosts;
    if (snapshot.replicas.length === 0) return {};
    const { session, reads } = this.#frames.current;
    const wrote = session.performedWrite || session.stuck || reads === "primary";
    return await this.#calls.complete(async () => {
      const seen = wrote ? undefined : await this.#sticking.seenBy(session);
      return { [this.name]: seen ? captured(seen, "replica") : captured(await this.#sticking.written(), "primary") };
    });
  }

  /** Decides where a job reads, after a short wait for replicas. `positions` is from `capture`; the result is for `session({ job })`. */
  async checkJob(positions: unknown, options: JobOptions = {}): Promise<JobCheck> {
    using linked = below(options.signal, this.#destroyed.signal);
    return await checkJob(positions, options, [this], { clock: this.#clock, signal: linked.signal });
  }

  /** Whether reads can see `position` without the primary. */
  async hasReached(position: Position): Promise<boolean> {
    if (this.#hosts.snapshot.replicas.length === 0) return true;
    return await this.#calls.complete(() => this.#sticking.isReachedSomewhere([position]));
  }

  /** Refuses new calls, waits for running ones and closes all connections. */
  close(): Promise<void> {
    this.#closing ??= this.#calls.end(async () => {
      await this.#discovery?.[Symbol.asyncDispose]();
      await this.#monitor[Symbol.asyncDispose]();
    });
    return this.#closing;
  }

  /** Like `close`, but aborts running calls. */
  async destroy(): Promise<void> {
    this.#destroyed.abort(closedError());
    await this.close();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  async #transact<T>(frame: Frame, options: ReadOnlyKnown, fn: (tx: TransactionHandle) => Promise<T>, signal: AbortSignal): Promise<T> {
    const transaction = new Transaction({
      signal,
      analyse: (text) => this.#classifier.analyse(text),
      start: (first, text, begin, signal) => this.#router.transaction(frame, options, first, text, begin, signal),
    });
    const work = () =>
      this.#frames.run({ ...frame, ...enforced(options), transaction }, () => fn(transactionHandle(transaction, signal, this.#clock)));
    return await transaction.perform(work, (outcome) => this.#router.wrote(frame, outcome));
  }

  #within<T>(change: Partial<Frame>, fn: () => Promise<T>): Promise<T> {
    return this.#frames.run({ ...this.#frames.current, ...change }, fn);
  }
}

/** Undefined if no server but the primary serves reads. */
function primaryGateOf(
  options: LoadBalancerOptions,
  { shed }: DbMetrics,
  deps: LoadBalancerDeps & { readonly monitor: HostMonitor; readonly discovery: object | undefined },
): PrimaryGate | undefined {
  const { servers, hosts } = deps.monitor;
  if (!deps.discovery && servers.filter(({ listed }) => listed.reads !== "never").length < 2) return undefined;
  const { poolSize, queueTimeoutMs, maxQueuedPerServer, overload } = options;
  const strained = () => (hosts.snapshot.primary?.host.outstanding ?? 0) > poolSize;
  return new PrimaryGate({ ...overload, poolSize, queueTimeoutMs, maxQueuedPerServer }, { ...deps, shed, strained });
}
