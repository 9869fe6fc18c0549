import { expect, test } from "vitest";
import { CodedError, neverAborted } from "../../../src/base/index.ts";
import { chooseWarmUp, type WantedRepository, WarmUp, type WarmUpDeps } from "../../../src/maintenance/index.ts";
import { createMetrics, silentLogger } from "../../../src/observability/index.ts";
import { deferred } from "../../support/base/deferred.ts";
import { SimClock } from "../../support/base/sim-clock.ts";

const repositories = (...sizes: number[]): WantedRepository[] => sizes.map((sizeBytes, i) => ({ path: `${i}.git`, sizeBytes }));

test.each([
  ["all fit", [3, 4], 7, ["0.git", "1.git"]],
  ["the first ones win", [3, 4, 1], 5, ["0.git", "2.git"]],
  ["a large one does not keep the others out", [100, 4], 10, ["1.git"]],
  ["empty repositories always fit", [10, 0, 1], 10, ["0.git", "1.git"]],
  ["nothing is wanted", [], 10, []],
])("of the repositories that a node will own, it fetches what fits: %s", (_, sizes, maxBytes, expected) => {
  expect(chooseWarmUp(repositories(...sizes), maxBytes).map(({ path }) => path)).toEqual(expected);
});

function scene(wanted: () => Promise<readonly WantedRepository[]>, warm: WarmUpDeps["warmer"]["warm"]) {
  const percents: number[] = [];
  const metrics = createMetrics();
  const deps = { clock: new SimClock(), logger: silentLogger, metrics, warmer: { warm }, find: wanted };
  return { percents, metrics, warmUp: new WarmUp({ maxBytes: 1000 }, { ...deps, onProgress: (percent) => void percents.push(percent) }) };
}

test("the progress is shown in steps of ten percent, and what failed does not stop the rest", async () => {
  const gate = deferred();
  const { percents, metrics, warmUp } = scene(
    async () => repositories(...Array<number>(25).fill(1)),
    async function* (paths) {
      for (const [i, relativePath] of paths.entries()) {
        if (i === 13) await gate.promise;
        yield { relativePath, fetchedBytes: 1, problem: i === 3 ? "repository not found" : "" };
      }
    },
  );
  const running = warmUp.run(neverAborted);
  await new Promise(setImmediate);
  expect(warmUp.check).toEqual({ name: "warm_up", ok: true, message: "13 of 25 repositories fetched" });
  expect(await metrics.expose()).toContain("gitaly_cluster_warm_up_left 12");
  expect(percents).toEqual([0, 10, 20, 30, 40, 50]);
  gate.resolve();
  await running;
  expect(percents).toEqual([0, 10, 20, 30, 40, 50, 60, 70, 80, 90, 100]);
  expect(warmUp.check.message).toBe("24 of 25 repositories fetched in 0 s");
  expect(await metrics.expose()).toContain("gitaly_cluster_warm_up_left 0");
});

test("a node that finds nothing, or cannot look, ends its warm-up at once", async () => {
  const unexpected = () => {
    throw new Error("not expected");
  };
  for (const find of [async () => [], () => Promise.reject(new CodedError("store_unavailable", "down"))]) {
    const { percents, warmUp } = scene(find, unexpected);
    await warmUp.run(neverAborted);
    expect([percents, warmUp.check.message]).toEqual([[], ""]);
  }
});
