import { readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, beforeAll, expect, test } from "vitest";
import { packageRoot } from "../../../src/base/index.ts";
import { openBundler, type ProgramBundler } from "../../support/project/program-bundler.ts";
import { runJobs } from "../job-pool.ts";
import { type HistoryJob, type HistoryJobResult, historyWorker } from "./history-job.ts";
import type { Edit, Mutant } from "./mutants.ts";

/** Enough for all histories on a busy machine. Most mutants are found within seconds. */
const timeoutMs = 600_000;

interface Search extends Pick<HistoryJob, "simulator" | "count"> {
  /** How many seeds before the one that is known to show a mutant the search begins. */
  readonly earlierSeeds: number;
}

/** Declares a test for each mutant: a history must show its fault. */
export function testMutants(mutants: readonly Mutant[], { earlierSeeds, ...search }: Search): void {
  let bundler: ProgramBundler;

  beforeAll(async () => {
    bundler = await openBundler(historyWorker);
  });
  afterAll(() => bundler[Symbol.asyncDispose]());

  test.each(mutants)("histories show the fault if $title", { timeout: timeoutMs }, async ({ title, edits, theme, seed, shows }) => {
    const program = pathToFileURL(await bundler.bundle(editedFiles(edits)));
    const job: HistoryJob = { ...search, seed: Math.max(1, seed - earlierSeeds), theme };
    const results: HistoryJobResult[] = [];
    await runJobs<HistoryJob, HistoryJobResult>(program, [job], 1, (result) => void results.push(result));
    expect(results[0]?.failure?.split("\n")[0]).toMatch(shows);
    const found = job.seed + (results[0]?.ran ?? 0) - 1;
    if (found !== seed) process.stdout.write(`To skip the search, give "${title}" the seed ${found}\n`);
  });
}

/** The text of each edited file, by path. Throws if an edit does not apply. */
export function editedFiles(edits: readonly Edit[]): Map<string, string> {
  const texts = new Map<string, string>();
  for (const { file, find, replace } of edits) {
    const path = join(packageRoot, file);
    const parts = (texts.get(path) ?? readFileSync(path, "utf8")).split(find);
    if (parts.length !== 2) throw new Error(`${file} does not have this text exactly once; adapt the mutant: ${find}`);
    texts.set(path, parts.join(replace));
  }
  return texts;
}
