import { rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { CacheDisk, type DiskSpace } from "../../../src/cache/cache-disk.ts";
import { Trash } from "../../../src/cache/trash.ts";
import { silentLogger } from "../../../src/observability/index.ts";
import { tempDir } from "../../support/base/temp-dir.ts";

const mib = 1024 ** 2;

async function diskWith(space: DiskSpace, minFreeBytes: number) {
  const temp = await tempDir();
  const warnings: unknown[] = [];
  const logger = { ...silentLogger, warn: (_message: string, fields?: object) => void warnings.push(fields) };
  const options = { dir: join(temp.path, "cache"), maxBytes: 10_000 * mib, minFreeBytes };
  const trash = new Trash({ dir: join(temp.path, "cache/tmp") }, { logger });
  const disk = new CacheDisk(options, { logger, trash, diskSpace: async () => space });
  return { disk, warnings, dir: options.dir, [Symbol.asyncDispose]: () => temp[Symbol.asyncDispose]() };
}

test("the cache's room is the free space beyond the minimum, and what the cache can evict", async () => {
  await using given = await diskWith({ freeBytes: 600 * mib, totalBytes: 10_000 * mib }, 512 * mib);
  expect(await given.disk.spareBytes()).toBe(88 * mib);
  expect(await given.disk.checkHealth(0)).toMatch(/has room for 88 MiB of repositories and needs 128 MiB: free some space/);
  expect(await given.disk.checkHealth(40 * mib)).toBe("");
  expect(given.warnings).toEqual([]);
});

test("if the minimum of free bytes is more than the whole disk, a tenth of the disk is left free, and one warning is logged", async () => {
  await using given = await diskWith({ freeBytes: 400 * mib, totalBytes: 500 * mib }, 512 * mib);
  expect(await given.disk.spareBytes()).toBe(350 * mib);
  expect(await given.disk.checkHealth(0)).toBe("");
  expect(given.warnings).toEqual([{ minFreeBytes: 512 * mib, diskBytes: 500 * mib, keptBytes: 50 * mib }]);
});

test("a cache directory that cannot be written is reported with its errno, although the disk has room", async () => {
  await using given = await diskWith({ freeBytes: 9000 * mib, totalBytes: 10_000 * mib }, 0);
  expect(await given.disk.checkHealth(0)).toBe("");
  await rm(given.dir, { recursive: true });
  await writeFile(given.dir, "a file is in the way");
  expect(await given.disk.checkHealth(0)).toMatch(/^the cache cannot be written \(E\w+\): check cache.dir/);
});
