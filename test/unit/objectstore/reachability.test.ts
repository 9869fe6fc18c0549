import { expect, test } from "vitest";
import { CodedError, neverAborted, startDeadline } from "../../../src/base/index.ts";
import { defaultManagedStoreOptions, ManagedStore } from "../../../src/objectstore/managed/managed-store.ts";
import { createMetrics } from "../../../src/observability/index.ts";
import { SimClock } from "../../support/base/sim-clock.ts";
import { simRandom } from "../../support/base/sim-random.ts";
import { MemoryObjectStore } from "../../support/storage/memory-object-store.ts";

function probed(respond: (key: string) => Promise<undefined>) {
  const clock = new SimClock();
  const metrics = createMetrics();
  const driver = new MemoryObjectStore();
  const world = { respond, requests: 0 };
  driver.get = (key) => {
    world.requests++;
    return world.respond(key);
  };
  const store = new ManagedStore(driver, defaultManagedStoreOptions, { clock, random: simRandom(1), metrics });
  const probe = async (maxAgeMs = 0) => {
    const result = store.probe(maxAgeMs, neverAborted);
    await clock.advance(3000);
    return await result;
  };
  const gauge = async () => /^gitaly_storage_answers (\d)$/m.exec(await metrics.expose())?.[1];
  return { clock, store, world, probe, gauge };
}

const silent = () => new Promise<never>(() => {});
const failing = (fields: Record<string, unknown>) => () => Promise.reject(new CodedError("store_unavailable", "refused", fields));

test("a silent store shows in the status and the metric, until a probe succeeds", async () => {
  const { store, world, probe, gauge } = probed(silent);
  expect([await probe(), store.lastError, await gauge()]).toEqual([
    "the object store does not respond",
    "the object store does not respond",
    "0",
  ]);
  world.respond = async () => undefined;
  expect([await probe(), store.lastError, await gauge()]).toEqual(["", "", "1"]);
});

test("a read whose caller gives up on a silent store shows there too", async () => {
  const { clock, store, gauge } = probed(silent);
  using deadline = startDeadline(clock, 4000);
  const read = store.get("a", 1, deadline.signal).catch(() => {});
  await clock.advance(4000);
  await read;
  expect([store.lastError, await gauge()]).toEqual(["the object store does not respond", "0"]);
  await store[Symbol.asyncDispose]();
});

test("refused credentials are a failure, and throttling is none", async () => {
  expect(await probed(failing({ answer: "403 AccessDenied", transient: false })).probe()).toBe("refused (403 AccessDenied)");
  expect(await probed(failing({ overloaded: true, transient: true })).probe()).toBe("");
});

test("a probe is retried, so a store that fails now and then counts as reached", async () => {
  const { world, probe } = probed(() => (world.requests < 4 ? failing({ transient: true })() : Promise.resolve(undefined)));
  expect(await probe()).toBe("");
  expect(await probed(failing({ transient: true })).probe()).toBe("refused");
});

test("a slow probe is no failure while other requests get responses", async () => {
  const { store, probe } = probed((key) => (key === "a" ? Promise.resolve(undefined) : silent()));
  const [result] = await Promise.all([probe(), store.get("a", 1, neverAborted)]);
  expect(result).toBe("");
});

test("a recent response saves the probe's request", async () => {
  const { store, world, probe } = probed(async () => undefined);
  await store.get("a", 1, neverAborted);
  expect([await probe(2000), world.requests]).toEqual(["", 1]);
  expect([await probe(2000), world.requests]).toEqual(["", 2]);
});
