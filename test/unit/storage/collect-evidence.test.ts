import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { CodedError, neverAborted, systemClock, systemRandom } from "../../../src/base/index.ts";
import { GarbageSweep } from "../../../src/maintenance/index.ts";
import { noMetrics } from "../../../src/observability/index.ts";
import { type Generation, LfsObjects, lfsObjectKey, type RepositoryStorage } from "../../../src/storage/index.ts";
import { artifactsOf } from "../../../src/storage/records/generation.ts";
import { artifactKey, encodeRepositoryPath, markersCheckedKey, slotKey } from "../../../src/storage/records/keys.ts";
import { tempDir } from "../../support/base/temp-dir.ts";
import { sweepOfAllPools } from "../../support/maintenance/sweep-parts.ts";
import { MemoryObjectStore } from "../../support/storage/memory-object-store.ts";
import { localPack, provenStorage, push } from "../../support/storage/scratch-storage.ts";

const hour = 3_600_000;
let nowMs: number;
let store: MemoryObjectStore;
let storage: RepositoryStorage;
let dir: Awaited<ReturnType<typeof tempDir>>;
let names = 0;

beforeEach(async () => {
  nowMs = 100 * 24 * hour;
  store = new MemoryObjectStore({ now: () => nowMs });
  storage = provenStorage(store);
  dir = await tempDir();
});
afterEach(() => dir[Symbol.asyncDispose]());

const pack = () => localPack(dir.path, `pack${++names}`);
const create = (path = "a") => storage.create(path, { objectFormat: "sha1", head: "refs/heads/main" }, neverAborted);
const pushPack = async (base: Generation) => (await push(storage, base, [`b${++names} 0 1`], { packs: [await pack()] })).generation;
const pushedTwice = async (path = "a") => pushPack(await pushPack(await create(path)));
const compact = async (base: Generation) =>
  (await storage.replacePacks({ base, replaced: base.packs, packs: [await pack()], prunes: false }, neverAborted)) as Generation;
/** Collects on a node that knows nothing but the store. */
const collect = ({ poolId }: Generation, options = {}) => provenStorage(store, options).collect(poolId, { atOnce: true }, neverAborted);
const keysWith = (part: string) => [...store.objects.keys()].filter((key) => key.includes(part));
const filesOf = (generation: Generation) => artifactsOf(generation).map(({ name }) => artifactKey(generation.poolId, name));
const lacking = (generation: Generation) => filesOf(generation).filter((key) => !store.objects.has(key));
const recordOf = ({ path }: Generation, n: number) => slotKey(encodeRepositoryPath(path), n);
const put = (key: string) => store.objects.set(key, { bytes: Uint8Array.of(1), lastModifiedMs: nowMs });

function lose(part: string): void {
  const keys = keysWith(part);
  expect(keys).not.toEqual([]);
  for (const key of keys) store.objects.delete(key);
}

function lateUpload({ poolId, repoId }: Pick<Generation, "poolId" | "repoId">): string {
  const key = `pools/${poolId}/p/${repoId}.0.${"1".repeat(32)}.${"1".repeat(64)}.pack`;
  put(key);
  return key;
}

async function addLargeFile(life: Generation): Promise<string> {
  const key = lfsObjectKey(life, "c".repeat(64));
  put(key);
  await new LfsObjects({ store, clock: systemClock, random: systemRandom }).accept(life, "c".repeat(64), neverAborted);
  return key;
}

describe("a lost marker", () => {
  test("makes the collector keep and report the repository's packs and LFS objects", async () => {
    const repository = await pushedTwice();
    await addLargeFile(repository);
    await collect(repository);
    lose("/m/");
    const files = keysWith("pools/");
    nowMs += 100 * hour;
    expect(await collect(repository)).toEqual({ deleted: 0, deletedBytes: 0, heldBack: 0, unaccounted: files.length });
    expect(keysWith("pools/")).toEqual(files);
  });

  test.each(["/m/", "/f/"])("in %s of a fork costs none of its source's packs, and is written again", async (kind) => {
    const source = await pushedTwice();
    const largeFile = await addLargeFile(source);
    const fork = await storage.fork({ path: "b", source }, neverAborted);
    await collect(source);
    await storage.remove("a", neverAborted);
    const [marker = ""] = keysWith(kind + fork.repoId);
    lose(marker);
    nowMs += 100 * hour;
    expect(await collect(source)).toMatchObject({ unaccounted: 0 });
    expect(lacking(fork)).toEqual([]);
    expect(keysWith(largeFile)).toContain(largeFile);
    expect(keysWith(marker)).toEqual([marker]);
  });

  test("of a fork that an earlier version made is found before the first collection", async () => {
    const source = await pushedTwice();
    const fork = await pushPack(await pushPack(await storage.fork({ path: "b", source }, neverAborted)));
    const markers = keysWith(`/${fork.repoId}.1.p.b`);
    expect(markers).toHaveLength(2);
    for (const marker of markers) lose(marker);
    await compact(source);
    nowMs += 100 * hour;
    await collect(source);
    expect(lacking(fork)).toEqual([]);
    expect(keysWith(`/${fork.repoId}.1.p.b`).sort()).toEqual(markers.sort());
  });

  test("of the next repository at a path does not end the retention of the one before", async () => {
    const first = await pushedTwice();
    await storage.remove("a", neverAborted);
    const second = await pushedTwice();
    await collect(first);
    lose(`/m/${second.repoId}`);
    await collect(first);
    expect(lacking(first)).toEqual([]);
  });
});

