import { existsSync } from "node:fs";
import { mkdtemp, readdir, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import type { RepositoryCache } from "../../../src/cache/index.ts";
import { CacheFixture, packFiles } from "../../support/cache/cache-fixture.ts";

let fixture: CacheFixture;
beforeEach(async () => {
  fixture = await CacheFixture.create();
  fixture.storage.commit("warm.git", { packs: [packFiles("warm")] });
  fixture.storage.commit("cold.git", { packs: [packFiles("cold")] });
});
afterEach(() => fixture[Symbol.asyncDispose]());

/** A read must give directories that exist: git starts in them. */
async function read(cache: RepositoryCache, path: string): Promise<number> {
  await using lease = await cache.acquire(path, neverAborted);
  const { gitDir, objectDir } = await lease.snapshot(neverAborted, { withRefs: true });
  expect(await readdir(gitDir)).toHaveLength(4);
  return (await readdir(join(objectDir, "pack"))).length;
}

test.each(["", "artifacts", "objects", "snapshots", "tmp", "quarantine"])(
  "reads and pushes work after cache/%s was removed while the node runs",
  async (part) => {
    await using cache = await fixture.open();
    expect(await read(cache, "warm.git")).toBe(3);
    await (await cache.quarantine())[Symbol.asyncDispose]();
    await rm(join(fixture.base, "cache", part), { recursive: true, force: true });
    expect(await read(cache, "warm.git")).toBe(3);
    expect(await read(cache, "cold.git")).toBe(3);
    await using quarantine = await cache.quarantine();
    expect(existsSync(quarantine.dir)).toBe(true);
  },
);

test("a pushed pack is kept although the cache was removed during the push", async () => {
  await using cache = await fixture.open();
  const dir = await mkdtemp(join(fixture.base, "push-"));
  const files = packFiles("pushed");
  const local = { packFile: join(dir, "p.pack"), indexFile: join(dir, "p.idx"), objectCount: 1 };
  await writeFile(local.packFile, files.pack);
  await writeFile(local.indexFile, files.index);
  await rm(join(fixture.base, "cache"), { recursive: true });
  expect(await cache.adopt(fixture.storage.commit("a.git", { packs: [files] }), [local])).toBe(1);
});

test("the size of a cache that was removed counts only what was downloaded since", async () => {
  await using cache = await fixture.open();
  for (let i = 0; i < 5; i++) {
    fixture.storage.commit(`${i}.git`, { packs: [packFiles(`${i}`)] });
    await read(cache, `${i}.git`);
  }
  const sizeBytes = cache.sizeBytes / 5;
  await rm(join(fixture.base, "cache"), { recursive: true });
  await read(cache, "3.git");
  await expect.poll(() => cache.sizeBytes).toBe(sizeBytes);
});

test("a read during which the cache is removed downloads again and succeeds", async () => {
  await using cache = await fixture.open();
  const artifacts = join(fixture.base, "cache", "artifacts");
  let fetches = 0;
  fixture.storage.beforeFetch = async () => {
    if (fetches++ > 0) return;
    // The pack has three files, and the other two must be there before the cache is removed.
    await expect.poll(async () => (await readdir(artifacts, { recursive: true })).filter((name) => name.includes(".")).length).toBe(2);
    await rm(join(fixture.base, "cache"), { recursive: true });
  };
  expect(await read(cache, "cold.git")).toBe(3);
  expect(fetches).toBeGreaterThan(3);
});
