import { CodedError } from "../base/index.ts";
import { type Analysis, refuseUseless } from "./analyse.ts";
import type { Classifier } from "./classify.ts";
import type { Executor } from "./executor.ts";
import type { ReadPlan, WritePlan } from "./executor-plans.ts";
import { isStandbyLimit } from "./hosts/error-class.ts";
import type { Host, Lease } from "./hosts/host.ts";
import type { ReplicaState } from "./hosts/host-list.ts";
import type { ConnectionUse, QueryResult, SqlQuery } from "./hosts/query.ts";
import type { QueryOptions, TransactionOptions } from "./options.ts";
import { Permit } from "./overload/permit.ts";
import { type Frame, Frames, type Session } from "./session.ts";
import type { Sticking } from "./sticking/sticking.ts";
import type { SwitchValues } from "./switches.ts";
import { Transaction, type TransactionDeps, type TransactionHost, type TransactionPlan, writeRefused } from "./transaction.ts";

export interface RouterDeps {
  readonly classifier: Classifier;
  readonly executor: Executor;
  readonly sticking: Sticking;
  readonly switches: SwitchValues;
}

/** Options of a transaction that is known to be read-only or not. */
export type ReadOnlyKnown = TransactionOptions & { readonly readOnly: boolean };

const transactionPlan: WritePlan = { kind: "transaction", idempotent: false, refusedWhole: true, undoneWhenLost: true, reading: false };
const connectionPlan: WritePlan = { ...transactionPlan, kind: "connection", idempotent: true };
const preparing = { discard: false, prepare: true };
const keeping = { discard: false, prepare: false };
const resetting = { discard: false, reset: true, prepare: false };
const discarding = { discard: true, prepare: false };

/** Decides where a statement or transaction runs, and records its effects in the session. */
export class Router {
  readonly #deps: RouterDeps;

  constructor(deps: RouterDeps) {
    this.#deps = deps;
  }

  /** Runs one statement outside of a transaction. Calls `onHost` for each server that is tried. May throw synchronously. */
  statement<R>(
    frame: Frame,
    query: SqlQuery,
    options: QueryOptions,
    onHost: (host: Host) => void,
    signal: AbortSignal,
  ): Promise<QueryResult<R>> {
    const { text } = query;
    const analysis = this.#deps.classifier.analyse(text);
    if (analysis.kind === "transaction") {
      throw new CodedError("invalid_argument", "transaction control belongs to transaction()", { reasons: analysis.reasons });
    }
    refuseUseless(analysis);
    if (analysis.bound) {
      throw new CodedError(
        "failed_precondition",
        "a statement about the state of one connection belongs to connection() or transaction()",
        {
          reasons: analysis.reasons,
        },
      );
    }
    const attempt = (host: Host) => {
      onHost(host);
      // A replica refuses writes that the text does not show. The primary refuses them only in a read-only transaction.
      if (frame.onWrite === "throw" && host.role === "primary") return this.#guarded<R>(host, query, signal);
      return host.query<R>(query, connectionUse(analysis), signal);
    };
    const reads = readsOnly(analysis, options);
    const run = () =>
      reads || (analysis.kind === "ambiguous" && !analysis.refusedByStandby && this.#triesReplica(frame))
        ? this.#read(frame, analysis, text, { repeatable: reads, maxStalenessMs: options.maxStalenessMs }, attempt, signal)
        : this.#write(frame, analysis, options, attempt, signal);
    const prepared = reads || analysis.kind === "ambiguous" ? this.#prepare(frame) : undefined;
    return prepared ? prepared.then(run) : run();
  }

  /** Runs a statement in its own read-only transaction. */
  #guarded<R>(host: Host, query: SqlQuery, signal: AbortSignal): Promise<QueryResult<R>> {
    const analyse = (text: string) => this.#deps.classifier.analyse(text);
    const start: TransactionDeps["start"] = (_first, _text, begin) => begin(host, { readOnly: true, isolationLevel: undefined });
    const transaction = new Transaction({ analyse, start, signal });
    return transaction.perform(
      () => transaction.query<R>(query, signal),
      async () => {},
    );
  }

