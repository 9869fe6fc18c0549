import { existsSync } from "node:fs";
import { readdir, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { CodedError, neverAborted } from "../../../src/base/index.ts";
import { silentLogger } from "../../../src/observability/index.ts";
import { deferred } from "../../support/base/deferred.ts";
import { CacheFixture, packFiles, packOf, readPacks as read } from "../../support/cache/cache-fixture.ts";
import type { FakeRepositoryStorage } from "../../support/storage/fake-repository-storage.ts";

let fixture: CacheFixture;
let storage: FakeRepositoryStorage;
let base: string;

beforeEach(async () => {
  fixture = await CacheFixture.create();
  ({ storage, base } = fixture);
});
afterEach(() => fixture[Symbol.asyncDispose]());

const open: CacheFixture["open"] = (...args) => fixture.open(...args);

describe("leases", () => {
  test("a lease on a path without a repository fails with repository_not_found", async () => {
    await using cache = await open();
    await expect(cache.acquire("none.git", neverAborted)).rejects.toMatchObject({ code: "repository_not_found" });
  });

  test("a lease has its refs before any pack is downloaded", async () => {
    storage.commit("a.git", { packs: [packFiles("1")], refs: [{ name: "refs/heads/main", oid: "1".repeat(40) }] });
    await using cache = await open();
    await using lease = await cache.acquire("a.git", neverAborted);
    expect(lease.refs.get("refs/heads/main")?.oid).toBe("1".repeat(40));
    expect(lease.head).toBe("refs/heads/main");
    expect(storage.fetches).toEqual([]);
  });

  test("a snapshot holds HEAD, refs, packed refs, config and exactly the packs of its manifest", async () => {
    const first = storage.commit("a.git", { packs: [packFiles("1")], refs: [{ name: "refs/heads/main", oid: "1".repeat(40) }] });
    storage.commit("other.git", { packs: [packFiles("2")], keep: first.packs });
    await using cache = await open();
    await read(cache, "other.git");
    await using lease = await cache.acquire("a.git", neverAborted);
    const { gitDir, objectDir } = await lease.snapshot(neverAborted, { withRefs: true });
    expect((await readdir(gitDir)).sort()).toEqual(["HEAD", "config", "packed-refs", "refs"]);
    expect(await readFile(join(gitDir, "HEAD"), "utf8")).toBe("ref: refs/heads/main\n");
    const sha = (packOf(first).name.split(".")[3] as string).slice(0, 40);
    expect((await readdir(join(objectDir, "pack"))).sort()).toEqual([`pack-${sha}.idx`, `pack-${sha}.pack`, `pack-${sha}.rev`]);
    expect(await readdir(objectDir)).toEqual(["pack"]);
    // The pack that both repositories have was downloaded once.
    expect(storage.fetches.length).toBe(new Set(storage.fetches).size);
  });

  test("an artifact name that could leave the directory is refused", async () => {
    const generation = storage.commit("a.git", { packs: [packFiles("1")] });
    const bad = {
      ...generation,
      digest: "x",
      packs: generation.packs.map((pack) => ({ ...pack, pack: { name: "../../x.pack", sizeBytes: 1 } })),
    };
    await using cache = await open();
    await using lease = await cache.acquireGeneration(bad, neverAborted);
    await expect(lease.snapshot(neverAborted)).rejects.toMatchObject({ code: "corrupt" });
  });

  test("a generation without new packs shares the object directory of the one before", async () => {
    storage.commit("a.git", { packs: [packFiles("1")] });
    await using cache = await open();
    await using before = await cache.acquire("a.git", neverAborted);
    const first = await before.snapshot(neverAborted, { withRefs: true });
    storage.commit("a.git", { refs: [{ name: "refs/heads/x", oid: "2".repeat(40) }] });
    await using after = await cache.acquire("a.git", neverAborted);
    const second = await after.snapshot(neverAborted, { withRefs: true });
    expect(second.objectDir).toBe(first.objectDir);
    expect(second.gitDir).not.toBe(first.gitDir);
    expect(await readFile(join(second.gitDir, "packed-refs"), "utf8")).toContain("refs/heads/x");
  });

  test("a pushed pack is linked into the directory that running calls read, and nothing else is touched", async () => {
    const first = storage.commit("a.git", { packs: [packFiles("1")] });
    await using cache = await open();
    await using old = await cache.acquire("a.git", neverAborted);
    const { objectDir } = await old.snapshot(neverAborted);
    // Without its file, another look at the first pack would download it again.
    await rm(fixture.artifactFile(packOf(first)));
    storage.fetches.length = 0;
    const second = storage.commit("a.git", { packs: [packFiles("2")] });
    storage.commit("a.git", { packs: [packFiles("3")] });
    const readers = await Promise.all([1, 2, 3].map(() => cache.acquire("a.git", neverAborted)));
    for (const { objectDir: dir } of await Promise.all(readers.map((lease) => lease.snapshot(neverAborted)))) expect(dir).toBe(objectDir);
    expect(await readdir(join(objectDir, "pack"))).toHaveLength(9);
    expect(storage.fetches).toHaveLength(6);
    // The generation in between still finds its packs there.
    await using between = await cache.acquireGeneration(second, neverAborted);
    expect((await between.snapshot(neverAborted)).objectDir).toBe(objectDir);
    for (const lease of readers) await lease[Symbol.asyncDispose]();
  });

  test("the directories of a superseded generation stay until its last lease ends", async () => {
    storage.commit("a.git", { packs: [packFiles("1")] });
    await using cache = await open();
    const old = await cache.acquire("a.git", neverAborted);
    const snapshot = await old.snapshot(neverAborted, { withRefs: true });
    storage.commit("a.git", { keep: [], packs: [packFiles("2")], refs: [{ name: "refs/heads/x", oid: "2".repeat(40) }] });
    await using newer = await cache.acquire("a.git", neverAborted);
    await newer.snapshot(neverAborted, { withRefs: true });
    expect(existsSync(snapshot.objectDir)).toBe(true);
    await old[Symbol.asyncDispose]();
    expect(existsSync(snapshot.objectDir)).toBe(false);
    expect(existsSync(snapshot.gitDir)).toBe(false);
    expect(await readdir(join(base, "cache/objects"))).toHaveLength(1);
    expect(await readdir(join(base, "cache/snapshots"))).toHaveLength(1);
  });
});

describe("filling", () => {
  test("five parallel reads of a repository that is not cached download each artifact once, and all get a whole directory", async () => {
    storage.commit("a.git", { packs: [packFiles("1"), packFiles("2")] });
    await using cache = await open();
    const listings = await Promise.all(Array.from({ length: 5 }, () => read(cache)));
    for (const names of listings) expect(names).toHaveLength(6);
    expect(storage.fetches).toHaveLength(6);
  });

  test("if a download fails, every waiting read gets the error, no partial directory is left, and the next read works", async () => {
    storage.commit("a.git", { packs: [packFiles("1")] });
    await using cache = await open();
    storage.beforeFetch = async (_artifact, file) => {
      await writeFile(file, "half");
      throw new CodedError("store_unavailable", "store went away");
    };
    const results = await Promise.allSettled(Array.from({ length: 5 }, () => read(cache)));
    for (const result of results) expect(result).toMatchObject({ status: "rejected", reason: { code: "store_unavailable" } });
    storage.beforeFetch = async () => {};
    expect(await read(cache)).toHaveLength(3);
    expect(await readdir(join(base, "cache/objects"))).toHaveLength(1);
  });

  test("a download goes on for the other callers when the one that started it leaves", async () => {
    storage.commit("a.git", { packs: [packFiles("1")] });
    await using cache = await open();
    const started = deferred();
    const gate = deferred();
    storage.beforeFetch = async () => {
      started.resolve();
      await gate.promise;
    };
    const leaver = new AbortController();
    const first = (async () => {
      await using lease = await cache.acquire("a.git", neverAborted);
      await lease.snapshot(leaver.signal);
    })();
    await started.promise;
    await using stayer = await cache.acquire("a.git", neverAborted);
    const second = stayer.snapshot(neverAborted);
    await new Promise(setImmediate);
    leaver.abort(new Error("gone"));
    await expect(first).rejects.toThrow("gone");
    gate.resolve();
    expect(await readdir(join((await second).objectDir, "pack"))).toHaveLength(3);
    expect(storage.fetches).toHaveLength(3);
  });

  test("if an artifact is missing from the store, acquire tries the newer generation, and an alarm is logged if there is none", async () => {
    const old = storage.commit("a.git", { packs: [packFiles("1")] });
    const alarms: unknown[] = [];
    const logger = {
      ...silentLogger,
      child: () => ({ ...silentLogger, error: (_message: string, fields?: object) => void alarms.push(fields) }),
    };
    await using cache = await open({}, { logger });
    await using lease = await cache.acquireGeneration(old, neverAborted);
    storage.artifacts.delete(packOf(old).name);
    await expect(lease.snapshot(neverAborted)).rejects.toMatchObject({ code: "artifact_missing" });
    expect(alarms).toMatchObject([{ alarm: "artifact_missing", n: 1 }]);
    storage.commit("a.git", { keep: [], packs: [packFiles("2")], refs: [{ name: "refs/heads/y", oid: "3".repeat(40) }] });
    await expect(lease.snapshot(neverAborted)).rejects.toMatchObject({ code: "artifact_missing", fields: { superseded: true } });
    expect(alarms).toHaveLength(1);

    const refTable = storage.refTable.bind(storage);
    let losses = 1;
    storage.refTable = async (generation) => {
      if (losses-- > 0) {
        storage.commit("a.git", { refs: [{ name: "refs/heads/new", oid: "3".repeat(40) }] });
        throw new CodedError("artifact_missing", "gone");
      }
      return refTable(generation);
    };
    await using newer = await cache.acquire("a.git", neverAborted);
    expect(newer.generation.n).toBe(3);
    expect(alarms).toHaveLength(1);
  });
});
