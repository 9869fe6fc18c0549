import { expect, test } from "vitest";
import { neverAborted } from "../../../../src/base/index.ts";
import { defaultManagedStoreOptions, ManagedStore } from "../../../../src/objectstore/managed/managed-store.ts";
import { noMetrics, silentLogger } from "../../../../src/observability/index.ts";
import { storeMaintenanceTasks } from "../../../../src/server/clustered/run-tasks.ts";
import { SimClock } from "../../../support/base/sim-clock.ts";
import { simRandom } from "../../../support/base/sim-random.ts";
import { MemoryObjectStore } from "../../../support/storage/memory-object-store.ts";
import { provenStorage } from "../../../support/storage/scratch-storage.ts";

async function setUp() {
  const clock = new SimClock();
  const deps = { clock, random: simRandom(1), metrics: noMetrics, logger: silentLogger };
  const scene = { down: false, sweeps: 0 };
  const driver = new MemoryObjectStore({ intercept: () => (scene.down ? "dropped" : undefined) });
  const store = new ManagedStore(
    Object.assign(driver, {
      removeStaleUploads: async () => {
        scene.sweeps++;
        return 0;
      },
    }),
    defaultManagedStoreOptions,
    deps,
  );
  const storage = provenStorage(store, {}, deps);
  const stop = new AbortController();
  const tending = Promise.all(storeMaintenanceTasks({ ...deps, store, storage }).map((task) => task.run(stop.signal)));
  return {
    clock,
    scene,
    store,
    storage,
    [Symbol.asyncDispose]: async () => {
      stop.abort(new Error("stopped"));
      await tending;
      expect(clock.pending).toBe(0);
    },
  };
}

test("a store that took no writes when the node started is used for writes soon after it takes them", async () => {
  await using node = await setUp();
  node.storage.setHealth({ state: "read_only", message: "the store refuses writes: EROFS", code: "store_refuses_writes" });
  await node.clock.advance(60_000);
  expect(node.storage.health.state).toBe("proven");
});

test("what remains of cut-off uploads is removed at the start and once a day", async () => {
  await using node = await setUp();
  await node.clock.advance(60_000);
  expect(node.scene.sweeps).toBe(1);
  await node.clock.advance(48 * 3_600_000);
  expect(node.scene.sweeps).toBe(3);
});

test("an idle node forgets a failure of the store soon after the store is back", async () => {
  await using node = await setUp();
  node.scene.down = true;
  await expect(node.clock.until(node.store.get("a", 1, neverAborted))).rejects.toMatchObject({ code: "store_unavailable" });
  expect(node.storage.health.lastError).toBe("injected fault");
  node.scene.down = false;
  await node.clock.advance(60_000);
  expect(node.storage.health.lastError ?? "").toBe("");
});
