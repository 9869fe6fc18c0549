import { expect, test } from "vitest";
import { abortable, neverAborted, systemClock } from "../../../src/base/index.ts";
import type { Generation, RepositoryStorage } from "../../../src/storage/index.ts";
import { slotKey } from "../../../src/storage/records/keys.ts";
import { deferred } from "../../support/base/deferred.ts";
import { MemoryObjectStore } from "../../support/storage/memory-object-store.ts";
import { overtake, provenStorage, push, refsOf } from "../../support/storage/scratch-storage.ts";

const create = (storage: RepositoryStorage) => storage.create("a", { objectFormat: "sha1", head: "refs/heads/main" }, neverAborted);

/** Pushes `count` branches, each in a generation of its own. */
async function advance(storage: RepositoryStorage, base: Generation, count: number): Promise<Generation> {
  let generation = base;
  for (let i = 0; i < count; i++) generation = (await push(storage, generation, [`b${generation.n} 0 1`])).generation;
  return generation;
}

test("a lost race costs two requests, and a node that is far behind probes for the newest generation", async () => {
  const store = new MemoryObjectStore();
  await using ahead = provenStorage(store);
  const base = await create(ahead);
  const second = await advance(ahead, base, 1);
  const requestsOfPush = async () => {
    const own = new MemoryObjectStore({}, store.objects);
    await using behind = provenStorage(own);
    const { generation } = await push(behind, base, [`late-${own.objects.size} 0 1`]);
    return { generation, requests: own.requests.map(({ op }) => op).join(" ") };
  };
  const near = await requestsOfPush();
  expect(near.requests).toBe("create get create");
  expect(near.generation.parentDigest).toBe(second.digest);
  await advance(ahead, near.generation, 3);
  // After two lost slots, it looks for the newest generation first.
  expect((await requestsOfPush()).requests).toBe(`create get create get ${"get ".repeat(8)}create`);
});

test("a node that knows a removed repository accepts a push to the one that took its place", async () => {
  const store = new MemoryObjectStore();
  await using storage = provenStorage(store);
  await create(storage);
  await using other = provenStorage(new MemoryObjectStore({}, store.objects));
  await other.newest("a", neverAborted);
  await storage.remove("a", neverAborted);
  const base = await create(storage);
  expect((await push(other, base, ["main 0 1"])).results).toMatchObject([{ status: "ok" }]);
});

test("a push whose base has lost its ref tables to the collector goes on from the newest generation", async () => {
  const store = new MemoryObjectStore();
  const options = { inlineRefTableBytes: 0 };
  await using storage = provenStorage(store, options);
  const { generation: old } = await push(storage, await create(storage), ["main 0 1"]);
  const { generation: next } = await push(storage, old, ["main 1 2"]);
  const drop = ({ poolId, refTables }: Generation) => {
    for (const { name } of refTables) expect(store.objects.delete(`pools/${poolId}/p/${name}`)).toBe(true);
  };
  drop(old);
  await using other = provenStorage(new MemoryObjectStore({}, store.objects), options);
  const { generation, results } = await push(other, old, ["dev 0 1"]);
  expect([generation.n, results[0]?.status]).toEqual([next.n + 1, "ok"]);
  expect(await refsOf(other, generation)).toEqual(["dev 1", "main 2"]);
  // Nothing collects the tables of the newest generation.
  drop(generation);
  await using third = provenStorage(new MemoryObjectStore({}, store.objects), options);
  await expect(push(third, generation, ["dev 1 2"])).rejects.toMatchObject({ code: "artifact_missing" });
});

test("connectivity is checked once after a prune, however many races the push loses then", async () => {
  let races = 2;
  const store = new MemoryObjectStore();
  const intercept = async (op: string, key: string) => {
    const newest = (await ahead.newest("a", neverAborted)) as Generation;
    if (op === "create" && key === slotKey("p.a", newest.n + 1) && races-- > 0) await advance(ahead, newest, 1);
    return undefined;
  };
  await using ahead = provenStorage(store);
  await using storage = provenStorage(new MemoryObjectStore({ intercept }, store.objects));
  const base = await create(ahead);
  overtake(store, base, { pruneEpoch: 1 });
  const asked: number[] = [];
  const disconnected = async (on: Generation) => {
    asked.push(on.n);
    return [];
  };
  expect((await push(storage, base, ["main 0 1"], { disconnected })).generation.n).toBe(5);
  expect(asked).toEqual([2]);
});

test("a connectivity check ends when its client leaves, and when the commit has no time left", async () => {
  const store = new MemoryObjectStore();
  let fire = () => {};
  const timer = (_ms: number, fn: () => void) => {
    fire = fn;
    return { [Symbol.dispose]: () => {} };
  };
  await using storage = provenStorage(store, {}, { clock: { ...systemClock, timer } });
  const base = await create(storage);
  overtake(store, base, { pruneEpoch: 1 });
  const check = () => {
    const started = deferred();
    const ended = deferred<unknown>();
    const disconnected = async (_base: Generation, _updates: unknown, signal: AbortSignal) => {
      started.resolve();
      return await abortable(new Promise<never>(() => {}), signal).finally(() => ended.resolve(signal.reason));
    };
    return { started: started.promise, ended: ended.promise, disconnected };
  };
  const caller = new AbortController();
  const first = check();
  const left = push(storage, base, ["main 0 1"], { signal: caller.signal, disconnected: first.disconnected });
  await first.started;
  caller.abort(new Error("left"));
  expect(await first.ended).toEqual(new Error("left"));
  expect((await left).results).toMatchObject([{ status: "unknown" }]);

  const second = check();
  const late = expect(push(storage, base, ["main 0 1"], { disconnected: second.disconnected })).rejects.toMatchObject({
    code: "store_unavailable",
    retryAfterMs: 1000,
  });
  await second.started;
  fire();
  await second.ended;
  await late;
});
