// The runner executes this module before each test file, in the file's worker.

import { existsSync } from "node:fs";
import fc from "fast-check";
import { afterAll } from "vitest";
import { treeProcessorMs } from "../base/processor-time.ts";
import { testSeed } from "./soak.ts";

declare module "vitest" {
  interface TaskMeta {
    /** The CPU time of a file's worker, and of its descendants, while the file ran. */
    cpuSeconds?: number;
  }
}

fc.configureGlobal({ seed: testSeed() });

const cpuSeconds = () => treeProcessorMs(process.pid) / 1000;

if (existsSync(`/proc/self/task/${process.pid}/children`)) {
  const before = cpuSeconds();
  // biome-ignore lint/correctness/noEmptyPattern: vitest wants a pattern of fixtures here, and there are none.
  afterAll(({}, file) => {
    file.meta.cpuSeconds = cpuSeconds() - before;
  });
}
