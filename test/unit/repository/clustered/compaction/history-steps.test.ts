import { expect, test } from "vitest";
import { neverAborted } from "../../../../../src/base/index.ts";
import { HistorySteps } from "../../../../../src/repository/clustered/compaction/clustered-housekeeping.ts";
import type { StoredVersion } from "../../../../../src/repository/index.ts";
import { deferred } from "../../../../support/base/deferred.ts";

const version = (generation: number): StoredVersion => ({ relativePath: "a", generation, packs: [], manyRefTables: false });

test.each([
  ["repack", "repack", "done", 1],
  ["repack", "graph", "done", 1],
  ["graph", "graph", "done", 1],
  ["graph", "repack", "done", 2],
  ["repack", "repack", "overtaken", 2],
  ["repack", "repack", "failed", 2],
] as const)("during a %s, a %s waits; if the first is %s, it returns the result of step %i", async (first, second, outcome, step) => {
  const steps = new HistorySteps();
  const ending = deferred<void>();
  const earlier = async () => {
    await ending.promise;
    if (outcome === "failed") throw new Error("failed");
    return outcome === "done" ? version(1) : undefined;
  };
  const running = steps.run("a", first, earlier, neverAborted).catch(() => undefined);
  let hasRun = false;
  const later = async () => {
    hasRun = true;
    return version(2);
  };
  const waiting = steps.run("a", second, later, neverAborted);
  expect(await steps.run("b", second, async () => version(3), neverAborted)).toEqual(version(3));
  expect(hasRun).toBe(false);
  ending.resolve();
  await running;
  expect([await waiting, hasRun]).toEqual([version(step), step === 2]);
});
