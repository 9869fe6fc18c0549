import { expect, test } from "vitest";
import { abortable, type Clock, neverAborted } from "../../../src/base/index.ts";
import { silentLogger } from "../../../src/observability/index.ts";
import { type Generation, newestRecordFormat, type RepositoryStorage } from "../../../src/storage/index.ts";
import { type MemoryFault, MemoryObjectStore, type StoreOp } from "../../support/storage/memory-object-store.ts";
import { overtake, provenStorage, push, refsOf } from "../../support/storage/scratch-storage.ts";

/** A clock on which pauses take no time and timers fire when the test calls `fire`. */
function handClock(): Clock & { fire: () => void } {
  const timers = new Set<() => void>();
  return {
    now: () => 0,
    monotonic: () => 0,
    sleep: async (_ms, signal) => {
      await new Promise((resolve) => setImmediate(resolve));
      signal.throwIfAborted();
    },
    timer: (_ms, fn) => {
      timers.add(fn);
      return { [Symbol.dispose]: () => void timers.delete(fn) };
    },
    fire: () => {
      for (const fn of [...timers]) {
        timers.delete(fn);
        fn();
      }
    },
  };
}

/** A store whose next requests go wrong as listed, and a storage on it with one repository. */
async function setUp(logger = silentLogger, sharedRecordFormat = () => newestRecordFormat) {
  const clock = handClock();
  const faults: { op: StoreOp; fault: MemoryFault; land?: () => void }[] = [];
  let always: ((op: StoreOp) => MemoryFault | undefined) | undefined;
  const store = new MemoryObjectStore({
    intercept: (op) => {
      const next = faults[0];
      if (next?.op !== op) return always?.(op);
      faults.shift();
      next.land?.();
      return next.fault;
    },
  });
  const storage = provenStorage(store, {}, { clock, logger, sharedRecordFormat });
  const base = await storage.create("a", { objectFormat: "sha1", head: "refs/heads/main" }, neverAborted);
  store.requests.splice(0);
  return { clock, faults, store, storage, base, setAlways: (fn: typeof always) => (always = fn) };
}
const newest = async (storage: RepositoryStorage) => (await storage.newest("a", neverAborted)) as Generation;
const creates = (store: MemoryObjectStore) => store.requests.filter(({ op }) => op === "create").map(({ key }) => key);

test("a create that was applied but not answered is found by reading the slot and reported once", async () => {
  const { faults, store, storage, base } = await setUp();
  faults.push({ op: "create", fault: "lostReply" });
  const { results, generation } = await push(storage, base, ["main 0 1"]);
  expect(results).toMatchObject([{ status: "ok" }]);
  expect(generation.n).toBe(2);
  expect(store.requests.map(({ op }) => op)).toEqual(["create", "get"]);
  expect(await newest(storage)).toEqual(generation);
});

test("a create that was not applied is sent again, byte for byte, to the same slot", async () => {
  const { faults, store, storage, base } = await setUp();
  faults.push({ op: "create", fault: "dropped" }, { op: "create", fault: "dropped" });
  expect((await push(storage, base, ["main 0 1"])).generation.n).toBe(2);
  expect(new Set(creates(store)).size).toBe(1);
  expect(creates(store)).toHaveLength(3);
});

test("a retry that finds its own first attempt, applied late, has won", async () => {
  const { faults, store, storage, base } = await setUp();
  faults.push({ op: "create", fault: "late" });
  faults.push({ op: "create", fault: "lostReply", land: () => store.landLate() });
  const { results, generation } = await push(storage, base, ["main 0 1"]);
  expect(results).toMatchObject([{ status: "ok" }]);
  expect(await newest(storage)).toEqual(generation);
});

test("a create of unknown outcome whose slot another writer won is merged onto the winner", async () => {
  const { faults, store, storage, base } = await setUp();
  await using rival = provenStorage(new MemoryObjectStore({}, store.objects));
  await push(rival, base, ["other 0 2"]);
  faults.push({ op: "create", fault: "lostReply" });
  const { results, generation } = await push(storage, base, ["main 0 1"]);
  expect(results).toMatchObject([{ status: "ok" }]);
  expect(generation.n).toBe(3);
  expect(await refsOf(storage, generation)).toEqual(["main 1", "other 2"]);
});

test("reads of an unresolved slot are repeated while they fail", async () => {
  const { faults, storage, base } = await setUp();
  faults.push({ op: "create", fault: "lostReply" }, { op: "get", fault: "dropped" }, { op: "get", fault: "dropped" });
  expect((await push(storage, base, ["main 0 1"])).results).toMatchObject([{ status: "ok" }]);
});

test("after the timeout a record without changes fills the slot, so that a refused push cannot be applied later", async () => {
  const { clock, store, storage, base, setAlways } = await setUp();
  let count = 0;
  setAlways((op) => {
    if (op !== "create" || count > 5) return undefined;
    if (++count === 5) clock.fire();
    return "late";
  });
  await expect(push(storage, base, ["main 0 1"])).rejects.toMatchObject({ code: "store_unavailable" });
  store.landLate();
  const after = await newest(storage);
  expect(after).toMatchObject({ n: 2, packs: [] });
  expect(await refsOf(storage, after)).toEqual([]);
  expect((await push(storage, after, ["main 0 1"])).results).toMatchObject([{ status: "ok" }]);
});

