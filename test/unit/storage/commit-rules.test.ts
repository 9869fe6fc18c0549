import { expect, test } from "vitest";
import { CodedError, neverAborted, systemClock } from "../../../src/base/index.ts";
import type { Generation, RepositoryStorage } from "../../../src/storage/index.ts";
import { GenerationReader } from "../../../src/storage/records/generation-reader.ts";
import { slotKey } from "../../../src/storage/records/keys.ts";
import { tempDir } from "../../support/base/temp-dir.ts";
import { MemoryObjectStore } from "../../support/storage/memory-object-store.ts";
import { localPack, oid, overtake, provenStorage, push, refsOf } from "../../support/storage/scratch-storage.ts";

const create = (storage: RepositoryStorage) => storage.create("a", { objectFormat: "sha1", head: "refs/heads/main" }, neverAborted);

test("uploads may be one collection epoch older than the generation that names them, not two", async () => {
  const store = new MemoryObjectStore();
  await using storage = provenStorage(store);
  const base = await create(storage);
  const once = overtake(store, base, { gcEpoch: 1, bumpGen: 2 });
  const { generation, results } = await push(storage, base, ["main 0 1"]);
  expect([generation.n, generation.gcEpoch, results[0]?.status]).toEqual([3, once.gcEpoch, "ok"]);
  overtake(store, generation, { gcEpoch: 2, bumpGen: 4 });
  await expect(push(storage, base, ["dev 0 1"])).rejects.toMatchObject({ code: "conflict" });
  expect(await refsOf(storage, (await storage.newest("a", neverAborted)) as Generation)).toEqual(["main 1"]);
});

test("objects without refs stay, also beside a push that is refused", async () => {
  await using dir = await tempDir();
  await using storage = provenStorage(new MemoryObjectStore());
  const base = await create(storage);
  const [kept, refused] = [await localPack(dir.path, "kept"), await localPack(dir.path, "refused")];
  const [{ generation, results }] = await Promise.all([
    push(storage, base, [], { packs: [kept] }),
    push(storage, base, ["main 1 2"], { packs: [refused] }),
  ]);
  expect([generation.n, generation.packs.length, results]).toEqual([base.n + 1, 1, []]);
  expect(await refsOf(storage, generation)).toEqual([]);
});

test("connectivity is checked again if the repository was pruned since, even with the same packs", async () => {
  const store = new MemoryObjectStore();
  await using storage = provenStorage(store);
  const base = await create(storage);
  overtake(store, base, { pruneEpoch: 1 });
  const asked: number[] = [];
  const disconnected = async (on: Generation) => {
    asked.push(on.pruneEpoch);
    return ["refs/heads/main"];
  };
  const { results } = await push(storage, base, ["main 0 1"], { disconnected });
  expect(results).toMatchObject([{ status: "rejected", reason: "missing necessary objects" }]);
  expect(asked).toEqual([1]);
});

test("a ref table made for one base is not used on another, and no artifact's name is used twice", async () => {
  await using dir = await tempDir();
  let overtaken = false;
  const puts: string[] = [];
  const store = new MemoryObjectStore({
    intercept: async (op, key) => {
      if (op === "put") puts.push(key);
      if (op === "create" && key === slotKey("p.a", 2) && !overtaken) {
        overtaken = true;
        await push(other, base, ["theirs 0 2"]);
      }
      return undefined;
    },
  });
  await using storage = provenStorage(store, { inlineRefTableBytes: 0 });
  await using other = provenStorage(
    new MemoryObjectStore({ intercept: (op, key) => void (op === "put" && puts.push(key)) }, store.objects),
    {
      inlineRefTableBytes: 0,
    },
  );
  const base = await create(storage);
  const first = await push(storage, base, ["ours 0 1"], { packs: [await localPack(dir.path, "one")] });
  expect(overtaken).toBe(true);
  expect(await refsOf(storage, first.generation)).toEqual(["ours 1", "theirs 2"]);
  // The same table again, by other transactions.
  const { generation } = await push(storage, first.generation, ["ours 1 3"]);
  const back = await push(storage, generation, ["ours 3 1"]);
  expect(back.generation.refTables[0]?.name.split(".")[3]).toBe(first.generation.refTables[0]?.name.split(".")[3]);
  expect(back.generation.refTables).not.toEqual(first.generation.refTables);
  expect(new Set(puts).size).toBe(puts.length);
});

test("a removal does not remove the repository that was created under the name since", async () => {
  const later: (() => Promise<unknown>)[] = [];
  const store = new MemoryObjectStore({
    intercept: async (op, key) => {
      if (op === "create" && key === slotKey("p.a", 2)) await later.shift()?.();
      return undefined;
    },
  });
  await using storage = provenStorage(store);
  await using other = provenStorage(new MemoryObjectStore({}, store.objects));
  await create(storage);
  later.push(async () => {
    await other.remove("a", neverAborted);
    await create(other);
  });
  await expect(storage.remove("a", neverAborted)).rejects.toMatchObject({ code: "repository_not_found" });
  expect(await storage.newest("a", neverAborted)).toMatchObject({ n: 3, state: "live" });
});

test("pushes and removals keep settings and epochs, which end with the repository", async () => {
  const store = new MemoryObjectStore();
  await using storage = provenStorage(store);
  const base = await create(storage);
  const kept = { settings: { replicas: 3, placement: "zone-a" }, pruneEpoch: 2, gcEpoch: 1, bumpGen: 2 };
  const pushed = (await push(storage, overtake(store, base, kept), ["main 0 1"])).generation;
  expect(pushed).toMatchObject(kept);
  expect(await storage.remove("a", neverAborted)).toMatchObject({ ...kept, state: "deleted", repoId: base.repoId });
  expect(await create(storage)).toMatchObject({ settings: { replicas: 0, placement: "" }, gcEpoch: 0 });
});

