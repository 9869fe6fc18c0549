import { expect, test } from "vitest";
import { type Clock, CodedError, neverAborted, systemClock } from "../../../src/base/index.ts";
import { ExpirySweep, GarbageSweep } from "../../../src/maintenance/index.ts";
import { createMetrics, noMetrics, silentLogger } from "../../../src/observability/index.ts";
import { SimClock } from "../../support/base/sim-clock.ts";
import { noJitter } from "../../support/base/sim-random.ts";
import { sweepOfAllPools } from "../../support/maintenance/sweep-parts.ts";

function expiry(remove: (path: string) => Promise<void>) {
  const paths = Array.from({ length: 20 }, (_, i) => String(i));
  return new ExpirySweep({
    clock: systemClock,
    random: noJitter,
    logger: silentLogger,
    isMine: () => true,
    expired: async () => paths,
    remove,
  });
}

const addChecksums = async () => 0;
const settled = { deleted: 0, deletedBytes: 0, heldBack: 0, unaccounted: 0, isClean: true, lacksChecksums: false };
const intervals = { intervalMs: 1, fullPassIntervalMs: 1 };

test("an expired repository that cannot be removed does not keep the others", async () => {
  const removed: string[] = [];
  const sweep = expiry(async (path) => {
    if (path === "0") throw new CodedError("corrupt", "a generation record is damaged");
    removed.push(path);
  });
  await sweep.sweep(neverAborted);
  expect(removed).toHaveLength(19);
});

test("expired repositories wait while the store does not answer", async () => {
  let asked = 0;
  const sweep = expiry(async () => {
    asked++;
    throw new CodedError("store_unavailable", "the object store does not answer");
  });
  await expect(sweep.sweep(neverAborted)).rejects.toMatchObject({ code: "store_unavailable" });
  expect(asked).toBeLessThan(20);
});

test("a search for garbage pauses while the store does not answer, then goes on with the next pool", async () => {
  const events: (string | number)[] = [];
  const clock: Clock = { ...systemClock, sleep: async (ms) => void events.push(ms) };
  const failures: Record<string, CodedError> = {
    a: new CodedError("store_unavailable", "the object store does not answer"),
    b: new CodedError("corrupt", "a generation record is damaged"),
  };
  const sweepPool = async (poolId: string) => {
    events.push(poolId);
    if (failures[poolId]) throw failures[poolId];
    return settled;
  };
  const pools = async function* () {
    yield ["a"];
    yield ["b", "c"];
  };
  const parts = { ...sweepOfAllPools(clock), metrics: noMetrics };
  await new GarbageSweep(intervals, { ...parts, storage: { pools, sweepPool, addChecksums } }).sweep(neverAborted);
  expect(events).toEqual(["a", 60_000, "b", "c"]);
});

test("the age of the last search begins again after a whole search, and not after one that was cut off", async () => {
  const clock = new SimClock();
  const metrics = createMetrics();
  let down = true;
  const pools = async function* () {
    if (down) throw new CodedError("store_unavailable", "the object store does not answer");
    yield ["a"];
  };
  const storage = { pools, addChecksums, sweepPool: async () => settled };
  const sweep = new GarbageSweep(intervals, { ...sweepOfAllPools(clock), metrics, storage });
  await clock.advance(5000);
  await expect(sweep.sweep(neverAborted)).rejects.toMatchObject({ code: "store_unavailable" });
  expect(await metrics.expose()).toContain("gitaly_storage_collection_age_seconds 5\n");
  down = false;
  await sweep.sweep(neverAborted);
  expect(await metrics.expose()).toContain("gitaly_storage_collection_age_seconds 0\n");
});