test("if the record without changes cannot be encoded, the outcome stays unknown", async () => {
  let count = 0;
  const { clock, store, storage, base, setAlways } = await setUp(silentLogger, () => {
    if (count > 0) throw new Error("no format");
    return newestRecordFormat;
  });
  setAlways((op) => {
    if (op !== "create") return undefined;
    if (++count === 1) clock.fire();
    return "late";
  });
  expect((await push(storage, base, ["main 0 1"])).results).toMatchObject([{ status: "unknown" }]);
  store.landLate();
  expect(await refsOf(storage, await newest(storage))).toHaveLength(1);
});

test("a push that is found in its slot after the timeout is ok", async () => {
  const { clock, store, storage, base, setAlways } = await setUp();
  let count = 0;
  setAlways((op) => {
    if (op !== "create") return undefined;
    if (++count === 3) clock.fire();
    if (count === 4) store.landLate();
    return count < 4 ? "late" : undefined;
  });
  expect((await push(storage, base, ["main 0 1"])).results).toMatchObject([{ status: "ok" }]);
  expect(await refsOf(storage, await newest(storage))).toEqual(["main 1"]);
});

test("after the timeout a push is refused if another writer has its slot", async () => {
  const { clock, faults, store, storage, base } = await setUp();
  let winner: Generation | undefined;
  const land = () => {
    winner = overtake(store, base);
    clock.fire();
  };
  faults.push({ op: "create", fault: "late", land });
  await expect(push(storage, base, ["main 0 1"])).rejects.toMatchObject({ code: "store_unavailable" });
  store.landLate();
  expect(await newest(storage)).toEqual(winner);
});

test("if the slot cannot be read, every push of the group gets the status unknown", async () => {
  const warnings: unknown[] = [];
  const { clock, store, storage, base, setAlways } = await setUp({
    ...silentLogger,
    warn: (_message, { relativePath, generation } = {}) => void warnings.push({ relativePath, generation }),
  });
  let silent = 0;
  setAlways(() => {
    if (++silent % 10 === 0) clock.fire();
    return "late";
  });
  const results = await Promise.all([push(storage, base, ["main 0 1"]), push(storage, base, ["dev 0 2"])]);
  for (const { results: verdicts } of results) {
    expect(verdicts).toMatchObject([{ status: "unknown", reason: expect.stringContaining("outcome unknown") }]);
  }
  expect(warnings).toEqual([{ relativePath: "a", generation: 2 }]);
  setAlways(undefined);
  store.landLate();
  expect(await refsOf(storage, await newest(storage))).toEqual(["dev 2", "main 1"]);
});

test("a push that its client abandons in the queue is not written; one that is being written is unknown", async () => {
  let release = () => {};
  const store = new MemoryObjectStore({
    intercept: async (op, key) => {
      if (op === "create" && key.endsWith("d")) await new Promise<void>((resolve) => (release = resolve));
      return undefined;
    },
  });
  await using storage = provenStorage(store);
  const base = await storage.create("a", { objectFormat: "sha1", head: "refs/heads/main" }, neverAborted);
  const [writing, waiting] = [new AbortController(), new AbortController()];
  const first = push(storage, base, ["one 0 1"], { signal: writing.signal });
  await new Promise((resolve) => setImmediate(resolve));
  const second = push(storage, base, ["two 0 1"], { signal: waiting.signal });
  await new Promise((resolve) => setImmediate(resolve));
  writing.abort(new Error("left"));
  waiting.abort(new Error("left"));
  expect((await first).results).toMatchObject([{ status: "unknown" }]);
  await expect(second).rejects.toThrow("left");
  release();
  await storage[Symbol.asyncDispose]();
  await using later = provenStorage(new MemoryObjectStore({}, store.objects));
  expect(await refsOf(later, await newest(later))).toEqual(["one 1"]);
});

test("a create or removal of unknown outcome fails with outcome_unknown", async () => {
  const { clock, storage, setAlways } = await setUp();
  let silent = 0;
  setAlways((op) => {
    if (op === "create" && ++silent % 5 === 0) clock.fire();
    return op === "create" ? "dropped" : undefined;
  });
  await expect(storage.remove("a", neverAborted)).rejects.toMatchObject({ code: "outcome_unknown" });
  await expect(storage.create("b", { objectFormat: "sha1", head: "refs/heads/main" }, neverAborted)).rejects.toMatchObject({
    code: "outcome_unknown",
  });
});

test("a store that does not answer in time is named as the cause, for pushes and other changes", async () => {
  class SilentStore extends MemoryObjectStore {
    silent = false;
    override get(...[key, maxBytes, signal]: Parameters<MemoryObjectStore["get"]>): Promise<Uint8Array | undefined> {
      return this.silent ? abortable(new Promise(() => {}), signal) : super.get(key, maxBytes, signal);
    }
  }
  const clock = handClock();
  const store = new SilentStore();
  const storage = provenStorage(store, {}, { clock });
  const base = await storage.create("a", { objectFormat: "sha1", head: "refs/heads/main" }, neverAborted);
  store.silent = true;
  // This push must read the newest generation before it is refused.
  const pushing = expect(push(storage, base, ["main 1 2"])).rejects.toMatchObject({ code: "store_unavailable" });
  const removing = expect(storage.remove("a", neverAborted)).rejects.toMatchObject({ code: "store_unavailable" });
  await clock.sleep(0, neverAborted);
  clock.fire();
  await Promise.all([pushing, removing]);
});