  /** Runs `begin` on a suitable server for a transaction whose first statement is `first`. */
  async transaction<T>(
    frame: Frame,
    options: ReadOnlyKnown,
    first: Analysis,
    text: string,
    begin: (host: TransactionHost, plan: TransactionPlan) => Promise<T>,
    signal: AbortSignal,
  ): Promise<T> {
    const { executor, classifier } = this.#deps;
    const { isolationLevel, readOnly, maxStalenessMs } = options;
    const { session } = frame;
    if (readOnly || frame.ambiguousToReplicas) await this.#prepare(frame);
    const route = this.#route(frame);
    const tentative = this.#triesReplica(frame) && (first.kind === "read" || first.kind === "ambiguous");
    const standbyCan = isolationLevel !== "serializable" && first.statementCount <= 1 && !first.refusedByStandby;
    // A lost connection rolls the transaction back, so its start may be repeated.
    const repeatable = true;
    if (route.replica && standbyCan && (readOnly || tentative)) {
      const onMisroute = (error: unknown) => {
        if (readOnly && !isStandbyLimit(error)) throw writeRefused(first.reasons);
        classifier.learnRefusal(text, error);
      };
      const onReplica = (host: Host, permit: Permit) =>
        begin(heldHost(host, permit), { readOnly: readOnly || host.role === "replica", isolationLevel });
      const plan = { session, followsWrites: Frames.followsWrites(frame), repeatable, maxStalenessMs, onMisroute };
      return await executor.read(plan, onReplica, signal);
    }
    const onPrimary = (host: Host, permit: Permit) => begin(heldHost(host, permit), { readOnly, isolationLevel });
    if (readOnly) {
      const sticky = route.reason === "sticky";
      return await executor.readPrimary(
        { session, repeatable, movable: sticky && standbyCan },
        onPrimary,
        sticky ? "sticky" : "block",
        signal,
      );
    }
    return await executor.write(transactionPlan, onPrimary, signal);
  }

  /** Whether a read of this frame may run on a replica that a client cannot leave. */
  async mayRead(frame: Frame, replica: ReplicaState | undefined): Promise<boolean> {
    await this.#prepare(frame);
    return this.#serves(frame, replica);
  }

  /** Whether any of `replicas` may serve a read of this frame now. */
  async hasReplica(frame: Frame, replicas: () => readonly ReplicaState[]): Promise<boolean> {
    if (replicas().length === 0) return false;
    await this.#prepare(frame);
    return replicas().some((replica) => this.#serves(frame, replica));
  }

  #serves(frame: Frame, replica: ReplicaState | undefined): boolean {
    if (!replica?.usable || !this.#route(frame).replica) return false;
    return !Frames.followsWrites(frame) || this.#deps.sticking.serves(frame.session, replica);
  }

  /** Takes a connection to the primary for a piece of work that reserves it. */
  async connection(signal: AbortSignal): Promise<{ readonly host: Host; readonly lease: Lease }> {
    return await this.#deps.executor.write(connectionPlan, async (host) => ({ host, lease: await host.acquire(signal) }), signal);
  }

  /**
   * Records that the session may have written. The position is stored for the session's keys when the session ends, or
   * now if it has ended. The caller learns of the write when the returned promise has resolved: from then on later
   * sessions with these keys see it.
   */
  wrote(frame: Frame, { acknowledged }: { readonly acknowledged: boolean }): Promise<void> | undefined {
    const { session } = frame;
    mark(frame);
    if (frame.ignoreWrites) return undefined;
    this.#deps.sticking.noteWrite(session, acknowledged);
    session.unpublished = true;
    if (acknowledged) session.acknowledged = true;
    if (session.ended) return this.#deps.sticking.publish(session);
    return acknowledged ? this.#deps.sticking.announce(session) : undefined;
  }

  #read<T>(
    frame: Frame,
    analysis: Analysis,
    text: string,
    { repeatable, maxStalenessMs }: Pick<ReadPlan, "repeatable" | "maxStalenessMs">,
    attempt: (host: Host) => Promise<T>,
    signal: AbortSignal,
  ): Promise<T> {
    const { executor, classifier } = this.#deps;
    const route = this.#route(frame);
    // A replica accepts one statement at a time, and the server does not parse several statements with parameters.
    if (!route.replica || analysis.statementCount > 1) {
      const reason = route.replica ? "ambiguous" : route.reason === "sticky" ? "sticky" : "block";
      const movable = reason === "sticky" && repeatable && analysis.statementCount <= 1;
      return executor.readPrimary({ session: frame.session, repeatable, movable }, attempt, reason, signal);
    }
    return executor.read(new RoutedRead(this, classifier, frame, analysis, text, { repeatable, maxStalenessMs }), attempt, signal);
  }

