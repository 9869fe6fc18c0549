import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { neverAborted, systemClock, systemRandom } from "../../../src/base/index.ts";
import { openObjectStore } from "../../../src/objectstore/index.ts";
import { noMetrics } from "../../../src/observability/index.ts";
import type { Artifact } from "../../../src/storage/index.ts";
import { tempDir } from "../../support/base/temp-dir.ts";
import { MemoryObjectStore } from "../../support/storage/memory-object-store.ts";
import { repositoryOfSize } from "../../support/storage/ranged-store.ts";
import { type S3Fault, startS3Front } from "../../support/storage/s3-front.ts";
import { provenStorage } from "../../support/storage/scratch-storage.ts";

const mebibyte = 1024 ** 2;

/** Pushes a pack and downloads it while the first answers go wrong as listed. Returns where each request began. */
async function download(faults: S3Fault[], mebibytes = 8): Promise<number[]> {
  await using dir = await tempDir();
  let failing = false;
  await using front = await startS3Front({ store: new MemoryObjectStore(), fault: () => (failing ? faults.shift() : undefined) });
  const deps = { clock: systemClock, random: systemRandom, metrics: noMetrics };
  await using store = await openObjectStore(front.url, deps, { retryDelayMs: 1, idleTimeoutMs: 200 });
  await using storage = provenStorage(store);
  const { generation, content } = await repositoryOfSize(storage, dir.path, mebibytes * mebibyte);
  failing = true;
  const before = front.ranges.length;
  await storage.fetchArtifact(generation, generation.packs[0]?.pack as Artifact, join(dir.path, "got"), neverAborted);
  expect((await readFile(join(dir.path, "got"))).equals(content)).toBe(true);
  expect(faults).toEqual([]);
  return front.ranges.slice(before).map((range) => Number(/^bytes=(\d+)-/.exec(range)?.[1] ?? 0));
}

test("a download that breaks off goes on where it broke, as often as that takes", async () => {
  const begins = await download(["shortBody", "shortBody", "shortBody", "shortBody"]);
  expect(begins).toHaveLength(5);
  // Each answer brought at most six tenths of what was missing.
  begins.slice(1).forEach((begin, i) => {
    expect(begin).toBeGreaterThan(begins[i] as number);
    expect(begin).toBeLessThan(8 * mebibyte);
  });
});

test("a download that stands still goes on over another connection", async () => {
  const [first, second, ...more] = await download(["stall"]);
  expect(first).toBe(0);
  expect(second).toBeGreaterThan(mebibyte);
  expect(more).toEqual([]);
});

test("a store that ignores ranges gets one more request, not one for each range", async () => {
  const begins = await download(["ignoreRange", "ignoreRange"], 9);
  expect(begins.filter((begin) => begin === 0)).toHaveLength(2);
  expect(begins.length).toBeLessThanOrEqual(3);
});

test("a download restarts at byte 0 if the store ignores the range that would resume it", async () => {
  const begins = await download(["shortBody", "ignoreRange"]);
  expect(begins.map((begin) => begin > 0)).toEqual([false, true, false]);
});
