import { backoffMs, CodedError, sharedAbortController, withJitter } from "../../base/index.ts";
import type { ObjectStore } from "../../objectstore/index.ts";
import { type TaskDeps, TaskTracker } from "../../tasks/index.ts";
import type { Generation } from "../records/generation.ts";
import { encodeRepositoryPath } from "../records/keys.ts";
import { type ChangeScope, markCoversMs, writeChangeMark } from "./change-marks.ts";

export interface ChangeTrackerDeps extends TaskDeps {
  readonly store: ObjectStore;
}

const firstRetryMs = 1000;
const maxRetryMs = 60_000;
const closeTimeoutMs = 2000;
/** Beyond this many, the oldest is forgotten, which costs another mark. */
const maxRemembered = 100_000;
/** Further marks that fail are left to the next write or the full pass. */
const maxRetrying = 10_000;

/** Sends this node's change marks. No write waits for its mark or fails because of it; a failed mark is retried in the background. */
export class ChangeTracker implements AsyncDisposable {
  readonly #deps: ChangeTrackerDeps;
  /** When the last mark of each scope was sent, oldest first. The monotonic clock may stand still while the machine is suspended. */
  readonly #sent = new Map<string, { readonly monotonicMs: number; readonly wallMs: number }>();
  readonly #sending = new Map<Promise<void>, string>();
  /** The scopes whose mark has failed. Its retry also covers the writes until then. */
  readonly #retrying = new Set<string>();
  readonly #closing = sharedAbortController();
  readonly #marks: TaskTracker;

  constructor(deps: ChangeTrackerDeps) {
    this.#deps = deps;
    this.#marks = new TaskTracker("change_mark", deps);
  }

  /** The pools with a mark that the store has not confirmed. If the process dies now, only a full pass may find their changes. */
  get unconfirmedPools(): ReadonlySet<string> {
    return new Set(this.#sending.values());
  }

  /** Call this before a write is sent, and again when it has ended, since it may outlast its mark. */
  note(scope: ChangeScope): void {
    const { poolId, encodedPath } = scope;
    const name = encodedPath === undefined ? poolId : `${poolId}.${encodedPath}`;
    if (this.#isCovered(name) || this.#retrying.has(name) || this.#closing.signal.aborted) return;
    this.#remember(name);
    this.#remember(poolId);
    const sending: Promise<void> = this.#send(scope, name).then(() => void this.#sending.delete(sending));
    this.#sending.set(this.#marks.track(sending), poolId);
  }

  /** Like `note`, for a write to this generation's repository. */
  noteRepository({ poolId, path }: Pick<Generation, "poolId" | "path">): void {
    this.note({ poolId, encodedPath: encodeRepositoryPath(path) });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    const abort = () => this.#closing.abort(new CodedError("node_unavailable", "the node is shutting down"));
    using _timeout = this.#deps.clock.timer(closeTimeoutMs, abort);
    await this.#marks.settled();
    abort();
  }

  #isCovered(name: string): boolean {
    const { clock } = this.#deps;
    const sent = this.#sent.get(name);
    return sent !== undefined && Math.max(clock.monotonic() - sent.monotonicMs, clock.now() - sent.wallMs) < markCoversMs;
  }

  #remember(name: string): void {
    const { clock } = this.#deps;
    this.#sent.delete(name);
    this.#sent.set(name, { monotonicMs: clock.monotonic(), wallMs: clock.now() });
    for (const oldest of this.#sent.keys()) {
      if (this.#sent.size <= maxRemembered && this.#isCovered(oldest)) return;
      this.#sent.delete(oldest);
    }
  }

  /** Never rejects. */
  async #send(scope: ChangeScope, name: string): Promise<void> {
    try {
      await writeChangeMark(scope, this.#deps, this.#closing.signal);
    } catch (error) {
      const willRetry = this.#retrying.size < maxRetrying;
      this.#deps.logger.warn("a change mark could not be written", { poolId: scope.poolId, willRetry, error });
      if (!willRetry) {
        this.#sent.delete(name);
        this.#sent.delete(scope.poolId);
        return;
      }
      this.#retrying.add(name);
      await this.#retry(scope);
      this.#retrying.delete(name);
    }
  }

  /** Resolves when the mark is written or the node shuts down. */
  async #retry(scope: ChangeScope): Promise<void> {
    const { clock, random, logger } = this.#deps;
    const { signal } = this.#closing;
    for (let attempt = 1; !signal.aborted; attempt++) {
      try {
        await this.#marks.pause(clock.sleep(withJitter(backoffMs(attempt, firstRetryMs, maxRetryMs), "centered", random), signal));
        return await writeChangeMark(scope, this.#deps, signal);
      } catch (error) {
        logger.debug("a retry of a change mark failed", { poolId: scope.poolId, attempt, error });
      }
    }
  }
}