  #write<T>(frame: Frame, analysis: Analysis, options: QueryOptions, attempt: (host: Host) => Promise<T>, signal: AbortSignal): Promise<T> {
    const { executor } = this.#deps;
    // A statement that only resets a connection, such as DISCARD ALL, leaves nothing for later reads to see.
    if (analysis.kind === "empty" || analysis.kind === "session") {
      return executor.readPrimary({ session: frame.session, repeatable: true }, attempt, "ambiguous", signal);
    }
    if (frame.onWrite === "throw" && analysis.kind === "write") throw writeRefused(analysis.reasons);
    // Mark the session before the write runs: a read that starts meanwhile must not return older data than the write's result.
    mark(frame);
    const idempotent = options.idempotent === true;
    // A procedure may have committed a part of its work before the server refused the rest.
    const refusedWhole = idempotent || analysis.kind !== "ambiguous";
    const plan = { kind: analysis.kind, idempotent, refusedWhole, undoneWhenLost: false, reading: false };
    return executor.write(plan, attempt, signal).then(
      (value) => {
        const noted = this.wrote(frame, { acknowledged: true });
        return noted ? noted.then(() => value) : value;
      },
      async (error: unknown) => {
        // Nothing was written, so later sessions have nothing to see.
        if (idempotent || !CodedError.is(error, "database_unavailable")) await this.wrote(frame, { acknowledged: false });
        throw error;
      },
    );
  }

  #prepare(frame: Frame): Promise<void> | undefined {
    if (!Frames.followsWrites(frame) || !this.#deps.switches.replicaReads) return undefined;
    return this.#deps.sticking.prepare(frame.session);
  }

  #route(frame: Frame): ReturnType<typeof Frames.readRoute> {
    return this.#deps.switches.replicaReads ? Frames.readRoute(frame) : { replica: false, reason: "block" };
  }

  #triesReplica(frame: Frame): boolean {
    return this.#deps.switches.replicaReads && Frames.ambiguousToReplica(frame);
  }
}

/** A read that a replica may refuse as a write. One small object per read, since closures would need three times the memory. */
class RoutedRead implements ReadPlan {
  readonly repeatable: boolean;
  readonly maxStalenessMs: number | undefined;
  readonly #router: Router;
  readonly #classifier: Classifier;
  readonly #frame: Frame;
  readonly #analysis: Analysis;
  readonly #text: string;

  constructor(
    router: Router,
    classifier: Classifier,
    frame: Frame,
    analysis: Analysis,
    text: string,
    { repeatable, maxStalenessMs }: Pick<ReadPlan, "repeatable" | "maxStalenessMs">,
  ) {
    this.#router = router;
    this.#classifier = classifier;
    this.#frame = frame;
    this.#analysis = analysis;
    this.#text = text;
    this.repeatable = repeatable;
    this.maxStalenessMs = maxStalenessMs;
  }

  get session(): Session {
    return this.#frame.session;
  }

  get followsWrites(): boolean {
    return Frames.followsWrites(this.#frame);
  }

  onMisroute(error: unknown): void {
    this.#classifier.learnRefusal(this.#text, error);
    if (this.#frame.onWrite === "throw" && !isStandbyLimit(error)) throw writeRefused(this.#analysis.reasons);
  }

  /** Runs a statement on the primary that may write there, and records it as a write. */
  async asWrite<T>(onPrimary: () => Promise<T>): Promise<T> {
    mark(this.#frame);
    try {
      const value = await onPrimary();
      await this.#router.wrote(this.#frame, { acknowledged: true });
      return value;
    } catch (error) {
      if (!CodedError.is(error, "database_unavailable")) await this.#router.wrote(this.#frame, { acknowledged: false });
      throw error;
    }
  }
}

function mark(frame: Frame): void {
  frame.session.performedWrite = true;
  if (!frame.ignoreWrites) frame.session.stuck = true;
}

/** A procedure may commit a part of its work. It must not run a second time if its prepared name is refused. */
function connectionUse({ kind, leavesState, needsReset }: Analysis): ConnectionUse {
  if (leavesState) return discarding;
  if (needsReset) return resetting;
  return kind === "read" || kind === "write" ? preparing : keeping;
}

function readsOnly(analysis: Analysis, { hint }: QueryOptions): boolean {
  if (hint === "read" && analysis.kind === "write") {
    throw new CodedError("invalid_argument", 'a statement that writes has the hint "read"', { reasons: analysis.reasons });
  }
  return analysis.kind === "read" || (hint === "read" && analysis.kind === "ambiguous");
}

/** A host for work that keeps its connection. The permit is released together with the connection. */
function heldHost(host: Host, permit: Permit): Pick<Host, "acquire" | "name" | "role"> {
  return {
    name: host.name,
    role: host.role,
    acquire: async (signal) => {
      const lease = await host.acquire(signal);
      let held: Permit = permit.retain();
      return {
        query: lease.query,
        driver: lease.driver,
        get transactionStatus(): Lease["transactionStatus"] {
          return lease.transactionStatus;
        },
        discard: lease.discard,
        reset: lease.reset,
        park: () => {
          lease.park();
          held[Symbol.dispose]();
          held = Permit.none;
        },
        [Symbol.dispose]: () => {
          lease[Symbol.dispose]();
          held[Symbol.dispose]();
        },
      };
    },
  };
}
