// The runner executes this module before each test file, in the file's worker.
import { existsSync, readFileSync } from "node:fs";
import fc from "fast-check";
import { afterAll } from "vitest";
import { testSeed } from "./soak.ts";

declare module "vitest" {
  interface TaskMeta {
    /** The CPU time of a file's worker, and of the child processes that ended while the file ran. */
    cpuSeconds?: number;
  }
}

fc.configureGlobal({ seed: testSeed() });

/** The sum of utime, stime, cutime and cstime, which Linux counts in hundredths of a second. */
function cpuSeconds(): number {
  const stat = readFileSync("/proc/self/stat", "latin1");
  const fieldsAfterName = stat.slice(stat.lastIndexOf(") ") + 2).split(" ");
  return fieldsAfterName.slice(11, 15).reduce((sum, ticks) => sum + Number(ticks), 0) / 100;
}

if (existsSync("/proc/self/stat")) {
  const before = cpuSeconds();
  // biome-ignore lint/correctness/noEmptyPattern: vitest wants a pattern of fixtures here, and there are none.
  afterAll(({}, file) => {
    file.meta.cpuSeconds = cpuSeconds() - before;
  });
}
