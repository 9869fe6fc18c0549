import { AsyncLocalStorage } from "node:async_hooks";
import type { Host } from "./hosts/host.ts";
import type { QueryResult, SqlQuery } from "./hosts/query.ts";
import type { IsolationLevel } from "./isolation-level.ts";
import type { Position } from "./position/position.ts";
import type { TokenStickingStore } from "./sticking/token-sticking-store.ts";
import type { WriteBatch } from "./sticking/write-positions.ts";

/** The surrounding transaction. */
export interface OpenTransaction {
  /** False as soon as the transaction's function has returned. */
  readonly open: boolean;
  /** Aborts the whole transaction. */
  readonly signal: AbortSignal;
  query<R>(query: SqlQuery, signal: AbortSignal): Promise<QueryResult<R>>;
  /** Runs `fn` under a savepoint. With `readOnly` its writes are refused. */
  nested<T>(
    fn: () => Promise<T>,
    options: { readonly readOnly: boolean; readonly isolationLevel?: IsolationLevel },
    signal: AbortSignal,
  ): Promise<T>;
}

/** What a session, such as a request or a job, must see from its start. */
export interface SessionBinding {
  /** Keys of the sticking store. */
  readonly keys: readonly string[];
  /** The caller's tokens. Undefined if the load balancer issues none. */
  readonly token: TokenStickingStore | undefined;
  /** Positions that it must see in addition to those of the keys and the token. */
  readonly required: readonly Position[];
}

/** What a session has done so far. Exists as long as the outermost call of `session` or of a block. */
export class Session {
  readonly binding: SessionBinding;
  /** Reads go to the primary from now on. */
  stuck: boolean;
  /** It was stuck from its start, so nothing says which replica would do. */
  readonly primaryOnly: boolean;
  performedWrite = false;
  /** The batch of its latest acknowledged write. */
  lastWrite: WriteBatch | undefined;
  /** Created by `session()`, so that further reads may follow its writes. */
  explicit = false;
  /** The session has written, and the position is not stored for its keys yet. */
  unpublished = false;
  /** Since when the session's keys mean "primary", which lasts until the position of its writes is known. */
  announced: { readonly number: number; readonly atMs: number } | undefined;
  /** The caller has received the success of at least one of these writes. */
  acknowledged = false;
  /** The session's function has returned. The positions of later writes are stored at once. */
  ended = false;
  /** Without keys of its own, the session also sees what this process has written outside of it. */
  seesOwnWrites = false;
  /** It has run a statement through `asPool`. */
  usesPool = false;
  /** The server that answered the session's reads. Later reads stay there, so that they never see older data. */
  pinned: Host | undefined;
  /** Replicas that serve the session's reads must have reached all of these. Complete once `prepared` has settled. */
  required: readonly Position[];
  prepared: Promise<void> | undefined;
  /** Replicas that have confirmed that they reached `required`. */
  caughtUp: Set<Host> | undefined;

  constructor(binding: SessionBinding = unbound, stuck = false) {
    this.binding = binding;
    this.required = binding.required;
    this.stuck = stuck;
    this.primaryOnly = stuck;
  }
}

const unbound: SessionBinding = { keys: [], token: undefined, required: [] };

/**
 * The context in which code runs: its session and the surrounding blocks. Immutable, so that the end of a block
 * restores the previous context.
 */
export interface Frame {
  readonly session: Session;
  /** Set by the innermost of `usePrimary` and `useReplicasForReadQueries`. */
  readonly reads: "default" | "primary" | "replicas";
  readonly ambiguousToReplicas: boolean;
  readonly ignoreWrites: boolean;
  readonly onWrite: "primary" | "throw";
  readonly transaction: OpenTransaction | undefined;
}

/** The frame of code outside of all blocks. */
export function outermostFrame(session: Session): Frame {
  return { session, reads: "default", ambiguousToReplicas: false, ignoreWrites: false, onWrite: "primary", transaction: undefined };
}

/** The surrounding transaction, while it is open. Code that outlives the transaction's function runs outside of it. */
export function openTransaction(frame: Frame): OpenTransaction | undefined {
  return frame.transaction?.open ? frame.transaction : undefined;
}

/** The frame's change inside a transaction. In a read-only one the server refuses writes. */
export function enforced({ readOnly }: { readonly readOnly: boolean }): Partial<Frame> {
  return readOnly ? { onWrite: "primary" } : {};
}

const blockRoute = { replica: false, reason: "block" } as const;
const stickyRoute = { replica: false, reason: "sticky" } as const;
const replicaRoute = { replica: true, reason: "ok" } as const;

/** Load balancers share it. Before Node 24, a storage makes every promise of the process slower until it is disabled. */
const lastingStorage = new AsyncLocalStorage<ReadonlyMap<Frames, Frame>>();

/** Carries the frame along asynchronous calls. One per load balancer. */
export class Frames {
  readonly #storage: typeof lastingStorage;
  #running = 0;

  constructor({ followsLateWork = true }: { readonly followsLateWork?: boolean } = {}) {
    this.#storage = followsLateWork ? lastingStorage : new AsyncLocalStorage();
  }

  /** The surrounding frame. Outside of all blocks, a new frame for each use. */
  get current(): Frame {
    return this.#storage.getStore()?.get(this) ?? outermostFrame(new Session());
  }

  run<T>(frame: Frame, fn: () => Promise<T>): Promise<T> {
    const frames = new Map(this.#storage.getStore()).set(this, frame);
    return this.#storage === lastingStorage ? lastingStorage.run(frames, fn) : this.#runAndDisable(frames, fn);
  }

  async #runAndDisable<T>(frames: ReadonlyMap<Frames, Frame>, fn: () => Promise<T>): Promise<T> {
    this.#running++;
    try {
      return await this.#storage.run(frames, fn);
    } finally {
      if (--this.#running === 0) this.#storage.disable();
    }
  }

  /** Whether a read goes to a replica. If not, `reason` says why. */
  static readRoute(frame: Frame): { readonly replica: boolean; readonly reason: "ok" | "block" | "sticky" } {
    if (frame.reads === "primary") return blockRoute;
    return frame.session.stuck && frame.reads !== "replicas" ? stickyRoute : replicaRoute;
  }

  /** Whether an ambiguous statement is tried on a replica first. */
  static ambiguousToReplica(frame: Frame): boolean {
    const { session } = frame;
    return frame.ambiguousToReplicas && frame.reads !== "primary" && !session.stuck && !session.performedWrite;
  }

  /** Whether reads on replicas must see the writes of the session's keys and everything that earlier reads saw. */
  static followsWrites(frame: Frame): boolean {
    return frame.reads === "default";
  }
}
