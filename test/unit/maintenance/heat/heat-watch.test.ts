import { expect, test, vi } from "vitest";
import { CodedError, sharedAbortController } from "../../../../src/base/index.ts";
import { HeatWatch, type HeatWatchDeps } from "../../../../src/maintenance/index.ts";
import { noMetrics, silentLogger } from "../../../../src/observability/index.ts";
import { SimClock } from "../../../support/base/sim-clock.ts";
import { simRandom } from "../../../support/base/sim-random.ts";

/** A node that owns `a.git` among five, which 16 calls read at once from the start. */
function scene(more: Partial<HeatWatchDeps> = {}) {
  const clock = new SimClock();
  const reads = new Map([["a.git", 16]]);
  const told: string[] = [];
  const prepared: string[] = [];
  let owners = 1;
  const stop = sharedAbortController();
  const deps: HeatWatchDeps = {
    meter: { sample: () => new Map([...reads].map(([path, count]) => [path, count / owners])) },
    ownersOf: () => ({ owners, usualOwners: 1, nodes: 5 }),
    prepare: async (path, replicas) => void prepared.push(`${path} ${replicas}`),
    publish: async (hot) => {
      owners = hot[0]?.replicas ?? 1;
      told.push(hot.map(({ path, replicas }) => `${path} ${replicas}`).join());
    },
    ...{ clock, random: simRandom(1), logger: silentLogger, metrics: noMetrics },
    ...more,
  };
  const running = new HeatWatch({ hotReads: 8, maxReplicas: 8 }, deps).task?.run(stop.signal);
  const end = async () => {
    stop.abort(new Error("stop"));
    await running;
  };
  return { clock, reads, told, prepared, end };
}

test("a hot repository gets more owners, which fetch it first, and loses them when the heat is gone", async () => {
  const { clock, reads, told, prepared, end } = scene();
  await clock.advance(10_000);
  expect([prepared, told]).toEqual([["a.git 4"], ["a.git 4"]]);
  await clock.advance(5 * 60_000);
  // Only renewed, since the others forget it after a minute.
  expect(new Set(told)).toEqual(new Set(["a.git 4"]));
  expect(told.length).toBeGreaterThan(5);
  reads.set("a.git", 0);
  await clock.advance(10_000);
  expect(told.at(-1)).toBe("");
  const { length } = told;
  await clock.advance(5 * 60_000);
  expect(told).toHaveLength(length);
  expect(prepared).toHaveLength(1);
  await end();
});

test("others hear of it only when the new owners are ready, or have had their time", async () => {
  const { clock, told, end } = scene({
    prepare: (_path, _replicas, signal) => new Promise((_, reject) => signal.addEventListener("abort", () => reject(signal.reason))),
  });
  await clock.advance(4 * 60_000);
  expect(told.filter((text) => text !== "")).toEqual([]);
  await clock.advance(2 * 60_000);
  expect(told.at(-1)).toBe("a.git 4");
  await end();
});

test("what could not be told is told later, and a node that does not own a repository has no say", async () => {
  let isDown = true;
  const told: number[] = [];
  const publish: HeatWatchDeps["publish"] = async (hot) => {
    if (isDown) throw new CodedError("database_unavailable", "down");
    told.push(hot.length);
  };
  const { clock, end } = scene({ publish });
  await clock.advance(20_000);
  isDown = false;
  await clock.advance(5000);
  expect(told).toEqual([1]);
  await end();
  const foreign = scene({ ownersOf: () => undefined });
  await foreign.clock.advance(60_000);
  expect(foreign.told).toEqual([]);
  await foreign.end();
});

test("a node that stops takes no further sample", async () => {
  const sample = vi.fn(() => new Map());
  await scene({ meter: { sample } }).end();
  expect(sample).not.toHaveBeenCalled();
});
