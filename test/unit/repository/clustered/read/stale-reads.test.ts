import { expect, test } from "vitest";
import { neverAborted } from "../../../../../src/base/index.ts";
import type { VersionPin } from "../../../../../src/cache/index.ts";
import { defaultManagedStoreOptions, ManagedStore } from "../../../../../src/objectstore/managed/managed-store.ts";
import { noMetrics } from "../../../../../src/observability/index.ts";
import { StaleReads } from "../../../../../src/repository/clustered/read/stale-reads.ts";
import type { Generation } from "../../../../../src/storage/index.ts";
import { SimClock } from "../../../../support/base/sim-clock.ts";
import { simRandom } from "../../../../support/base/sim-random.ts";
import { MemoryObjectStore } from "../../../../support/storage/memory-object-store.ts";
import { provenStorage, push } from "../../../../support/storage/scratch-storage.ts";

const never = new Promise<never>(() => {});

/** Two nodes in virtual time. The store answers the first one only while `down` is false. */
async function setUp() {
  const clock = new SimClock();
  const scene = { down: false };
  const objects = new Map();
  const deps = { clock, random: simRandom(1), metrics: noMetrics };
  const driver = new MemoryObjectStore({ intercept: () => (scene.down ? never : undefined) }, objects);
  const store = new ManagedStore(driver, defaultManagedStoreOptions, deps);
  const storage = provenStorage(store, {}, deps);
  const other = provenStorage(new MemoryObjectStore({}, objects), { writer: "node-b" }, deps);
  const lease = async (generation: Generation) => ({ generation }) as VersionPin;
  const cache = {
    acquireGeneration: lease,
    acquire: async (path: string, signal: AbortSignal) => await lease((await storage.newest(path, signal)) as Generation),
  };
  const reads = new StaleReads({ storage, cache, clock });
  /** Reads a repository: the generation, its age in seconds if it is stale, and how long the read took. */
  const read = async (path = "a") => {
    const startedMs = clock.monotonic();
    const { pin, staleMs } = await clock.until(reads.acquire(path, neverAborted));
    return { n: pin.generation.n, stale: staleMs && Math.round(staleMs / 1000), seconds: (clock.monotonic() - startedMs) / 1000 };
  };
  const base = await other.create("a", { objectFormat: "sha1", head: "refs/heads/main" }, neverAborted);
  return { clock, scene, driver, storage, other, base, read, reads };
}

test("a read gets the newest version while the store answers, and the last known one, marked with its age, while it does not", async () => {
  const { clock, scene, other, base, read } = await setUp();
  expect(await read()).toEqual({ n: 1, stale: undefined, seconds: 0 });
  await push(other, base, ["main 0 1"]);
  await clock.advance(60_000);
  scene.down = true;
  expect(await read()).toEqual({ n: 1, stale: 63, seconds: 3 });
  scene.down = false;
  expect(await read()).toEqual({ n: 2, stale: undefined, seconds: 0 });
});

test("reads wait only until the store counts as down, and get the newest version soon after it is back", async () => {
  const { clock, scene, read } = await setUp();
  await read();
  scene.down = true;
  const waits: number[] = [];
  for (let i = 0; i < 8; i++) waits.push((await read()).seconds);
  expect(waits).toEqual([3, 3, 3, 3, 3, 0, 0, 0]);
  scene.down = false;
  await clock.advance(7000);
  expect(await read()).toEqual({ n: 1, stale: undefined, seconds: 0 });
});

test("a repository that this node never read, or knows to be removed, is unavailable during an outage", async () => {
  const { clock, scene, storage, other, read, reads } = await setUp();
  await other.create("b", { objectFormat: "sha1", head: "refs/heads/main" }, neverAborted);
  await read();
  await clock.until(storage.remove("a", neverAborted));
  scene.down = true;
  for (const path of ["a", "b"]) {
    await expect(clock.until(reads.acquire(path, neverAborted))).rejects.toMatchObject({ code: "store_unavailable" });
  }
});

test("a caller gets no version that is older than it accepts", async () => {
  const { clock, scene, read, reads } = await setUp();
  await read();
  await clock.advance(60_000);
  scene.down = true;
  await expect(clock.until(reads.acquire("a", neverAborted, 30_000))).rejects.toMatchObject({ code: "store_unavailable" });
  expect(await clock.until(reads.acquire("a", neverAborted, 90_000))).toMatchObject({ staleMs: expect.any(Number) });
});

test("a read that its caller gives up ends at once", async () => {
  const { clock, scene, read, reads } = await setUp();
  await read();
  scene.down = true;
  const caller = new AbortController();
  const reading = expect(reads.acquire("a", caller.signal)).rejects.toThrow("the caller left");
  await clock.advance(1000);
  caller.abort(new Error("the caller left"));
  await reading;
});
