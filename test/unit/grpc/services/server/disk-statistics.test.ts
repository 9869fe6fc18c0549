import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { diskStatistics } from "../../../../../src/grpc/services/server/disk-statistics.ts";
import { tempDir } from "../../../../support/base/temp-dir.ts";
import { ServicesFixture } from "../../../../support/grpc/services-fixture.ts";

const statisticsOf = (cacheDir: string) => diskStatistics(Object.assign(new ServicesFixture(), { cacheDir }).deps)();

test("DiskStatistics returns the free and used bytes of the cache's disk", async () => {
  const { storageStatuses = [] } = await statisticsOf(tmpdir());
  expect(storageStatuses).toHaveLength(1);
  expect(storageStatuses[0]?.storageName).toBe("default");
  expect(Number(storageStatuses[0]?.available)).toBeGreaterThan(0);
  expect(Number(storageStatuses[0]?.used)).toBeGreaterThan(0);
});

test("DiskStatistics works after another program has removed the cache's directory", async () => {
  await using dir = await tempDir();
  const { storageStatuses = [] } = await statisticsOf(join(dir.path, "cache"));
  expect(Number(storageStatuses[0]?.available)).toBeGreaterThan(0);
});

test("the error for an unreadable disk does not name the directory", async () => {
  const answer = statisticsOf("/dev/null/cache");
  await expect(answer).rejects.toMatchObject({ code: "internal", message: expect.not.stringContaining("/dev/null") });
});
