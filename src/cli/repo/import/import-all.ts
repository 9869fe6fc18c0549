import { linkSignals, sharedAbortController } from "../../../base/index.ts";
import { importJob, isNodeLost, type JobDeps } from "./import-job.ts";
import type { ImportJob, ImportOptions } from "./import-repository.ts";
import type { ImportReport } from "./report.ts";

export interface ImportAllOptions extends ImportOptions {
  /** The number of repositories imported concurrently. */
  readonly concurrency: number;
}

export interface ImportAllDeps extends JobDeps {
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
  const { report } = deps;
  const abortAll = sharedAbortController();
  using linked = linkSignals(signal, abortAll.signal);
  const queue = jobs[Symbol.iterator]();
  const work = async () => {
    for (const job of queue) {
      linked.signal.throwIfAborted();
      try {
        report.done(job, await importJob(job, options, deps, linked.signal));
      } catch (error) {
        if (isNodeLost(error)) abortAll.abort(error);
        throw error;
      }
      deps.onProgress();
    }
  };
  const results = await Promise.allSettled(Array.from({ length: options.concurrency }, work));
  linked.signal.throwIfAborted();
  for (const result of results) if (result.status === "rejected") throw result.reason;
}
