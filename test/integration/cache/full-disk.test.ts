import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { failureOf } from "../../support/base/failure-of.ts";
import { smallDisk, smallDiskMissing } from "../../support/base/small-disk.ts";
import { CacheFixture, packFiles, readPacks } from "../../support/cache/cache-fixture.ts";
import { peerSuite } from "../../support/project/peer-suite.ts";

const { missing } = peerSuite("a small disk for the cache", smallDiskMissing());

test.skipIf(missing !== undefined)("a cache that starts on a full disk knows the files that it can evict", async () => {
  await using disk = await smallDisk(4 * 1024 ** 2, 100);
  await using fixture = await CacheFixture.create();
  fixture.storage.commit("a.git", { packs: [packFiles("a")] });
  const dir = join(disk.path, "cache");
  let sizeBytes = 0;
  {
    await using cache = await fixture.open({ dir });
    await readPacks(cache);
    sizeBytes = cache.sizeBytes;
  }
  for (const name of ["tmp", "objects", "snapshots"]) rmSync(join(dir, name), { recursive: true, force: true });
  const fill = () => {
    for (let i = 0; ; i++) writeFileSync(join(disk.path, `${i}`), "");
  };
  expect(fill).toThrow("ENOSPC");
  await using cache = await fixture.open({ dir });
  expect([cache.sizeBytes, sizeBytes > 0]).toEqual([sizeBytes, true]);
  expect(await failureOf(cache.quarantine())).toMatchObject({ code: "limit_exceeded", retryAfterMs: expect.any(Number) });
});
