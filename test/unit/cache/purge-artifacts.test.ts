import { readdir } from "node:fs/promises";
import { expect, test } from "vitest";
import { neverAborted, systemClock } from "../../../src/base/index.ts";
import { CacheFixture, packFiles } from "../../support/cache/cache-fixture.ts";

test("a purge keeps what the store has, reports a file that a request reads, and removes it with its links once that has ended", async () => {
  await using fixture = await CacheFixture.create();
  const { repoId, packs } = fixture.storage.commit("a.git", { packs: [packFiles("1", 5000)] });
  let nowMs = 0;
  const sleep = async () => {
    nowMs += 30_000;
  };
  const clock = { ...systemClock, monotonic: () => nowMs, sleep };
  await using cache = await fixture.open({}, { clock });
  const names = packs.flatMap(({ pack, index, reverseIndex }) => [pack, index, reverseIndex]).map((artifact) => artifact?.name ?? "");
  const purge = (id: string, stored: string[]) =>
    cache.purge({ repoIds: new Set([id]), storedNames: async () => new Set(stored) }, neverAborted);
  const packsOnDisk = async () => (await readdir(fixture.base, { recursive: true })).filter((name) => name.endsWith(".pack")).length;
  await cache.fill("a.git", neverAborted);
  expect([await purge(repoId, names), await purge("0".repeat(32), []), await packsOnDisk()]).toEqual([0, 0, 2]);
  {
    await using lease = await cache.acquire("a.git", neverAborted);
    await lease.snapshot(neverAborted);
    expect([await purge(repoId, []), await packsOnDisk()]).toEqual([3, 2]);
  }
  expect([await purge(repoId, []), await packsOnDisk(), cache.sizeBytes]).toEqual([0, 0, 0]);
});
