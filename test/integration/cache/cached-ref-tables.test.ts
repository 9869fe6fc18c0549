import { readdirSync, readFileSync, readlinkSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { neverAborted, systemClock, systemRandom } from "../../../src/base/index.ts";
import { createRepositoryCache } from "../../../src/cache/index.ts";
import { noMetrics, silentLogger } from "../../../src/observability/index.ts";
import { forkClustered } from "../../../src/repository/clustered/write/fork-objects.ts";
import type { Generation } from "../../../src/storage/index.ts";
import { deferred } from "../../support/base/deferred.ts";
import { tempDir } from "../../support/base/temp-dir.ts";
import { runGit } from "../../support/git/stock-git.ts";
import { MemoryObjectStore, type MemoryObjectStoreOptions } from "../../support/storage/memory-object-store.ts";
import { oid, provenStorage, push } from "../../support/storage/scratch-storage.ts";

let dir: Awaited<ReturnType<typeof tempDir>>;
let shared: MemoryObjectStore;

beforeEach(async () => {
  dir = await tempDir();
  shared = new MemoryObjectStore();
});
afterEach(() => dir[Symbol.asyncDispose]());

/** Long names make a large table of few refs: 1,500 of them take 360 KB. */
const branch = (at: number) => `b${String(at).padStart(6, "0")}-${"x".repeat(179)}`;
const ref = (at: number) => `refs/heads/${branch(at)}`;
const creations = (from: number, count: number) => Array.from({ length: count }, (_, i) => `${branch(from + i)} 0 1`);

/** Creates a repository with one stored table for each count. */
async function repository(path: string, ...counts: number[]): Promise<Generation> {
  await using storage = provenStorage(shared);
  let generation = await storage.create(path, { objectFormat: "sha1", head: "refs/heads/main" }, neverAborted);
  for (const [at, count] of counts.entries()) ({ generation } = await push(storage, generation, creations(10_000 * at, count)));
  return generation;
}

async function startNode({ maxBytes = 1e9, freeBytes = 1e9 } = {}, storeOptions: MemoryObjectStoreOptions = {}) {
  const store = new MemoryObjectStore(storeOptions, shared.objects);
  const storage = provenStorage(store);
  const deps = { storage, clock: systemClock, random: systemRandom, logger: silentLogger, metrics: noMetrics };
  const diskSpace = async () => ({ freeBytes, totalBytes: 1e9 });
  const cache = await createRepositoryCache({ dir: dir.path, minFreeBytes: 0, maxBytes }, { ...deps, diskSpace });
  storage.cacheRefTablesIn(cache.refTables);
  return {
    storage,
    cache,
    downloads: () => store.requests.filter(({ op, key }) => op === "open" && key.endsWith(".refs")).length,
    async lookUp(path: string, at: number) {
      await using pin = await cache.acquire(path, neverAborted);
      return pin.refs.get(ref(at))?.oid;
    },
    async [Symbol.asyncDispose]() {
      await cache[Symbol.asyncDispose]();
      await storage[Symbol.asyncDispose]();
    },
  };
}

const cachedTables = () =>
  readdirSync(join(dir.path, "artifacts"), { recursive: true, encoding: "utf8" })
    .filter((name) => name.endsWith(".refs"))
    .map((name) => join(dir.path, "artifacts", name));

const bytesRead = () => Number(/rchar: (\d+)/.exec(readFileSync("/proc/self/io", "latin1"))?.[1]);

/** How many files of the cache this process has open, deleted ones included. */
function openFiles(): number {
  const targets = readdirSync("/proc/self/fd", { withFileTypes: true }).map(({ name }) =>
    statSync(`/proc/self/fd/${name}`, { throwIfNoEntry: false }) ? readlinkSync(`/proc/self/fd/${name}`) : "",
  );
  return targets.filter((target) => target.startsWith(dir.path) && !target.includes("/verified")).length;
}

test("tables are fetched in parallel, counted by the cache, not held in memory, and kept across a restart", async () => {
  const { refTables } = await repository("a", 6000, 1500, 300);
  const all = deferred<undefined>();
  let waiting = 0;
  const intercept: MemoryObjectStoreOptions["intercept"] = (_op, key) => {
    if (!key.endsWith(".refs")) return undefined;
    if (++waiting === 3) all.resolve(undefined);
    return all.promise;
  };
  {
    await using node = await startNode({}, { intercept });
    await using pin = await node.cache.acquire("a", neverAborted);
    const storedBytes = refTables.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
    expect([node.downloads(), node.cache.sizeBytes]).toEqual([3, storedBytes]);
    expect(pin.refs.byteSize).toBeLessThan(storedBytes / 4);
    expect(await pin.refs.count()).toBe(7800);
  }
  expect(openFiles()).toBe(0);
  await using restarted = await startNode();
  const before = bytesRead();
  for (const at of [5999, 10_000, 20_299]) expect(await restarted.lookUp("a", at)).toBe(oid("1"));
  expect(restarted.downloads()).toBe(0);
  // Only tables below 1 MiB are hashed again.
  expect(bytesRead() - before).toBeLessThan((refTables[0]?.sizeBytes ?? 0) / 2);
});

test("a table is evicted and closed when others need the room, but not while a request reads it", async () => {
  for (const path of ["a", "b", "c"]) await repository(path, 1500);
  await using node = await startNode({ maxBytes: 500_000 });
  {
    await using pin = await node.cache.acquire("a", neverAborted);
    await node.lookUp("b", 1);
    expect(cachedTables()).toEqual([expect.stringContaining(pin.generation.repoId)]);
    expect(pin.refs.get(ref(1400))?.oid).toBe(oid("1"));
  }
  await node.lookUp("c", 1);
  expect([cachedTables().length, openFiles()]).toEqual([1, 1]);
  expect(await node.lookUp("a", 1)).toBe(oid("1"));
  expect(node.downloads()).toBe(4);
});

test("refs are read and written while the disk is full", async () => {
  const base = await repository("a", 1500);
  await using node = await startNode({ freeBytes: 0 });
  await push(node.storage, base, creations(2000, 1500));
  expect([await node.lookUp("a", 1), await node.lookUp("a", 3499)]).toEqual([oid("1"), oid("1")]);
  expect([node.downloads(), cachedTables()]).toEqual([1, []]);
});

test("a node caches the tables that it writes and merges, and never merges a damaged one", async () => {
  await using node = await startNode();
  let generation = await node.storage.create("a", { objectFormat: "sha1", head: "refs/heads/main" }, neverAborted);
  for (let at = 0; at < 6; at++) ({ generation } = await push(node.storage, generation, creations(2000 * at, 1200)));
  expect(await node.lookUp("a", 10_000)).toBe(oid("1"));
  expect(node.downloads()).toBe(0);

  const [file = ""] = cachedTables();
  writeFileSync(file, readFileSync(file, "latin1").replace(/1(?= refs\/heads\/b\d{3}777)/, "2"), "latin1");
  await expect(node.storage.mergeRefTables("a", neverAborted)).rejects.toMatchObject({ code: "corrupt" });
  expect(await node.storage.mergeRefTables("a", neverAborted)).toBe(true);
  await using pin = await node.cache.acquire("a", neverAborted);
  expect(pin.generation.refTables).toHaveLength(1);
  expect(new Set(Array.from(pin.refs.withPrefix(""), (entry) => entry.oid))).toEqual(new Set([oid("1")]));
  expect([await pin.refs.count(), node.downloads()]).toEqual([7200, 1]);
});

test("a purge removes a table that is open", async () => {
  const { repoId } = await repository("a", 1500);
  await using node = await startNode();
  await node.lookUp("a", 1);
  expect(await node.cache.purge({ repoIds: new Set([repoId]), storedNames: async () => new Set() }, neverAborted)).toBe(0);
  expect([cachedTables(), openFiles()]).toEqual([[], 0]);
});

test("git directories share packed-refs until a stored ref is deleted, and the one for fetches survives a push", async () => {
  let generation = await repository("a", 5000);
  await using node = await startNode();
  const after = async (...updates: string[]) => {
    ({ generation } = await push(node.storage, generation, updates));
    await using pin = await node.cache.acquire("a", neverAborted);
    const { gitDir, objectDir } = await pin.snapshot(neverAborted, { withRefs: true });
    const env = { GIT_DIR: gitDir, GIT_OBJECT_DIRECTORY: objectDir };
    const { stdout: listed } = await runGit(["for-each-ref", "--format=%(objectname) %(refname)"], { env });
    expect(listed).toBe(Array.from(pin.refs.withPrefix(""), (entry) => `${entry.oid} ${entry.name}\n`).join(""));
    const { ino, mtimeMs } = statSync(join(gitDir, "packed-refs"));
    return { packed: `${ino} ${mtimeMs}`, tags: (await pin.snapshot(neverAborted, { withRefs: "tags" })).gitDir };
  };
  const first = await after("main 0 2");
  expect(await after("main 2 3", `${branch(7)} 1 2`, "deep/er/name 0 2")).toEqual(first);
  const deleted = await after(`${branch(8)} 1 0`, `${branch(8)}/x 0 2`, `${"long".repeat(100)} 0 2`);
  expect(deleted.packed).not.toBe(first.packed);
  expect(await after("main 3 4")).toEqual({ ...deleted, tags: first.tags });
});

test("a git directory that has lost a loose ref is rebuilt", async () => {
  await using node = await startNode();
  await push(node.storage, await repository("a", 5000), [`${branch(7)} 1 2`]);
  const looseFile = async () => {
    await using pin = await node.cache.acquire("a", neverAborted);
    return join((await pin.snapshot(neverAborted, { withRefs: true })).gitDir, ref(7));
  };
  rmSync(await looseFile());
  expect(readFileSync(await looseFile(), "latin1")).toBe(`${oid("2")}\n`);
});

test("a fork does not store the refs of a damaged table, and git directories do not keep them", async () => {
  await repository("a", 1500);
  await using node = await startNode();
  const tagsDir = async () => {
    await using pin = await node.cache.acquire("a", neverAborted);
    return (await pin.snapshot(neverAborted, { withRefs: "tags" })).gitDir;
  };
  const before = await tagsDir();
  const [file = ""] = cachedTables();
  writeFileSync(file, readFileSync(file, "latin1").replace(`1 ${ref(777)}`, `2 ${ref(777)}`), "latin1");
  // The fork fails before it needs git.
  const deps = { storage: node.storage, cache: node.cache } as unknown as Parameters<typeof forkClustered>[3];
  await expect(forkClustered("a", "b", { branch: ref(777) }, deps, neverAborted)).rejects.toMatchObject({ code: "corrupt" });
  expect(await tagsDir()).not.toBe(before);
  expect(await node.lookUp("a", 777)).toBe(oid("1"));
});
