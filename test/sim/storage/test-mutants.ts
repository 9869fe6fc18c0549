import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, beforeAll, expect, test } from "vitest";
import { tempDir } from "../../support/base/temp-dir.ts";
import { runJobs } from "../job-pool.ts";
import type { HistoryJob, HistoryJobResult } from "./history-job.ts";
import type { Mutant } from "./mutants.ts";
import { applyEdits, copyProject } from "./mutated-project.ts";

/** Enough for all histories on a busy machine. Most mutants are found within seconds. */
const timeoutMs = 600_000;

interface Search extends Pick<HistoryJob, "simulator" | "count"> {
  /** How many seeds before the one that is known to show a mutant the search begins. */
  readonly earlierSeeds: number;
}

/** Declares a test for each mutant: a history must show its fault. */
export function testMutants(mutants: readonly Mutant[], { earlierSeeds, ...search }: Search): void {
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
      const job: HistoryJob = { ...search, seed: Math.max(1, seed - earlierSeeds), theme };
      const results: HistoryJobResult[] = [];
      await runJobs<HistoryJob, HistoryJobResult>(program, [job], 1, (result) => void results.push(result));
      expect(results[0]?.failure?.split("\n")[0]).toMatch(shows);
      const found = job.seed + (results[0]?.ran ?? 0) - 1;
      if (found !== seed) process.stdout.write(`To skip the search, give "${title}" the seed ${found}\n`);
    } finally {
      undo();
    }
  });
}
