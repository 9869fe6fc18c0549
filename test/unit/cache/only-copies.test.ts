import { existsSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { CacheFixture, packFiles, packOf, readPacks } from "../../support/cache/cache-fixture.ts";

test("an only copy survives eviction, a discard and a restart, until every repository has released it", async () => {
  await using fixture = await CacheFixture.create();
  const generation = fixture.storage.commit("a.git", { packs: [packFiles("a")] });
  const pack = packOf(generation);
  fixture.storage.commit("other.git", { packs: [packFiles("other", 500)] });
  const isCachedAfterRestart = async () => {
    const tiny = await fixture.open({ maxBytes: pack.sizeBytes });
    await readPacks(tiny, "other.git");
    await tiny[Symbol.asyncDispose]();
    return existsSync(fixture.artifactFile(pack));
  };
  {
    await using cache = await fixture.open({ maxIdleDirs: 0 });
    await readPacks(cache);
    expect(await cache.onlyCopies.keep("a.git", pack, undefined, neverAborted)).toBe(fixture.artifactFile(pack));
    await cache.onlyCopies.keep("fork.git", pack, undefined, neverAborted);
    await cache.onlyCopies.release("fork.git", pack.name);
    cache.discard(generation.packs);
  }
  expect(await isCachedAfterRestart()).toBe(true);
  {
    await using cache = await fixture.open();
    expect([cache.onlyCopies.of("a.git"), cache.onlyCopies.of("b.git")]).toEqual([[pack.name], []]);
    await cache.onlyCopies.release("a.git", pack.name);
  }
  expect(await isCachedAfterRestart()).toBe(false);
});

test("a damaged file is no copy", async () => {
  await using fixture = await CacheFixture.create();
  const pack = packOf(fixture.storage.commit("a.git", { packs: [packFiles("a")] }));
  await using cache = await fixture.open();
  await readPacks(cache);
  await writeFile(fixture.artifactFile(pack), Buffer.alloc(pack.sizeBytes));
  expect(await cache.onlyCopies.keep("a.git", pack, undefined, neverAborted)).toBeUndefined();
  expect(cache.onlyCopies.of("a.git")).toEqual([]);
});
