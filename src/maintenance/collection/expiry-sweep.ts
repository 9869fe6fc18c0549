import { type Clock, CodedError } from "../../base/index.ts";
import type { Logger } from "../../observability/index.ts";

export interface ExpirySweepDeps {
  /** The paths of repositories that had expired at `nowMs`. May be incomplete. */
  readonly expired: (nowMs: number, signal: AbortSignal) => Promise<readonly string[]>;
  /** Removes a repository if it has expired. */
  readonly remove: (path: string, signal: AbortSignal) => Promise<void>;
  /** Whether this node is responsible for the sweep. */
  readonly isMine: () => boolean;
  readonly clock: Clock;
  readonly logger: Logger;
}

const intervalMs = 30_000;
const concurrency = 8;

/**
 * Removes expired repositories. Garbage collection does the same, only later: this sweep uses the catalog, which finds them without a full
 * scan.
 */
export class ExpirySweep {
  readonly #deps: ExpirySweepDeps;

  constructor(deps: ExpirySweepDeps) {
    this.#deps = deps;
  }

  /** Sweeps every 30 s until `signal` aborts. Never rejects. */
  async run(signal: AbortSignal): Promise<void> {
    const { clock, logger, isMine } = this.#deps;
    for (;;) {
      await clock.sleep(intervalMs, signal).catch(() => {});
      if (signal.aborted) return;
      if (!isMine()) continue;
      await this.sweep(signal).catch((error: unknown) => {
        if (!signal.aborted) logger.debug("expired repositories are not removed now", { error });
      });
    }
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