test("all repositories are checked for their markers once per store, whatever one of them holds", async () => {
  const repository = await pushedTwice();
  put(recordOf(await create("damaged"), 1));
  await collect(repository);
  expect(store.objects.has(markersCheckedKey)).toBe(true);
  store.requests.splice(0);
  await collect(repository);
  expect(store.requests.filter(({ key }) => key.startsWith("repos/") && !key.startsWith("repos/p.a/"))).toEqual([]);
});

describe("the tombstone", () => {
  async function ended(): Promise<Generation> {
    const repository = await pushedTwice();
    await storage.remove("a", neverAborted);
    nowMs += 25 * hour;
    await collect(repository);
    expect(keysWith("pools/")).toEqual([]);
    return repository;
  }

  test("stays, so that a late upload is collected", async () => {
    const repository = await ended();
    expect(keysWith("ended/")).toEqual([`ended/${repository.poolId}/${repository.repoId}.1.p.a`]);
    await pushedTwice();
    lateUpload(repository);
    expect(await collect(repository)).toMatchObject({ deleted: 1, unaccounted: 0 });
    expect(keysWith("ended/")).toHaveLength(1);
  });

  test("is needed: without it a leftover is reported and kept", async () => {
    const repository = await ended();
    lose("ended/");
    const key = lateUpload(repository);
    put(`pools/${repository.poolId}/p/foreign`);
    expect(await collect(repository)).toMatchObject({ deleted: 0, heldBack: 0, unaccounted: 2 });
    expect(store.objects.has(key)).toBe(true);
  });

  test("is written for a repository whose marker an earlier version deleted, if its removal is the newest record", async () => {
    const repository = await ended();
    lose("ended/");
    lose(markersCheckedKey);
    lateUpload(repository);
    expect(await collect(repository)).toMatchObject({ deleted: 1, unaccounted: 0 });
    expect(keysWith("ended/")).toHaveLength(1);
  });

  test("does not outweigh a live record", async () => {
    await create();
    const removed = await storage.remove("a", neverAborted);
    nowMs += 25 * hour;
    await collect(removed);
    lose(recordOf(removed, removed.n));
    storage = provenStorage(store);
    const revived = await pushPack((await storage.newest("a", neverAborted)) as Generation);
    await collect(revived);
    expect(lacking(revived)).toEqual([]);
    expect(keysWith("/m/")).toHaveLength(1);
  });

  test("is written by a fork that fails, so that what it uploaded is collected", async () => {
    const source = await pushedTwice();
    const broken = { ...(await pack()), indexFile: `${dir.path}/absent` };
    await expect(storage.fork({ path: "b", source, packs: [broken] }, neverAborted)).rejects.toThrow();
    const [repoId = ""] = keysWith("ended/").map((key) => key.split(/[/.]/)[2]);
    expect(keysWith(`/${repoId}.1.p.b`)).toEqual(keysWith("ended/"));
    const key = lateUpload({ poolId: source.poolId, repoId });
    expect(await collect(source)).toMatchObject({ unaccounted: 0 });
    expect(store.objects.has(key)).toBe(false);
    expect(keysWith("repos/p.b/")).toEqual([]);
  });
});

