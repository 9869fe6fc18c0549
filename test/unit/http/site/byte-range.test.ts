import { expect, test } from "vitest";
import { parseRange } from "../../../../src/http/site/file-response.ts";

test.each([
  ["bytes=0-0", { from: 0, to: 1 }],
  ["bytes=2-5", { from: 2, to: 6 }],
  ["bytes=2-", { from: 2, to: 10 }],
  ["bytes=2-99", { from: 2, to: 10 }],
  ["bytes=-3", { from: 7, to: 10 }],
  ["bytes=-99", { from: 0, to: 10 }],
  ["bytes=10-", "outside"],
  ["bytes=-0", "outside"],
  [undefined, undefined],
  ["bytes=-", undefined],
  ["bytes=5-2", undefined],
  ["bytes=0-1,4-5", undefined],
  ["lines=0-1", undefined],
])("%s of ten bytes", (header, expected) => {
  expect(parseRange(header, 10)).toEqual(expected);
});

test("an empty file has no ranges", () => {
  expect(parseRange("bytes=0-", 0)).toBe("outside");
});
