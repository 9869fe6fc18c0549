import { appendFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { ImportRecord } from "../../../../src/cli/repo/import/import-record.ts";
import { tempDir } from "../../../support/base/temp-dir.ts";

const pair = { relativePath: "a.git", source: { name: "/src/a.git" } };
const digest = "a".repeat(32);
const refuse = (error: unknown) => {
  throw error;
};

test("an import is remembered for its cluster, source and path alone, until it is noted as different", async () => {
  await using dir = await tempDir();
  const open = (cluster = "c1") => ImportRecord.open(join(dir.path, "deep"), cluster, refuse);
  const record = await open();
  expect(record.isOurs(pair, digest)).toBe(false);
  await record.save(pair, digest);
  expect(record.isOurs(pair, digest)).toBe(true);
  expect((await open()).isOurs(pair, digest)).toBe(true);
  expect((await open()).isOurs(pair, "b".repeat(32))).toBe(false);
  expect((await open("c2")).isOurs(pair, digest)).toBe(false);
  expect((await open()).isOurs({ ...pair, source: { name: "/other/a.git" } }, digest)).toBe(false);
  await record.save(pair, undefined);
  expect((await open()).isOurs(pair, digest)).toBe(false);
});

test("a line that was cut off damages no other, and a directory that cannot be written to is reported once", async () => {
  await using dir = await tempDir();
  const record = await ImportRecord.open(dir.path, "c1", refuse);
  await record.save(pair, digest);
  appendFileSync(join(dir.path, readdirSync(dir.path)[0] ?? ""), "0123");
  const later = { ...pair, relativePath: "b.git" };
  await record.save(later, digest);
  const read = await ImportRecord.open(dir.path, "c1", refuse);
  expect([read.isOurs(pair, digest), read.isOurs(later, digest)]).toEqual([true, true]);
  const failures: unknown[] = [];
  const lost = await ImportRecord.open("/dev/null/x", "c1", (error) => failures.push(error));
  await lost.save(pair, digest);
  await lost.save(later, digest);
  expect(failures).toHaveLength(1);
});
