import { type Clock, type Code, CodedError, linkSignals, sharedAbortController } from "../../../base/index.ts";
import { explainError } from "../../errors.ts";
import { type ImportDeps, type ImportJob, type ImportOptions, importRepository } from "./import-repository.ts";
import type { ImportReport } from "./report.ts";

export interface ImportAllOptions extends ImportOptions {
  /** The number of repositories imported concurrently. */
  readonly concurrency: number;
}

export interface ImportAllDeps extends ImportDeps {
  readonly report: ImportReport;
  readonly onProgress: () => void;
}

/**
 * Imports `jobs` concurrently and adds each outcome to the report. A failed repository does not affect the others; a node that stays
 * unreachable aborts all of them with `node_unavailable`.
 */
export async function importAll(
  jobs: readonly ImportJob[],
  options: ImportAllOptions,
  deps: ImportAllDeps,
  signal: AbortSignal,
): Promise<void> {
  const { report, git } = deps;
  const abortAll = sharedAbortController();
  using linked = linkSignals(signal, abortAll.signal);
  const queue = jobs[Symbol.iterator]();
  const work = async () => {
    for (const job of queue) {
      linked.signal.throwIfAborted();
      try {
        report.done(job, await withRetries(() => importRepository(job, options, deps, linked.signal), git.clock, linked.signal));
      } catch (error) {
        // An interrupted job is not a failure.
        linked.signal.throwIfAborted();
        if (CodedError.is(error, "node_unavailable") || CodedError.is(error, "redirect_exhausted")) abortAll.abort(error);
        linked.signal.throwIfAborted();
        report.failed(job, reasonOf(error));
      }
      deps.onProgress();
    }
  };
  const results = await Promise.allSettled(Array.from({ length: options.concurrency }, work));
  linked.signal.throwIfAborted();
  for (const result of results) if (result.status === "rejected") throw result.reason;
}

function reasonOf(error: unknown): string {
  return (explainError(error, undefined).lines[0] ?? "").replace(/^gitaly: /, "");
}

/** Transient errors: a node restart, a busy object store, a lost write race. */
const transientCodes: readonly Code[] = ["node_unavailable", "redirect_exhausted", "outcome_unknown", "store_unavailable", "conflict"];
const backoffsMs = [500, 2000, 8000];

/** Runs `work` up to four times while it fails with a transient error. Each attempt must read the current state again. */
async function withRetries<T>(work: () => Promise<T>, clock: Clock, signal: AbortSignal): Promise<T> {
  for (const backoffMs of backoffsMs) {
    try {
      return await work();
    } catch (error) {
      signal.throwIfAborted();
      const isTransient = CodedError.is(error) && (transientCodes.includes(error.code) || error.retryAfterMs !== undefined);
      if (!isTransient) throw error;
      await clock.sleep(Math.max(backoffMs, Math.min(error.retryAfterMs ?? 0, 30_000)), signal);
    }
  }
  return await work();
}