describe.each([
  ["lost", (key: string) => store.objects.delete(key)],
  ["damaged", put],
])("a %s record", (_, harm) => {
  test("costs nothing that another retained record names, whichever it is, and delays collection only for the retention", async () => {
    const generations = [await create()];
    for (const step of [pushPack, pushPack, compact, pushPack, compact, pushPack])
      generations.push(await step(generations.at(-1) as Generation));
    const first = generations[0] as Generation;
    await storage.remove("a", neverAborted);
    const next = await pushedTwice();
    await collect(first);
    const whole = new Map(store.objects);
    const startMs = nowMs;
    for (let n = 1; n < next.n; n++) {
      for (const [key, object] of whole) store.objects.set(key, object);
      nowMs = startMs;
      harm(recordOf(first, n));
      await collect(first).catch((error: unknown) => expect(CodedError.is(error, "corrupt")).toBe(true));
      expect(generations.flatMap(lacking), `generation ${n}`).toEqual([]);
      nowMs += 25 * hour;
      await collect(first);
      expect(keysWith(`pools/${first.poolId}`), `generation ${n}`).toEqual([]);
    }
  });
});

test("a repository that has lost all its records keeps its files, also after its name was used again", async () => {
  const repository = await pushedTwice();
  lose("repos/");
  nowMs += 100 * hour;
  expect(await collect(repository)).toMatchObject({ deleted: 0, unaccounted: filesOf(repository).length });
  expect(keysWith("repos/")).toEqual([]);
  storage = provenStorage(store);
  await create();
  expect(await collect(repository)).toMatchObject({ deleted: 0, unaccounted: filesOf(repository).length });
});

test.each([
  ["lost", (key: string) => store.objects.delete(key)],
  ["truncated", put],
])("while a pack of the newest generation is %s, the packs that it replaced stay", async (_, harm) => {
  const before = await pushedTwice();
  const [key = ""] = filesOf(await compact(before));
  harm(key);
  nowMs += 100 * hour;
  await expect(collect(before)).rejects.toMatchObject({ code: "corrupt", fields: { relativePath: "a", key } });
  expect(lacking(before)).toEqual([]);
});

test("a fork that has lost its only record keeps its LFS objects", async () => {
  const fork = await storage.fork({ path: "b", source: await pushedTwice() }, neverAborted);
  const largeFile = await addLargeFile(fork);
  lose("repos/p.b/");
  nowMs += 100 * hour;
  expect(await collect(fork)).toMatchObject({ deleted: 0, unaccounted: 2 });
  expect(store.objects.has(largeFile)).toBe(true);
  expect(keysWith("repos/p.b/")).toEqual([]);
});

test("a fork whose own pack was made before a prune of its source is refused", async () => {
  const source = await pushedTwice();
  await storage.replacePacks({ base: source, replaced: source.packs, packs: [await pack()], prunes: true }, neverAborted);
  await expect(storage.fork({ path: "b", source: { ...source, packs: [] }, packs: [await pack()] }, neverAborted)).rejects.toMatchObject({
    code: "conflict",
  });
});

test("a purge finds the pools of a path past a damaged record", async () => {
  const first = await create();
  await storage.remove("a", neverAborted);
  const second = await create();
  put(recordOf(first, 2));
  expect((await storage.purge.poolsOf("a", neverAborted)).map(({ poolId }) => poolId)).toEqual([second.poolId, first.poolId]);
  put(recordOf(second, 3));
  expect((await storage.purge.poolsOf("a", neverAborted)).map(({ poolId }) => poolId)).toEqual([first.poolId]);
});

test("a purge of a fork keeps the LFS objects of a source that has only lost its marker", async () => {
  const source = await pushedTwice();
  const largeFile = await addLargeFile(source);
  await storage.fork({ path: "b", source }, neverAborted);
  lose(`/m/${source.repoId}`);
  for (const pool of await storage.purge.poolsOf("b", neverAborted))
    await storage.purge.deleteLfsObjects(pool, ["c".repeat(64)], neverAborted);
  expect(store.objects.has(largeFile)).toBe(true);
});

test("a damaged marker does not make the collector write a record at another path", async () => {
  const base = await create();
  const path = `${"long/".repeat(50)}name`;
  store.objects.set(`pools/${base.poolId}/m/${"e".repeat(32)}.1.${encodeRepositoryPath(path)}`, {
    bytes: Buffer.from("long"),
    lastModifiedMs: 0,
  });
  await collect(base);
  expect(keysWith("repos/")).toEqual([recordOf(base, 1)]);
});

test("a background sweep leaves the uploads of a running push alone", async () => {
  const base = await create();
  const sweep = new GarbageSweep(
    { intervalMs: hour, fullPassIntervalMs: hour },
    { ...sweepOfAllPools(systemClock, store), storage, metrics: noMetrics },
  );
  const key = lateUpload(base);
  for (let i = 0; i < 3; i++) await sweep.sweep(neverAborted);
  expect(store.objects.has(key)).toBe(true);
  expect(await storage.newest("a", neverAborted)).toMatchObject({ gcEpoch: 0 });
});

