import { parseArgs } from "node:util";
import { runAtScale } from "./cluster/run-at-scale.ts";
import { HeapWatch } from "./heap-watch.ts";
import { gossipWorker, runJob } from "./job.ts";
import { runJobs } from "./job-pool.ts";
import { runMatrix } from "./matrix.ts";
import { runRoutings } from "./routing/routing-job.ts";
import type { ScenarioRun } from "./run-scenario.ts";
import { defaultMinutes, isScenario, scenarios } from "./scenarios.ts";
import { runHistories } from "./storage/run-histories.ts";

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    /** With `cluster` before the options: one run with this many repositories. */
    repositories: { type: "string" },
    /** How many histories, with `storage` or `cluster` before the options. */
    histories: { type: "string" },
    /** What the histories are about. Default: the seed chooses. */
    theme: { type: "string" },
    scenario: { type: "string", default: "mixed" },
    seed: { type: "string", default: "1" },
    /** Seeds that are run, from `--seed` upwards. */
    runs: { type: "string", default: "1" },
    nodes: { type: "string", default: "8" },
    /** Virtual minutes. */
    minutes: { type: "string" },
    /** Processes; 0 = run in this one. */
    workers: { type: "string", default: "0" },
    /** Watch the heap and say whether it stays flat; runs in this process. */
    heap: { type: "boolean", default: false },
    /** Everything that a release is held to. */
    matrix: { type: "boolean", default: false },
  },
});
const print = (line: string) => void process.stdout.write(`${line}\n`);
const { scenario } = values;
if (!isScenario(scenario)) throw new Error(`--scenario is one of ${Object.keys(scenarios).join(", ")}`);

let failed = false;
const [simulator] = positionals;
if (simulator === "cluster" && values.repositories !== undefined) {
  const run = { seed: Number(values.seed), nodes: Number(values.nodes), minutes: Number(values.minutes ?? 60) };
  print(JSON.stringify(await runAtScale({ ...run, repositories: Number(values.repositories) }), undefined, 2));
} else if (simulator === "storage" || simulator === "cluster") {
  const { histories, theme, seed } = values;
  failed = !(await runHistories(
    { simulator, histories: Number(histories ?? 1), seed: Number(seed), theme, workers: Number(values.workers) || 2 },
    print,
  ));
} else if (simulator === "routing") {
  const run = { seed: Number(values.seed), nodes: Number(values.nodes), minutes: Number(values.minutes ?? 4) };
  failed = !(await runRoutings({ ...run, seeds: Number(values.runs), workers: Number(values.workers) }, print));
} else if (values.matrix) failed = !(await runMatrix(Number(values.workers) || 2, Number(values.seed), print));
else {
  const minutes = Number(values.minutes ?? defaultMinutes(scenario));
  const jobs: ScenarioRun[] = Array.from({ length: Number(values.runs) }, (_, index) => {
    return { scenario, seed: Number(values.seed) + index, nodes: Number(values.nodes), minutes };
  });
  const report = ({ run, result, error }: Awaited<ReturnType<typeof runJob>>) => {
    failed ||= error !== undefined;
    print(error ?? JSON.stringify({ ...run, ...result }));
  };
  if (values.heap) {
    for (const job of jobs) {
      const watch = new HeapWatch();
      report(await runJob(job, { onPhaseEnd: (virtualMs) => watch.sample(virtualMs) }));
      const verdict = watch.verdict();
      failed ||= !verdict.flat;
      print(JSON.stringify({ heap: verdict }));
    }
  } else if (Number(values.workers) > 0) await runJobs(gossipWorker, jobs, Number(values.workers), report);
  else for (const job of jobs) report(await runJob(job));
}
// After a cluster simulation, an open handle would keep the process alive.
process.stdout.write("", () => process.exit(failed ? 1 : 0));
