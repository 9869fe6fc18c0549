import { beforeEach, expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import type { Generation, RepositoryStorage } from "../../../src/storage/index.ts";
import { encodeRepositoryPath } from "../../../src/storage/records/keys.ts";
import { tempDir } from "../../support/base/temp-dir.ts";
import { MemoryObjectStore } from "../../support/storage/memory-object-store.ts";
import { localPack, provenStorage, push, refsOf } from "../../support/storage/scratch-storage.ts";

const hour = 3_600_000;
let nowMs: number;
let store: MemoryObjectStore;
let storage: RepositoryStorage;
/** Called once, before the next request of the kind: something happens just then. */
let onCreate: (() => Promise<void>) | undefined;
let onGet: (() => Promise<void>) | undefined;

beforeEach(() => {
  nowMs = 100 * 24 * hour;
  onCreate = undefined;
  onGet = undefined;
  const intercept = async (op: string, key: string) => {
    const act = op === "create" ? onCreate : op === "get" && key.startsWith("pools/") ? onGet : undefined;
    if (act === onCreate) onCreate = undefined;
    else if (act) onGet = undefined;
    await act?.();
    return undefined;
  };
  store = new MemoryObjectStore({ now: () => nowMs, intercept });
  storage = provenStorage(store);
});

const create = () => storage.create("a", { objectFormat: "sha1", head: "refs/heads/main" }, neverAborted);
const newest = async () => (await storage.newest("a", neverAborted)) as Generation;
const collect = ({ poolId }: Generation) => storage.collect(poolId, { atOnce: true }, neverAborted);
/** Leaves an artifact that no generation names, so that collections raise the repository's epoch. */
const leaveGarbage = ({ poolId, repoId, gcEpoch }: Generation, digit: string) =>
  store.objects.set(`pools/${poolId}/p/${repoId}.${gcEpoch}.${digit.repeat(32)}.${digit.repeat(64)}.pack`, {
    bytes: Uint8Array.of(1),
    lastModifiedMs: nowMs,
  });

test("a removed repository can be restored within the grace period, whatever came and went at its path since", async () => {
  await using dir = await tempDir();
  const first = await create();
  const { generation } = await push(storage, first, ["main 0 1"], { packs: [await localPack(dir.path, "one")] });
  await storage.remove("a", neverAborted);
  const second = await create();
  await storage.remove("a", neverAborted);
  await collect(second);
  await collect(first);
  for (const { pack } of generation.packs) expect(store.objects.has(`pools/${first.poolId}/p/${pack.name}`)).toBe(true);
  nowMs += 25 * hour;
  await collect(second);
  await collect(first);
  expect([...store.objects.keys()].filter((key) => key.startsWith("pools/"))).toEqual([]);
});

test("a collection goes on when the repository is removed while its epoch rises", async () => {
  const base = await create();
  leaveGarbage(base, "1");
  onCreate = async () => void (await storage.remove("a", neverAborted));
  expect(await collect(base)).toMatchObject({ deleted: 1, heldBack: 0 });
});

test("a collection goes on when somebody else removes a repository that has expired", async () => {
  const options = { objectFormat: "sha1", head: "refs/heads/main", expiresAtMs: nowMs + 1 } as const;
  const base = await storage.create("a", options, neverAborted);
  nowMs += hour;
  const other = provenStorage(store, { writer: "node-b" });
  onCreate = async () => void (await other.remove("a", neverAborted));
  expect(await collect(base)).toMatchObject({ heldBack: 0 });
  expect(await storage.newest("a", neverAborted)).toBeUndefined();
});

test("a change without uploads is made however often the epoch rises meanwhile", async () => {
  const base = await create();
  const other = provenStorage(store, { writer: "node-b" });
  onCreate = async () => {
    for (const digit of ["1", "2", "3"]) {
      leaveGarbage(base, digit);
      await other.collect(base.poolId, { atOnce: true }, neverAborted);
    }
  };
  const changed = await storage.setHead("a", "refs/heads/dev", neverAborted);
  expect(changed.head).toBe("refs/heads/dev");
  expect(changed.gcEpoch).toBeGreaterThan(1);
});

test("what a stopped collection left behind is removed by a later one", async () => {
  const base = await create();
  store.objects.set("probe/time/left", { bytes: new Uint8Array(), lastModifiedMs: nowMs });
  await collect(base);
  expect(store.objects.has("probe/time/left")).toBe(true);
  nowMs += 2 * hour;
  await collect(base);
  expect([...store.objects.keys()].filter((key) => key.startsWith("probe/"))).toEqual([]);
});

test("a push that meets a generation whose ref tables are collected has taken too long; nothing is missing", async () => {
  const options = { inlineRefTableBytes: 60, keepMs: -hour };
  const writer = provenStorage(store, options);
  const base = await create();
  const slow = provenStorage(store, options);
  onCreate = async () => {
    const { generation } = await push(writer, base, ["theirs 0 1", "more 0 1"]);
    await push(writer, generation, ["theirs 1 2", "more 1 2"]);
    await writer.collect(base.poolId, { atOnce: true }, neverAborted);
  };
  await expect(push(slow, base, ["ours 0 3"])).rejects.toMatchObject({ code: "conflict" });
  expect(await refsOf(storage, await newest())).toEqual(["more 2", "theirs 2"]);
});

test("collections give up a long path that was never written, also when another one was faster or an older version began it", async () => {
  const base = await create();
  const path = `${"long/".repeat(50)}name`;
  const marker = (digit: string) => `pools/${base.poolId}/m/${digit.repeat(32)}.1.${encodeRepositoryPath(path)}`;
  store.objects.set(marker("e"), { bytes: Buffer.from(path), lastModifiedMs: nowMs });
  nowMs += 2 * hour;
  const other = provenStorage(store, { writer: "node-b" });
  onGet = async () => void (await other.collect(base.poolId, { atOnce: false }, neverAborted));
  await collect(base);
  expect(store.objects.has(marker("e"))).toBe(false);
  expect(await storage.create(path, { objectFormat: "sha1", head: "refs/heads/main" }, neverAborted)).toMatchObject({ n: 2 });
  const old = `pools/${base.poolId}/m/${"d".repeat(32)}.1.${encodeRepositoryPath(`${path}2`)}`;
  store.objects.set(old, { bytes: new Uint8Array(), lastModifiedMs: 0 });
  await collect(base);
  expect(store.objects.has(old)).toBe(true);
});
