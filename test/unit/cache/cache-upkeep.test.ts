import { existsSync, readdirSync, statSync } from "node:fs";
import { link, mkdir, mkdtemp, readdir, readFile, rm, stat, symlink, truncate, utimes, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { CodedError, neverAborted, systemClock } from "../../../src/base/index.ts";
import type { RepositoryCache } from "../../../src/cache/index.ts";
import { deferred } from "../../support/base/deferred.ts";
import { CacheFixture, packFiles, packOf, readPacks as read } from "../../support/cache/cache-fixture.ts";
import { type FakeRepositoryStorage, fakeId, type PackFiles } from "../../support/storage/fake-repository-storage.ts";

let fixture: CacheFixture;
let storage: FakeRepositoryStorage;
let base: string;

beforeEach(async () => {
  fixture = await CacheFixture.create();
  ({ storage, base } = fixture);
});
afterEach(() => fixture[Symbol.asyncDispose]());

/** Bytes of all files below `dir`, each file counted once however many links it has. */
function bytesOnDisk(dir: string): number {
  const files = new Map<number, number>();
  for (const entry of readdirSync(dir, { recursive: true, withFileTypes: true })) {
    const stats = entry.isFile() && statSync(join(entry.parentPath, entry.name), { throwIfNoEntry: false });
    if (stats) files.set(stats.ino, stats.size);
  }
  return [...files.values()].reduce((sum, size) => sum + size, 0);
}

const open: CacheFixture["open"] = (...args) => fixture.open(...args);

test("filling downloads what the newest generation lacks, so that the next read downloads nothing", async () => {
  const { packs } = storage.commit("a.git", { packs: [packFiles("1", 5000)] });
  await using cache = await open();
  const { pack, index, reverseIndex } = packs[0] as (typeof packs)[number];
  expect(await cache.fill("a.git", neverAborted)).toBe(pack.sizeBytes + index.sizeBytes + (reverseIndex?.sizeBytes ?? 0));
  storage.fetches.length = 0;
  expect(await cache.fill("a.git", neverAborted)).toBe(0);
  await read(cache);
  expect(storage.fetches).toEqual([]);
  await expect(cache.fill("none.git", neverAborted)).rejects.toMatchObject({ code: "repository_not_found" });
});

describe("limits", () => {
  test("the least recently used artifacts are evicted first, and never those that a lease pins", async () => {
    const a = storage.commit("a.git", { packs: [packFiles("a", 4000)] });
    const b = storage.commit("b.git", { packs: [packFiles("b", 4000)] });
    const c = storage.commit("c.git", { packs: [packFiles("c", 4000)] });
    await using cache = await open({ maxBytes: 9000 });
    const lease = await cache.acquire("a.git", neverAborted);
    const { objectDir } = await lease.snapshot(neverAborted);
    await read(cache, "b.git");
    await read(cache, "c.git");
    expect(existsSync(fixture.artifactFile(packOf(a)))).toBe(true);
    expect(existsSync(fixture.artifactFile(packOf(b)))).toBe(false);
    expect(existsSync(fixture.artifactFile(packOf(c)))).toBe(true);
    expect(await readdir(join(objectDir, "pack"))).toHaveLength(3);
    await lease[Symbol.asyncDispose]();
    await read(cache, "b.git");
    expect(existsSync(fixture.artifactFile(packOf(a)))).toBe(false);
    expect(existsSync(objectDir)).toBe(false);
    expect(cache.sizeBytes).toBeLessThanOrEqual(9000);
  });

  test("a limited number of directories is kept for repositories that nobody reads: those that were read last", async () => {
    await using cache = await open({ maxIdleDirs: 2 });
    const leftovers: string[] = [];
    for (let i = 0; i < 5; i++) {
      storage.commit(`${i}.git`, { packs: [packFiles(`${i}`)] });
      await using lease = await cache.acquire(`${i}.git`, neverAborted);
      leftovers.push(...Object.values(await lease.snapshot(neverAborted, { withRefs: true })));
    }
    expect(leftovers.map((dir) => existsSync(dir))).toEqual([...Array(6).fill(false), ...Array(4).fill(true)]);
  });

  test("on a full disk the cache evicts what nobody reads, and reads fail with limit_exceeded if that is not enough", async () => {
    storage.commit("a.git", { packs: [packFiles("a", 4000)] });
    storage.commit("b.git", { packs: [packFiles("b", 4000)] });
    let diskBytes = 6000;
    const diskSpace = async () => ({ freeBytes: diskBytes - cache.sizeBytes, totalBytes: 10_000 });
    const cache: RepositoryCache = await open({ minFreeBytes: 1000 }, { diskSpace });
    await using _cache = cache;
    await read(cache, "a.git");
    await read(cache, "b.git");
    expect(cache.sizeBytes).toBeLessThan(5000);
    diskBytes = 500;
    storage.commit("b.git", { packs: [packFiles("b2", 4000)] });
    await expect(read(cache, "b.git")).rejects.toMatchObject({ code: "limit_exceeded" });
  });

  test("evicted files are gone from the disk before its free space is read again", async () => {
    storage.commit("a.git", { packs: [packFiles("a", 4000)] });
    storage.commit("b.git", { packs: [packFiles("b", 4000)] });
    let totalBytes = 1_000_000;
    const diskSpace = async () => ({ freeBytes: totalBytes - bytesOnDisk(base), totalBytes });
    await using cache = await open({}, { diskSpace });
    await read(cache, "a.git");
    totalBytes = bytesOnDisk(base) + 1000;
    expect(await read(cache, "b.git")).toHaveLength(3);
  });

  test("a repository that would not fit into an empty cache evicts nothing", async () => {
    const small = storage.commit("a.git", { packs: [packFiles("a", 4000)] });
    storage.commit("huge.git", { packs: [packFiles("huge", 40_000)] });
    const diskSpace = async () => ({ freeBytes: 10_000 - bytesOnDisk(base), totalBytes: 10_000 });
    await using cache = await open({}, { diskSpace });
    await read(cache, "a.git");
    await expect(read(cache, "huge.git")).rejects.toMatchObject({ code: "limit_exceeded" });
    expect(existsSync(fixture.artifactFile(packOf(small)))).toBe(true);
  });

  test("a private directory for new packs comes with room for them, or not at all", async () => {
    const old = storage.commit("a.git", { packs: [packFiles("a", 4000)] });
    const diskSpace = async () => ({ freeBytes: 10_000 - bytesOnDisk(base), totalBytes: 10_000 });
    await using cache = await open({}, { diskSpace });
    await read(cache, "a.git");
    await expect(cache.quarantine(40_000)).rejects.toMatchObject({ code: "limit_exceeded" });
    await using _fits = await cache.quarantine(5000);
    expect(existsSync(fixture.artifactFile(packOf(old)))).toBe(true);
    await using _evicts = await cache.quarantine(9000);
    expect(existsSync(fixture.artifactFile(packOf(old)))).toBe(false);
  });

  test("packs that were replaced are evicted at once, but not those that a call or another repository uses", async () => {
    const { packs } = storage.commit("a.git", { packs: ["1", "2", "3"].map((seed) => packFiles(seed)) });
    storage.commit("fork.git", { keep: packs.slice(0, 1) });
    await using cache = await open();
    await read(cache, "fork.git");
    const left = () => packs.map(({ pack }) => existsSync(fixture.artifactFile(pack)));
    {
      await using lease = await cache.acquire("a.git", neverAborted);
      await lease.snapshot(neverAborted);
      storage.commit("a.git", { packs: [packFiles("all")], keep: [] });
      cache.discard(packs);
      expect(left()).toEqual([true, true, true]);
    }
    await read(cache);
    expect(left()).toEqual([true, false, false]);
  });

  test("free space counts what a running download has written already only once", async () => {
    storage.commit("large.git", { packs: [packFiles("large", 4000)] });
    storage.commit("small.git", { packs: [packFiles("small", 400)] });
    const [half, rest] = [deferred(), deferred()];
    let writtenBytes = 0;
    await using cache = await open(
      {},
      {
        diskSpace: async () => ({ freeBytes: 5000 - writtenBytes, totalBytes: 5000 }),
        storage: {
          newest: (path) => storage.newest(path),
          refTable: (generation) => storage.refTable(generation),
          fetchArtifact: async (generation, artifact, file, signal) => {
            if (artifact.sizeBytes === 4000) {
              await writeFile(file, Buffer.alloc(3000));
              writtenBytes = 3000;
              half.resolve();
              await rest.promise;
              await rm(file);
            }
            await storage.fetchArtifact(generation, artifact, file, signal);
          },
        },
      },
    );
    const large = read(cache, "large.git");
    await half.promise;
    expect(await read(cache, "small.git")).toHaveLength(3);
    rest.resolve();
    expect(await large).toHaveLength(3);
  });

  test("a download that fails with ENOSPC is tried once more after an eviction", async () => {
    const a = storage.commit("a.git", { packs: [packFiles("a", 4000)] });
    storage.commit("b.git", { packs: [packFiles("b", 4000)] });
    await using cache = await open({ minFreeBytes: 4000 });
    await read(cache, "a.git");
    storage.beforeFetch = async () => {
      if (!existsSync(fixture.artifactFile(packOf(a)))) return;
      throw new CodedError("limit_exceeded", "the local disk is full", { errno: "ENOSPC" });
    };
    await expect(read(cache, "b.git")).resolves.toHaveLength(3);
    storage.beforeFetch = async () => {
      throw Object.assign(new Error("full"), { code: "ENOSPC" });
    };
    storage.commit("b.git", { keep: [], packs: [packFiles("b2")] });
    await expect(read(cache, "b.git")).rejects.toMatchObject({ code: "limit_exceeded" });
  });
});

describe("identity and damage", () => {
  test("a repository that was deleted and created again has neither refs nor objects of the former one", async () => {
    storage.commit("a.git", { packs: [packFiles("1")], refs: [{ name: "refs/heads/main", oid: "1".repeat(40) }] });
    await using cache = await open();
    await read(cache);
    storage.commit("a.git", { repoId: fakeId("second life"), keep: [], refs: [] });
    await using lease = await cache.acquire("a.git", neverAborted);
    expect(await lease.refs.count()).toBe(0);
    const { gitDir, objectDir } = await lease.snapshot(neverAborted, { withRefs: true });
    expect(await readdir(join(objectDir, "pack"))).toEqual([]);
    expect(await readFile(join(gitDir, "packed-refs"), "utf8")).not.toContain("refs/heads/main");
  });

  test.each([
    ["shorter by a byte", async (file: string) => truncate(file, (await stat(file)).size - 1)],
    ["overwritten at the same size", (file: string) => writeFile(file, Buffer.alloc(1000, "z"))],
    ["deleted", (file: string) => rm(file)],
  ])("a cached pack that was %s is downloaded again after git reported damage", async (_what, damage) => {
    const generation = storage.commit("a.git", { packs: [packFiles("1")] });
    await using cache = await open();
    await read(cache);
    storage.fetches.length = 0;
    await damage(fixture.artifactFile(packOf(generation)));
    {
      await using failed = await cache.acquire("a.git", neverAborted);
      await failed.snapshot(neverAborted);
      expect(await cache.reportDamage(failed, neverAborted)).toBeGreaterThan(0);
    }
    const [, name] = await read(cache);
    expect(storage.fetches).toEqual([packOf(generation).name]);
    expect(name).toMatch(/\.pack$/);
    await using lease = await cache.acquire("a.git", neverAborted);
    const { objectDir } = await lease.snapshot(neverAborted);
    expect(await readFile(join(objectDir, "pack", name as string))).toEqual(Buffer.from(packFiles("1").pack));
    expect(storage.fetches).toHaveLength(1);
  });

  test("a cached file of which only the modification time changed is kept", async () => {
    const generation = storage.commit("a.git", { packs: [packFiles("1")] });
    await using cache = await open();
    await read(cache);
    await utimes(fixture.artifactFile(packOf(generation)), 1, 1);
    await read(cache);
    expect(storage.fetches).toHaveLength(3);
  });

  test("after git reported damage, a file with unchanged size and modification time is compared and replaced for the same lease", async () => {
    const generation = storage.commit("a.git", { packs: [packFiles("1")] });
    let nowMs = 0;
    await using cache = await open({}, { clock: { ...systemClock, monotonic: () => nowMs } });
    await using lease = await cache.acquire("a.git", neverAborted);
    const before = await lease.snapshot(neverAborted);
    const file = fixture.artifactFile(packOf(generation));
    const { atime, mtime } = await stat(file);
    await writeFile(file, Buffer.alloc(1000, "z"));
    await utimes(file, atime, mtime);
    nowMs = 60_000;
    expect(await cache.reportDamage(lease, neverAborted)).toBe(1);
    expect(await cache.reportDamage(lease, neverAborted)).toBe(0);
    const after = await lease.snapshot(neverAborted);
    expect(after.objectDir).not.toBe(before.objectDir);
    expect(existsSync(before.objectDir)).toBe(true);
    expect(await readFile(file)).toEqual(Buffer.from(packFiles("1").pack));
  });
});

test("a snapshot directory that lost a file is replaced after git reported damage, and a whole one is kept", async () => {
  storage.commit("a.git", { packs: [packFiles("1")] });
  await using cache = await open();
  await using lease = await cache.acquire("a.git", neverAborted);
  const before = await lease.snapshot(neverAborted);
  expect(await cache.reportDamage(lease, neverAborted)).toBe(0);
  expect(await lease.snapshot(neverAborted)).toEqual(before);
  await rm(join(before.gitDir, "packed-refs"));
  await rm(join(before.objectDir, "pack"), { recursive: true });
  expect(await cache.reportDamage(lease, neverAborted)).toBe(2);
  const after = await lease.snapshot(neverAborted);
  expect(await readdir(join(after.objectDir, "pack"))).toHaveLength(3);
  expect(existsSync(join(after.gitDir, "packed-refs"))).toBe(true);
});

test("directories that were replaced during a lease are removed when the lease ends", async () => {
  storage.commit("a.git", { packs: [packFiles("1")] });
  await using cache = await open();
  const lease = await cache.acquire("a.git", neverAborted);
  const before = await lease.snapshot(neverAborted);
  await rm(join(before.gitDir, "packed-refs"));
  await rm(join(before.objectDir, "pack"), { recursive: true });
  await cache.reportDamage(lease, neverAborted);
  const after = await lease.snapshot(neverAborted);
  // A git process that this lease started may still read the former ones.
  expect([before.gitDir, before.objectDir].map((dir) => existsSync(dir))).toEqual([true, true]);
  await lease[Symbol.asyncDispose]();
  expect([before.gitDir, before.objectDir].map((dir) => existsSync(dir))).toEqual([false, false]);
  expect([after.gitDir, after.objectDir].map((dir) => existsSync(dir))).toEqual([true, true]);
});

describe("restarts", () => {
  test("after a restart, cached artifacts are used if their digests match, and leftovers of the killed process are removed", async () => {
    const generation = storage.commit("a.git", { packs: [packFiles("1"), packFiles("2")] });
    const abandoned = await open();
    await (await abandoned.acquire("a.git", neverAborted)).snapshot(neverAborted);
    await abandoned.quarantine();
    await mkdir(join(base, "cache/tmp/7"), { recursive: true });
    await writeFile(join(base, "cache/tmp/8"), "half a pack");
    await mkdir(join(base, "cache/artifacts/zz"), { recursive: true });
    await writeFile(join(base, "cache/artifacts/zz/stray"), "not ours");
    await symlink("nowhere", join(base, "cache/artifacts/zz/dangling"));
    await writeFile(fixture.artifactFile(packOf(generation, 1)), Buffer.alloc(1000, "z"));
    storage.fetches.length = 0;
    await using cache = await open();
    expect(await readdir(join(base, "cache"))).toEqual(["artifacts", "tmp"]);
    expect(cache.sizeBytes).toBeGreaterThan(2000);
    expect(await read(cache)).toHaveLength(6);
    expect(storage.fetches).toEqual([packOf(generation, 1).name]);
    expect(existsSync(join(base, "cache/artifacts/zz/stray"))).toBe(false);
  });

  test("closing removes quarantines and leaves no temporary file", async () => {
    storage.commit("a.git", { packs: [packFiles("1")] });
    const cache = await open();
    await read(cache);
    const one = await cache.quarantine();
    const two = await cache.quarantine();
    expect(one.dir).not.toBe(two.dir);
    await one[Symbol.asyncDispose]();
    expect(existsSync(one.dir)).toBe(false);
    await cache[Symbol.asyncDispose]();
    expect(existsSync(two.dir)).toBe(false);
    expect(await readdir(join(base, "cache/tmp"))).toEqual([]);
    await expect(cache.acquire("a.git", neverAborted)).rejects.toMatchObject({ code: "node_unavailable" });
  });
});

describe("adoption", () => {
  async function localPack(files: PackFiles) {
    const dir = await mkdtemp(join(base, "push-"));
    const local = { packFile: join(dir, "p.pack"), indexFile: join(dir, "p.idx"), reverseIndexFile: join(dir, "p.rev"), objectCount: 1 };
    await writeFile(local.packFile, files.pack);
    await writeFile(local.indexFile, files.index);
    await writeFile(local.reverseIndexFile, files.reverseIndex as Uint8Array);
    return { local, dir };
  }

  test("a pushed pack is read without a download", async () => {
    await using cache = await open();
    const { local, dir } = await localPack(packFiles("1"));
    const generation = storage.commit("a.git", { packs: [packFiles("0"), packFiles("1")] });
    expect(await cache.adopt(generation, [local])).toBe(1);
    await rm(dir, { recursive: true });
    expect(await read(cache)).toHaveLength(6);
    expect(storage.fetches.map((name) => name.split(".").at(-1)).sort()).toEqual(["idx", "pack", "rev"]);
  });

  test("a pack that the generation does not name, or that does not fit its index, is not kept", async () => {
    await using cache = await open();
    const generation = storage.commit("a.git", { packs: [packFiles("1")] });
    const { local: foreign } = await localPack(packFiles("2"));
    const { local: broken } = await localPack({ ...packFiles("1"), pack: Buffer.alloc(1000, "z") });
    const missing = { ...broken, packFile: join(base, "none") };
    expect(await cache.adopt(generation, [foreign, broken, missing])).toBe(0);
    expect(cache.sizeBytes).toBe(0);
    await link(foreign.packFile, join(base, "kept"));
  });
});
