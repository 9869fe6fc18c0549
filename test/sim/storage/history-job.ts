import { Coverage } from "./coverage.ts";
import { type HistoryRun, runHistory } from "./run-history.ts";

/** The program that runs the jobs of a job pool. */
export const historyWorker: URL = new URL("./history-worker.main.ts", import.meta.url);

/** Histories with the seeds from `seed` upwards. */
export interface HistoryJob extends HistoryRun {
  readonly count: number;
}

export interface HistoryJobResult {
  /** Histories that were run. The first failure ends a job. */
  readonly ran: number;
  /** How often what happened. */
  readonly counts: readonly (readonly [string, number])[];
  readonly failure?: string;
}

export async function runHistoryJob({ seed, count, ...run }: HistoryJob): Promise<HistoryJobResult> {
  const coverage = new Coverage();
  for (let ran = 0; ran < count; ran++) {
    try {
      coverage.addAll(await runHistory({ ...run, seed: seed + ran }));
    } catch (error) {
      return { ran: ran + 1, counts: [...coverage.counts], failure: error instanceof Error ? error.message : String(error) };
    }
  }
  return { ran: count, counts: [...coverage.counts] };
}
