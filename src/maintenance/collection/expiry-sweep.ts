import { CodedError } from "../../base/index.ts";
import { PeriodicTask, type TaskDeps } from "../../tasks/index.ts";

export interface ExpirySweepDeps extends TaskDeps {
  /** The paths of repositories that had expired at `nowMs`. May be incomplete. */
  readonly expired: (nowMs: number, signal: AbortSignal) => Promise<readonly string[]>;
  /** Removes a repository if it has expired. */
  readonly remove: (path: string, signal: AbortSignal) => Promise<void>;
  /** Whether this node is responsible for the sweep. */
  readonly isMine: () => boolean;
}

const intervalMs = 30_000;
const concurrency = 8;

/**
 * Removes expired repositories. Garbage collection does the same, only later: this sweep uses the catalog, which finds them without a full
 * scan.
 */
export class ExpirySweep {
  readonly task: PeriodicTask;
  readonly #deps: ExpirySweepDeps;

  constructor(deps: ExpirySweepDeps) {
    this.#deps = deps;
    const work = (signal: AbortSignal) => (deps.isMine() ? this.sweep(signal) : undefined);
    const failureLog = { message: "expired repositories are not removed now" };
    this.task = new PeriodicTask({ name: "expiry", intervalMs, work, failureLog }, deps);
  }

  /** Removes the expired repositories, skipping those that cannot be removed. Errors: those of `expired`, `store_unavailable`. */
  async sweep(signal: AbortSignal): Promise<void> {
    const { clock, logger, expired, remove } = this.#deps;
    const skip = (path: string) => (error: unknown) => {
      if (signal.aborted || CodedError.is(error, "store_unavailable") || CodedError.is(error, "store_refuses_writes")) throw error;
      logger.warn("an expired repository could not be removed", { relativePath: path, error });
    };
    const paths = await expired(clock.now(), signal);
    for (let at = 0; at < paths.length; at += concurrency) {
      await Promise.all(paths.slice(at, at + concurrency).map((path) => remove(path, signal).catch(skip(path))));
    }
  }
}
