import { randomBytes } from "node:crypto";
import { expect, test } from "vitest";
import { neverAborted } from "../../../../../src/base/index.ts";
import type { ReadCommand } from "../../../../../src/git/index.ts";
import { type DateKind, objectDates } from "../../../../../src/operations/read/refs/object-dates.ts";

test("the objects of a long list are read once for each kind of date", async () => {
  const oids = Array.from({ length: 600 }, () => randomBytes(20).toString("hex"));
  const commit = "tree 1\nauthor A <a@example.com> 100 +0000\ncommitter C <c@example.com> 200 +0000\n\nmessage\n";
  const batches: number[] = [];
  const version = {
    readObject: () => expect.unreachable(),
    output: async function* ({ input }: ReadCommand) {
      const names = String(input).trim().split("\n");
      batches.push(names.length);
      yield Buffer.from(names.map((name) => `${name} commit ${commit.length}\n${commit}\n`).join(""));
    },
  };
  const datesOf = async (kind: DateKind, count: number) => [
    ...(await objectDates(version, new Set(oids.slice(0, count)), kind, neverAborted)).values(),
  ];
  expect(await datesOf("author", 300)).toEqual(Array(300).fill(100));
  expect(await datesOf("author", 600)).toEqual(Array(600).fill(100));
  expect(await datesOf("author", 600)).toEqual(Array(600).fill(100));
  expect(await datesOf("committer", 400)).toEqual(Array(400).fill(200));
  expect(batches).toEqual([300, 300, 400]);
});
