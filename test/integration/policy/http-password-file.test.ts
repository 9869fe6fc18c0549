import { rename, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { beforeEach, expect, test } from "vitest";
import { type Clock, systemClock } from "../../../src/base/index.ts";
import { silentLogger } from "../../../src/observability/index.ts";
import { PasswordFile } from "../../../src/policy/auth/http-password-file.ts";
import { tempDir } from "../../support/base/temp-dir.ts";

const hash = (letter: string) => `$2y$10$${letter.repeat(53)}`;
let path: string;
let elapsedMs = 0;
const warnings: unknown[] = [];
const logger = {
  ...silentLogger,
  warn: (_: string, fields: unknown) => void warnings.push(fields),
  error: (text: string) => void warnings.push(text),
};

beforeEach(async () => {
  const dir = await tempDir();
  path = join(dir.path, "users");
  elapsedMs = 0;
  warnings.length = 0;
  return () => dir[Symbol.asyncDispose]();
});

/** `ageMs`: how long ago the file seems to be written. */
const clockAt = (ageMs: number): Clock => ({ ...systemClock, monotonic: () => elapsedMs, now: () => Date.now() + ageMs });

test.each([0, 60_000])("a change counts after a second, also where files look %i ms old", async (ageMs) => {
  await writeFile(path, `ada:${hash("a")}\n`);
  const file = await PasswordFile.open(path, { clock: clockAt(ageMs), logger });
  expect(await file.hashOf("ada")).toBe(hash("a"));
  await writeFile(`${path}.new`, `ada:${hash("b")}\nbob:${hash("c")}\n`);
  await rename(`${path}.new`, path);
  elapsedMs = 999;
  expect(await file.hashOf("ada")).toBe(hash("a"));
  elapsedMs = 1000;
  expect([await file.hashOf("ada"), await file.hashOf("bob")]).toEqual([hash("b"), hash("c")]);
  await writeFile(path, "");
  elapsedMs = 2000;
  expect(await file.hashOf("ada")).toBeUndefined();
  expect(warnings).toEqual([]);
});

test("while the file is gone, its last content counts, and the log says so", async () => {
  await writeFile(path, `ada:${hash("a")}\n`);
  const file = await PasswordFile.open(path, { clock: clockAt(0), logger });
  await rm(path);
  elapsedMs = 1000;
  expect(await file.hashOf("ada")).toBe(hash("a"));
  expect(warnings).toEqual([expect.stringContaining("cannot be read")]);
});

test("the log names lines that let nobody in, without their content", async () => {
  await writeFile(path, `ada:${hash("a")}\r\n\nbob:$apr1$salt$secret\neve\n`);
  const file = await PasswordFile.open(path, { clock: clockAt(0), logger });
  expect([await file.hashOf("ada"), await file.hashOf("bob")]).toEqual([hash("a"), undefined]);
  expect(warnings).toEqual([{ path, lines: [3, 4] }]);
});
