import type pg from "pg";
import { type Clock, CodedError, offAbort, onAbort } from "../../base/index.ts";
import type { Analysis } from "../analyse.ts";
import type { Classifier } from "../classify.ts";
import type { Host, NewConnections } from "../hosts/host.ts";
import type { HostList } from "../hosts/host-list.ts";
import type { QueryObject, QueryResult, StatementObserver, Values } from "../hosts/query.ts";
import type { Router } from "../router.ts";
import type { RunningCalls } from "../running-calls.ts";
import { type Frame, Frames } from "../session.ts";
import { type TransactionHost, writeRefused } from "../transaction.ts";
import { HeldConnection } from "./held-connection.ts";
import type { Pins } from "./pins.ts";
import { ProcessIds } from "./process-ids.ts";

export interface ClientBackendOptions {
  /** Reads outside of sessions see everything that this process has written. Default false. */
  readonly readYourWrites?: boolean;
}

export interface ClientBackendDeps {
  readonly frames: Frames;
  readonly router: Router;
  readonly classifier: Classifier;
  readonly calls: RunningCalls;
  readonly hosts: HostList;
  readonly clock: Clock;
  /** Aborts everything. */
  readonly signal: AbortSignal;
  readonly newConnections: NewConnections;
  readonly pins: Pins;
  /** Runs one statement on any suitable server. */
  readonly query: <R>(frame: Frame, query: string | QueryObject, values?: Values, observer?: StatementObserver) => Promise<QueryResult<R>>;
}

/** Where a connection is wanted, if the text alone does not decide. */
export interface HoldOptions {
  readonly onPrimary?: boolean;
  /** The transaction is routed as a read-only one, whatever its BEGIN says. */
  readonly readOnly?: boolean;
  /** The replica must have the session's writes, even in a block whose reads need not. */
  readonly followsWrites?: boolean;
}

/** What the clients of a pool use of a load balancer. */
export class ClientBackend {
  readonly processIds = new ProcessIds();
  readonly #options: ClientBackendOptions;
  readonly #deps: ClientBackendDeps;

  constructor(options: ClientBackendOptions, deps: ClientBackendDeps) {
    this.#options = options;
    this.#deps = deps;
  }

  get signal(): AbortSignal {
    return this.#deps.signal;
  }

  get clock(): Clock {
    return this.#deps.clock;
  }

  get pins(): Pins {
    return this.#deps.pins;
  }

  /** Whether the surrounding block refuses writes. */
  get refusesWrites(): boolean {
    return this.#deps.frames.current.onWrite === "throw";
  }

  /** Where the surrounding block wants a transaction that is not declared read-only. Undefined if it does not say. */
  get preferredRole(): "primary" | "replica" | undefined {
    const frame = this.#deps.frames.current;
    if (frame.reads === "primary") return "primary";
    // In a block that allows writes, a transaction may write what it has read, which a lagging replica would make stale.
    const onlyReads = frame.reads === "replicas" && frame.onWrite === "throw";
    return onlyReads || Frames.ambiguousToReplica(frame) ? "replica" : undefined;
  }

  /** Numbers of connections to all servers, and of callers that wait for one. */
  get connections(): Host["connections"] {
    const { primary, replicas } = this.#deps.hosts.snapshot;
    const hosts = new Set([...(primary ? [primary.host] : []), ...replicas.map(({ host }) => host)]);
    const sum = { open: 0, idle: 0, waiting: 0 };
    for (const { connections } of hosts) {
      sum.open += connections.open;
      sum.idle += connections.idle;
      sum.waiting += connections.waiting;
    }
    return sum;
  }

  /**
   * Calls `tell` with each new connection, before its first statement. It returns false if it has certainly not changed the
   * connection. Returns a function that ends this.
   */
  onConnection(tell: (client: pg.Client) => unknown): () => void {
    this.#deps.newConnections.add(tell);
    return () => void this.#deps.newConnections.delete(tell);
  }

  analyse(text: string): Analysis {
    return this.#deps.classifier.analyse(text);
  }

  /** Runs a statement that needs nothing of earlier ones, on any suitable server. */
  query<R>(query: string | QueryObject, values?: Values, observer?: StatementObserver): Promise<QueryResult<R>> {
    return this.#deps.query<R>(this.#frame(), query, values, observer);
  }

  /** Whether the replica of a held connection may serve the caller's next read. */
  mayRead({ host }: HeldConnection): Promise<boolean> {
    const replica = this.#deps.hosts.snapshot.replicas.find((one) => one.host.name === host.name);
    return this.#deps.router.mayRead(this.#frame(), replica);
  }

  /** Whether a read-only transaction would get a replica now. */
  hasReplica(options: HoldOptions): Promise<boolean> {
    return this.#deps.router.hasReplica(this.#frameFor(options), () => this.#deps.hosts.snapshot.replicas);
  }

  /**
   * Takes the connection for a text that begins a transaction or needs a connection of its own, without running it. A
   * read-only transaction, or a single read, gets a replica if one serves it, unless `onPrimary` is set; `true` stands for
   * that option. Release the connection once.
   */
  async hold(analysis: Analysis, text: string, wanted: HoldOptions | boolean = {}): Promise<HeldConnection> {
    const options = typeof wanted === "boolean" ? { onPrimary: wanted } : wanted;
    const { calls, classifier, clock, frames, router, signal } = this.#deps;
    const frame = this.#frameFor(options);
    const declared = analysis.begins ?? { readOnly: analysis.kind === "read" && analysis.pinnedBy === undefined };
    const plan = options.readOnly ? { ...declared, readOnly: true } : declared;
    // The client runs an unknown function in a read-only transaction.
    const isGuarded = analysis.kind === "read" || (analysis.needsReset === true && !analysis.leavesState && analysis.kind === "ambiguous");
    if (frame.onWrite === "throw" && !plan.readOnly && !isGuarded) throw writeRefused(analysis.reasons);
    calls.begin();
    try {
      const take = async (host: TransactionHost) => ({ host, lease: await host.acquire(signal) });
      const { host, lease } = await router.transaction(frame, plan, analysis, text, take, signal);
      let isReleased = false;
      const release = () => {
        if (isReleased) return;
        isReleased = true;
        offAbort(signal, abort);
        lease[Symbol.dispose]();
        calls.finish();
      };
      const abort = () => {
        lease.discard();
        release();
      };
      onAbort(signal, abort);
      const onWrite = (outcome: { readonly acknowledged: boolean }) => router.wrote(frames.current, outcome);
      const onMisroute = (text: string | undefined, error: unknown) => {
        if (text) classifier.learnRefusal(text, error);
      };
      return new HeldConnection({ host, lease, release, clock, signal, onWrite, onMisroute });
    } catch (error) {
      calls.finish();
      throw error;
    }
  }

  #frameFor({ onPrimary, followsWrites }: HoldOptions): Frame {
    const frame = this.#frame();
    const reads = onPrimary ? "primary" : followsWrites && frame.reads === "replicas" ? "default" : frame.reads;
    // The router cannot move a connection that is kept to the primary when a replica refuses one of its statements.
    return { ...frame, ambiguousToReplicas: false, reads };
  }

  #frame(): Frame {
    const frame = this.#deps.frames.current;
    if (frame.transaction?.open) {
      throw new CodedError(
        "failed_precondition",
        "a pool's statement would not belong to the surrounding transaction() or connection(): use its own transactions",
      );
    }
    frame.session.usesPool = true;
    if (this.#options.readYourWrites) frame.session.seesOwnWrites = true;
    return frame;
  }
}
