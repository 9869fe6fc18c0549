import { clusterThemes } from "../cluster/cluster-plan.ts";
import { runJobs } from "../job-pool.ts";
import { Coverage } from "./coverage.ts";
import { type HistoryJob, type HistoryJobResult, historyWorker, runHistoryJob } from "./history-job.ts";
import { themeNames } from "./plan.ts";

const historiesPerReport = 10_000;
/** Of further failures only the first line is printed. */
const maxTraces = 3;

const simulators = { storage: { themes: themeNames, historiesPerJob: 250 }, cluster: { themes: clusterThemes, historiesPerJob: 25 } };

export interface HistoriesRun {
  readonly simulator: keyof typeof simulators;
  readonly histories: number;
  readonly seed: number;
  readonly theme: string | undefined;
  readonly workers: number;
}

/**
 * Runs histories, then prints how often what happened. Prints each failure with the command that replays it. Returns whether no rule was
 * broken.
 */
export async function runHistories(run: HistoriesRun, print: (line: string) => void): Promise<boolean> {
  const { simulator, histories, seed, theme, workers } = run;
  const { themes, historiesPerJob } = simulators[simulator];
  if (theme !== undefined && !themes.includes(theme)) throw new Error(`--theme is one of ${themes.join(", ")}`);
  const startedMs = performance.now();
  const coverage = new Coverage();
  const jobs: HistoryJob[] = [];
  for (let from = 0; from < histories; from += historiesPerJob) {
    jobs.push({ seed: seed + from, count: Math.min(historiesPerJob, histories - from), theme, simulator });
  }
  let ran = 0;
  let failures = 0;
  const report = (result: HistoryJobResult) => {
    const reports = Math.floor(ran / historiesPerReport);
    ran += result.ran;
    if (Math.floor(ran / historiesPerReport) > reports) print(`${ran} of ${histories}`);
    coverage.addAll(result.counts);
    if (result.failure === undefined) return;
    print(++failures <= maxTraces ? result.failure : result.failure.split("\n").slice(0, 2).join("; "));
  };
  if (jobs.length === 1) report(await runHistoryJob(jobs[0] as HistoryJob));
  else await runJobs(historyWorker, jobs, workers, report);
  print(coverage.describe());
  const seconds = ((performance.now() - startedMs) / 1000).toFixed(0);
  print(`${ran} histories, ${failures === 0 ? "all rules held" : `${failures} broke a rule`}, ${seconds} s`);
  return failures === 0;
}
