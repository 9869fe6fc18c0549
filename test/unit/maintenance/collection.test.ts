import { expect, test } from "vitest";
import { CodedError, neverAborted } from "../../../src/base/index.ts";
import { ExpirySweep, GarbageSweep } from "../../../src/maintenance/index.ts";
import { createMetrics, silentLogger } from "../../../src/observability/index.ts";
import { SimClock } from "../../support/base/sim-clock.ts";
import { noJitter } from "../../support/base/sim-random.ts";
import { sweepOfAllPools } from "../../support/maintenance/sweep-parts.ts";

const minute = 60_000;

function garbageSweep(clock: SimClock, broken: readonly string[] = []) {
  const collected: string[] = [];
  const storage = {
    pools: async function* () {
      yield ["a1", "b1", "a2"];
      yield ["a3"];
    },
    addChecksums: async () => 0,
    sweepPool: async (poolId: string) => {
      collected.push(poolId);
      if (broken.includes(poolId)) throw new CodedError("corrupt", "a record is damaged");
      return { deleted: 1, deletedBytes: 10, heldBack: 0, unaccounted: 2, isClean: true, lacksChecksums: false };
    },
  };
  const isMine = (poolId: string) => poolId.startsWith("a");
  const metrics = createMetrics();
  const deps = { ...sweepOfAllPools(clock), storage, isMine, metrics };
  return { collected, metrics, sweep: new GarbageSweep({ intervalMs: 60 * minute, fullPassIntervalMs: 1 }, deps) };
}

test("a node collects its own pools, and a broken one does not keep it from the others", async () => {
  const { collected, sweep } = garbageSweep(new SimClock(), ["a1"]);
  await sweep.sweep(neverAborted);
  expect(collected).toEqual(["a1", "a2", "a3"]);
});

test("the task fails only if no pool could be collected", async () => {
  await garbageSweep(new SimClock(), ["a1", "a2"]).sweep.task.runOnce();
  await expect(garbageSweep(new SimClock(), ["a1", "a2", "a3"]).sweep.task.runOnce()).rejects.toMatchObject({ code: "corrupt" });
});

test("the gauge shows what the last sweep could not account for", async () => {
  const { metrics, sweep } = garbageSweep(new SimClock());
  await sweep.sweep(neverAborted);
  await sweep.sweep(neverAborted);
  expect(await metrics.expose()).toContain("gitaly_storage_unaccounted_files 6\n");
});

test("sweeps begin a while after the start and then follow each other at the interval, until the node stops", async () => {
  const clock = new SimClock();
  const { collected, sweep } = garbageSweep(clock);
  const stop = new AbortController();
  const running = sweep.task.run(stop.signal);
  await clock.advance(4 * minute);
  expect(collected).toHaveLength(0);
  await clock.advance(12 * minute);
  expect(collected).toHaveLength(3);
  await clock.advance(70 * minute);
  expect(collected).toHaveLength(6);
  stop.abort();
  await running;
});

test("one node removes what is expired, again and again, and a database that is down does not end that", async () => {
  const clock = new SimClock();
  const removed: string[] = [];
  let isMine = false;
  let isDown = true;
  const sweep = new ExpirySweep({
    random: noJitter,
    expired: async () => {
      if (isDown) throw new CodedError("database_unavailable", "down");
      return Array.from({ length: 20 }, (_, i) => `r${i}`);
    },
    remove: async (path) => void removed.push(path),
    isMine: () => isMine,
    clock,
    logger: silentLogger,
  });
  const stop = new AbortController();
  const running = sweep.task.run(stop.signal);
  await clock.advance(minute);
  isMine = true;
  await clock.advance(minute);
  expect(removed).toEqual([]);
  isDown = false;
  await clock.advance(minute / 2);
  expect(removed).toHaveLength(20);
  stop.abort();
  await running;
});
