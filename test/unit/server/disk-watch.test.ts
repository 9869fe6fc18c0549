import { statfs } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { createMetrics, silentLogger } from "../../../src/observability/index.ts";
import { DiskWatch, disksOf } from "../../../src/server/disk-watch.ts";
import { SimClock } from "../../support/base/sim-clock.ts";
import { noJitter } from "../../support/base/sim-random.ts";
import { tempDir } from "../../support/base/temp-dir.ts";
import { until } from "../../support/base/until.ts";

const gibibyte = 1024 ** 3;
const settings = { cache: { dir: undefined, maxBytes: 1, minFreeBytes: 0, maxAnswerBytes: 0 }, storages: [] };

test("a node watches its data directory, a cache elsewhere, and the store if that is a directory", () => {
  const objectStorage = { url: "file:///mnt/store", onOutage: "fail", publicUrl: undefined } as const;
  const cache = { ...settings.cache, dir: "/fast" };
  expect([...disksOf({ ...settings, cache, objectStorage }, "/data").dirs]).toEqual([
    ["data", "/data"],
    ["cache", "/fast"],
    ["store", "/mnt/store"],
  ]);
  const storages = [{ name: "default", path: "/repositories" }];
  expect([...disksOf({ ...settings, storages, objectStorage: { ...objectStorage, url: undefined } }, "/data").dirs]).toEqual([
    ["data", "/data"],
    ["storage default", "/repositories"],
  ]);
});

test("what the cache can free counts as room, and a directory that is missing hides no other", async () => {
  await using dir = await tempDir();
  const metrics = createMetrics();
  const dirs = new Map([
    ["gone", join(dir.path, "gone")],
    ["data", dir.path],
  ]);
  const cacheBytes = () => 1_000_000 * gibibyte;
  const deps = { clock: new SimClock(), logger: silentLogger, metrics, cacheBytes };
  const metric = async (name: string) => Number(new RegExp(`^${name}\\{disk="data"\\} (\\S+)$`, "m").exec(await metrics.expose())?.[1]);
  await using watch = new DiskWatch({ dirs, cacheDir: dir.path }, { ...deps, random: noJitter });
  await until("the disk is measured", async () => (await metric("gitaly_disk_size_bytes")) > 0);
  expect(await metric("gitaly_disk_room_bytes")).toBeGreaterThan(1_000_000 * gibibyte);
  expect(await metrics.expose()).not.toContain('disk="gone"');
  expect(watch.disks.map(({ name }) => name)).toEqual(["data"]);
  expect(watch.disks[0]?.roomBytes).toBe(await metric("gitaly_disk_room_bytes"));
});

test("a disk that is nearly full is a note, and one that is full fails", async () => {
  await using dir = await tempDir();
  const { bavail, blocks, bsize } = await statfs(dir.path);
  const checksWith = async (roomBytes: number) => {
    // The cache's share is added to the free space.
    const cacheBytes = () => roomBytes - bavail * bsize;
    const deps = { clock: new SimClock(), logger: silentLogger, metrics: createMetrics(), random: noJitter, cacheBytes };
    await using watch = new DiskWatch({ dirs: new Map([["data", dir.path]]), cacheDir: dir.path }, deps);
    await until("the disk is measured", () => watch.disks.length > 0);
    return watch.checks;
  };
  expect(await checksWith(blocks * bsize)).toEqual([]);
  expect(await checksWith(blocks * bsize * 0.025)).toMatchObject([{ ok: true, note: true }]);
  expect(await checksWith(-blocks * bsize)).toEqual([
    { name: "disks", ok: false, message: `no space or no inodes left: data (${dir.path})` },
  ]);
});