test("a purge ends the retention of every life of its path, and of no other", async () => {
  const removed = await pushedTwice();
  const fork = await pushPack(await storage.fork({ path: "b", source: removed }, neverAborted));
  const later = await pushPack(removed);
  await compact(fork);
  await storage.remove("a", neverAborted);
  await storage.collect(removed.poolId, { atOnce: true, purgedPath: "a" }, neverAborted);
  expect(lacking(fork)).toEqual([]);
  expect(lacking(later)).toEqual(filesOf(later).slice(-2));
});

test("with the shortest retention, a removed repository with LFS objects can be restored until it ends, and they stay a little longer", async () => {
  const options = { keepMs: 60_000 };
  storage = provenStorage(store, options);
  const earlier = await create();
  const largeFile = await addLargeFile(earlier);
  const restore = () => storage.restore({ path: "a", earlier, copies: async () => [] }, neverAborted);
  await storage.remove("a", neverAborted);
  nowMs += 30_000;
  expect(await restore()).toMatchObject({ generation: { ancestors: [earlier.repoId] } });
  await storage.remove("a", neverAborted);
  nowMs += 90_000;
  await expect(restore()).rejects.toMatchObject({ code: "artifact_missing" });
  await collect(earlier, options);
  expect(store.objects.has(largeFile)).toBe(true);
  nowMs += 60_000;
  await collect(earlier, options);
  expect(keysWith("pools/")).toEqual([]);
});

describe("a record that only another node knows", () => {
  const lostRecords = async (path: string, signal: AbortSignal) => (await storage.repair.checkKnownRecord(path, false, signal)).problems;

  test.each([
    ["the newest one", () => pushedTwice()],
    [
      "the only one of a fork",
      async () => await storage.fork({ path: "b", source: { ...(await pushedTwice()), packs: [] }, packs: [await pack()] }, neverAborted),
    ],
  ])("is not written over, and its files stay: %s", async (_, write) => {
    const newest = await write();
    lose(recordOf(newest, newest.n));
    nowMs += 100 * hour;
    const collecting = provenStorage(store, {}, { lostRecords }).collect(newest.poolId, { atOnce: true }, neverAborted);
    await expect(collecting).rejects.toMatchObject({ code: "corrupt", fields: { relativePath: newest.path } });
    expect(lacking(newest)).toEqual([]);
    await storage.repair.checkKnownRecord(newest.path, true, neverAborted);
    expect(await provenStorage(store).newest(newest.path, neverAborted)).toMatchObject({ digest: newest.digest });
  });
});

test("the marker check runs once for concurrent collections, and continues after a failure", async () => {
  const [first] = [await create("a"), await create("b"), await create("c")];
  const list = store.list.bind(store);
  let fails = true;
  store.list = async (request, signal) => {
    if (fails && request.prefix.startsWith("repos/p.c/")) throw new CodedError("store_unavailable", "the store is down");
    return await list(request.prefix === "repos/" ? { ...request, maxKeys: 2 } : request, signal);
  };
  const run = () => storage.collect(first.poolId, { atOnce: false }, neverAborted);
  await expect(run()).rejects.toMatchObject({ code: "store_unavailable" });
  fails = false;
  store.requests.splice(0);
  await Promise.all([run(), run()]);
  const listings = (path: string) => store.requests.filter(({ key }) => key === `repos/p.${path}/g/`).length;
  expect([listings("c"), store.objects.has(markersCheckedKey)]).toEqual([1, true]);
  // The scan goes on at the last name that it had checked.
  expect(store.requests.filter(({ key }) => key === "repos/")).toHaveLength(1);
});

test("a fork is refused if the store has lost a pack that it would share", async () => {
  const source = await pushedTwice();
  const [key = ""] = filesOf(source);
  lose(key);
  await expect(storage.fork({ path: "b", source }, neverAborted)).rejects.toMatchObject({ code: "corrupt", fields: { key } });
  expect(await storage.newest("b", neverAborted)).toBeUndefined();
});

test.each([
  ["before", "restored"],
  ["after", "failed_precondition"],
])("a restore into a fork of a fork, of a repository that got an LFS object %s it was forked: %s", async (when, expected) => {
  const earlier = await create();
  if (when === "before") await addLargeFile(earlier);
  const fork = await storage.fork({ path: "b", source: earlier }, neverAborted);
  await addLargeFile(earlier);
  await storage.remove("a", neverAborted);
  await storage.fork({ path: "a", source: fork }, neverAborted);
  const restoring = storage.restore({ path: "a", earlier, copies: async () => [] }, neverAborted);
  expect(
    await restoring.then(
      () => "restored",
      ({ code }: CodedError) => code,
    ),
  ).toBe(expected);
});
