import { CodedError, linkSignals, sharedAbortController } from "../../../base/index.ts";
import { explainError } from "../../errors.ts";
import { type ImportDeps, type ImportJob, type ImportOptions, importRepository } from "./import-repository.ts";
import type { ImportReport } from "./report.ts";
import { withRetries } from "./retry.ts";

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
