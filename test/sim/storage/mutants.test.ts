import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, beforeAll, expect, test } from "vitest";
import { sized } from "../../support/soak.ts";
import { tempDir } from "../../support/temp-dir.ts";
import { runJobs } from "../job-pool.ts";
import type { HistoryJob, HistoryJobResult } from "./history-job.ts";
import { mutants } from "./mutants.ts";
import { applyEdits, copyProject } from "./mutated-project.ts";

const mostHistories = 10_000;
/** Enough for all histories on a busy machine. Most mutants are found within seconds. */
const timeoutMs = 600_000;
let dir: Awaited<ReturnType<typeof tempDir>>;

beforeAll(async () => {
  dir = await tempDir();
  copyProject(dir.path);
});
afterAll(() => dir[Symbol.asyncDispose]());

test.each(mutants)("histories show the fault if $title", { timeout: timeoutMs }, async ({ title, edits, theme, seed, shows }) => {
  const undo = applyEdits(dir.path, edits);
  try {
    const program = pathToFileURL(join(dir.path, "test/sim/storage/history-worker.main.ts"));
    const job: HistoryJob = { seed: sized({ ci: seed, soak: 1 }), count: mostHistories, theme };
    const results: HistoryJobResult[] = [];
    await runJobs<HistoryJob, HistoryJobResult>(program, [job], 1, (result) => void results.push(result));
    expect(results[0]?.failure?.split("\n")[0]).toMatch(shows);
    const found = job.seed + (results[0]?.ran ?? 0) - 1;
    if (found !== seed) process.stdout.write(`mutants.ts: to skip the search, give "${title}" the seed ${found}\n`);
  } finally {
    undo();
  }
});