test("a record that was never sent leaves nothing in doubt: its push fails with the reason", async () => {
  const store = new MemoryObjectStore();
  await using storage = provenStorage(store);
  const base = await create(storage);
  store.createIfAbsent = async () => {
    throw new CodedError("limit_exceeded", "too many callers wait");
  };
  await expect(push(storage, base, ["main 0 1"])).rejects.toMatchObject({ code: "limit_exceeded" });
  expect((await storage.newest("a", neverAborted))?.n).toBe(1);
});

test("if a create-only write cannot be repeated, the slot still decides about the first attempt", async () => {
  const store = new MemoryObjectStore();
  await using storage = provenStorage(store);
  const base = await create(storage);
  const send = store.createIfAbsent.bind(store);
  let sent = 0;
  store.createIfAbsent = async (key, body, signal) => {
    if (++sent === 2) {
      store.objects.set(key, { bytes: late, lastModifiedMs: 0 });
      throw new CodedError("limit_exceeded", "too many callers wait");
    }
    late = Buffer.from(body);
    return sent === 1 ? { outcome: "unknown", detail: "lost", refused: false } : await send(key, body, signal);
  };
  let late: Uint8Array = new Uint8Array();
  expect((await push(storage, base, ["main 0 1"])).results).toMatchObject([{ ref: "refs/heads/main", status: "ok" }]);
  expect(sent).toBe(2);
});

test("a push stops at a generation that continues another one than its base", async () => {
  const store = new MemoryObjectStore();
  await using storage = provenStorage(store);
  const base = await create(storage);
  overtake(store, base, { parentDigest: "e".repeat(64) });
  await expect(push(storage, base, ["main 0 1"])).rejects.toMatchObject({ code: "corrupt" });
});

test("a generation says when something was dropped last, which pushes do not change and the end of a repository does", async () => {
  await using storage = provenStorage(new MemoryObjectStore());
  const base = await create(storage);
  expect((await push(storage, base, ["main 0 1"])).generation.lastDrop).toBe(0);
  expect(await storage.remove("a", neverAborted)).toMatchObject({ n: 3, lastDrop: 3 });
});

test("a push that finds a store without its own base is an error, and is not compared with older refs", async () => {
  const store = new MemoryObjectStore();
  await using storage = provenStorage(store);
  const base = (await push(storage, await create(storage), ["main 0 1"])).generation;
  store.objects.delete(slotKey("p.a", base.n));
  await using other = provenStorage(new MemoryObjectStore({}, store.objects));
  await expect(push(other, base, ["main 0 2"])).rejects.toMatchObject({ code: "corrupt", fields: { known: 2, found: 1 } });
});

test("the known generation of a repository never goes back", async () => {
  const store = new MemoryObjectStore();
  await using storage = provenStorage(store);
  const first = await create(storage);
  const second = (await push(storage, first, ["main 0 1"])).generation;
  const reader = new GenerationReader({ knownGenerations: 10, knownGenerationsBytes: 100_000 }, { store, clock: systemClock });
  for (const seen of [first, second, first]) reader.adopt(seen);
  expect(reader.known("a")).toBe(second);
});

test("a push can create a ref that an earlier push of its group deletes", async () => {
  const store = new MemoryObjectStore();
  await using storage = provenStorage(store);
  const base = (await push(storage, await create(storage), ["main 0 1"])).generation;
  const [gone, again] = await Promise.all([push(storage, base, ["main 1 0"]), push(storage, base, ["main 0 2"])]);
  expect([gone.results[0]?.status, again.results[0]?.status]).toEqual(["ok", "ok"]);
  expect(gone.generation).toBe(again.generation);
  expect((await storage.refTable(again.generation, neverAborted)).refs.get("refs/heads/main")?.oid).toBe(oid("2"));
});

test("if the connectivity check of one push fails, only that push fails, and the others of its group are committed", async () => {
  const store = new MemoryObjectStore();
  await using storage = provenStorage(store);
  const base = await create(storage);
  overtake(store, base, { pruneEpoch: 1 });
  const broken = async () => {
    throw new CodedError("git_failed", "rev-list died");
  };
  const [failed, good] = await Promise.allSettled([
    push(storage, base, ["bad 0 1"], { disconnected: broken }),
    push(storage, base, ["good 0 1"]),
  ]);
  expect(failed).toMatchObject({ status: "rejected", reason: { code: "git_failed" } });
  expect(good).toMatchObject({ status: "fulfilled", value: { results: [{ status: "ok" }] } });
  expect(await refsOf(storage, (await storage.newest("a", neverAborted)) as Generation)).toEqual(["good 1"]);
});

test("a generation names each user whose pushes it holds once", async () => {
  const store = new MemoryObjectStore();
  await using storage = provenStorage(store);
  const base = await create(storage);
  const actors = ["ada", undefined, "grace", "ada"].map((actor) => (actor === undefined ? {} : { actor }));
  const pushed = await Promise.all(actors.map((by, i) => push(storage, base, [`b${i} 0 1`], by)));
  expect(new Set(pushed.map(({ generation }) => generation.change?.actor))).toEqual(new Set(["ada, grace"]));
});

test("a push that changes no ref writes nothing, and one that was given up before it began is not begun", async () => {
  const store = new MemoryObjectStore();
  await using storage = provenStorage(store);
  const base = await create(storage);
  expect(await push(storage, base, [])).toEqual({ generation: base, results: [], packs: [] });
  const stopped = push(storage, base, ["main 0 1"], { signal: AbortSignal.abort(new Error("left")) });
  await expect(stopped).rejects.toThrow("left");
  expect((await storage.newest("a", neverAborted))?.n).toBe(1);
});
