import { open } from "node:fs/promises";
import { join } from "node:path";
import fc from "fast-check";
import { expect, test } from "vitest";
import { blockBytes } from "../../../../../../src/repository/clustered/read/fetches/file-blocks.ts";
import { ResponseLog, ResponseUsage } from "../../../../../../src/repository/clustered/read/fetches/response-log.ts";
import { tempDir } from "../../../../../support/base/temp-dir.ts";

const chunk = (sizeBytes: number, seed: number) => Buffer.alloc(sizeBytes, Buffer.from([seed, seed >> 1, 7, seed + 3, 11]));

test("a log yields what was appended, from any place, however much of it is on the disk", async () => {
  await using dir = await tempDir();
  let files = 0;
  const openFile = () => open(join(dir.path, String(files++)), "wx+");
  const steps = fc.array(fc.record({ sizeBytes: fc.integer({ min: 1, max: blockBytes }), writes: fc.boolean() }), {
    minLength: 1,
    maxLength: 6,
  });
  await fc.assert(
    fc.asyncProperty(steps, fc.array(fc.double({ min: 0, max: 1, noNaN: true })), fc.boolean(), async (parts, places, isShared) => {
      const usage = new ResponseUsage();
      const log = new ResponseLog(usage);
      const whole = Buffer.concat(parts.map(({ sizeBytes }, seed) => chunk(sizeBytes, seed)));
      for (const [seed, { sizeBytes, writes }] of parts.entries()) {
        log.append(chunk(sizeBytes, seed));
        if (writes) await log.write(openFile);
      }
      expect(usage.memoryBytes + usage.diskBytes).toBe(whole.length);
      for (const place of [0, ...places]) {
        const start = Math.floor(place * whole.length);
        for (let at = start; at < whole.length; ) {
          const piece = await log.read(at, isShared);
          expect(whole.subarray(at, at + piece.length).equals(piece)).toBe(true);
          expect(piece.length).toBeGreaterThan(0);
          at += piece.length;
        }
      }
      expect(await log.read(whole.length, isShared)).toHaveLength(0);
      log.discardUpTo(whole.length);
      expect([usage.memoryBytes, usage.diskBytes, usage.blocks.size]).toEqual([0, 0, 0]);
    }),
    { numRuns: 30 },
  );
});

test("what is forgotten while it is written leaves no bytes and no open file behind", async () => {
  await using dir = await tempDir();
  const usage = new ResponseUsage();
  const log = new ResponseLog(usage);
  log.append(chunk(10, 1));
  const file = await open(join(dir.path, "a"), "wx+");
  const writing = log.write(async () => file);
  log.discardUpTo(10);
  await writing;
  expect([usage.memoryBytes, usage.diskBytes]).toEqual([0, 0]);
  await expect(file.stat()).rejects.toThrow();
});
