import { existsSync } from "node:fs";
import { afterEach, beforeEach, expect, test } from "vitest";
import { SimClock } from "../../support/base/sim-clock.ts";
import { until } from "../../support/base/until.ts";
import { CacheFixture, packFiles, packOf, readPacks as read } from "../../support/cache/cache-fixture.ts";

let fixture: CacheFixture;
beforeEach(async () => {
  fixture = await CacheFixture.create();
});
afterEach(() => fixture[Symbol.asyncDispose]());

const maxBytes = 10_000;

test.each([
  ["one pack", [12_000]],
  ["packs that each would fit", [6000, 6000, 6000]],
])("repositories larger than the cache, of %s, are downloaded once and evict nothing", async (_, sizes) => {
  const { storage } = fixture;
  const paths = ["small.git", "a.git", "b.git"];
  storage.commit("small.git", { packs: [packFiles("small", 9000)] });
  for (const path of paths.slice(1)) storage.commit(path, { packs: sizes.map((size, i) => packFiles(`${path} ${i}`, size)) });
  await using cache = await fixture.open({ maxBytes });
  for (let round = 0; round < 3; round++) for (const path of paths) await read(cache, path);
  expect(storage.fetches).toHaveLength(storage.artifacts.size);
});

test("the other repositories still share the limit", async () => {
  const { storage } = fixture;
  const generations = [12_000, 6000, 6000].map((size, i) => storage.commit(`${i}.git`, { packs: [packFiles(`${i}`, size)] }));
  await using cache = await fixture.open({ maxBytes });
  for (const { path } of generations) await read(cache, path);
  expect(generations.map((generation) => existsSync(fixture.artifactFile(packOf(generation))))).toEqual([true, false, true]);
});

test.each([[[12_000]], [[6000, 6000, 6000]]])(
  "an oversize repository with packs of %j survives a restart, and so do the others",
  async (sizes) => {
    fixture.storage.commit("small.git", { packs: [packFiles("small")] });
    fixture.storage.commit("a.git", { packs: sizes.map((size, i) => packFiles(`${i}`, size)) });
    for (let start = 0; start < 2; start++) {
      await using cache = await fixture.open({ maxBytes });
      await read(cache, "small.git");
      await read(cache);
    }
    expect(fixture.storage.fetches).toHaveLength(fixture.storage.artifacts.size);
  },
);

test.each([
  ["after an hour without use", 3_600_000, 1_000_000],
  ["when another program fills the disk", 4000, 500],
])("a repository larger than the cache is evicted %s, and the others stay", async (_, laterMs, laterFreeBytes) => {
  const small = fixture.storage.commit("small.git", { packs: [packFiles("small")] });
  const large = fixture.storage.commit("a.git", { packs: [packFiles("a", 12_000)] });
  const clock = new SimClock();
  let freeBytes = 1_000_000;
  const diskSpace = async () => ({ freeBytes, totalBytes: 2_000_000 });
  await using cache = await fixture.open({ maxBytes, minFreeBytes: 1000 }, { clock, diskSpace });
  await read(cache, "small.git");
  await read(cache);
  const pass = async (ms: number) => {
    await clock.advance(ms);
    await until("the check has ended", async () => clock.pending > 0 || cache.sizeBytes <= maxBytes);
  };
  await pass(60_000);
  expect(existsSync(fixture.artifactFile(packOf(large)))).toBe(true);
  freeBytes = laterFreeBytes;
  await pass(laterMs);
  await pass(4000);
  expect([large, small].map((generation) => existsSync(fixture.artifactFile(packOf(generation))))).toEqual([false, true]);
});
