import { expect, test } from "vitest";
import { parseSize } from "../../../src/base/index.ts";
import { formatBytes } from "../../../src/cli/output.ts";
import { formatSize } from "../../../src/http/ui/layout/format-size.ts";

test.each([
  ["0", 0],
  ["1_000", 1000],
  ["1.5GiB", 1.5 * 2 ** 30],
  ["10G", 10 * 2 ** 30],
  ["10Gi", 10 * 2 ** 30],
  ["500m", 500 * 2 ** 20],
  ["500mb", 500e6],
  ["10kB", 10_000],
  [" 2 TB\r", 2e12],
  ["12.3 MiB", 12_897_485],
])("%j is %d bytes", (text, bytes) => {
  expect(parseSize(text)).toBe(bytes);
});

test.each([
  ["1,5GiB", /comma/],
  ["1.000", /whole number/],
  ["8PiB", /less than/],
  ["-1", /number of bytes/],
  ["100Mbit", /number of bytes/],
  ["", /number of bytes/],
])("%j is refused", (text, cause) => {
  expect(parseSize(text)).toMatch(cause);
});

test("printed sizes parse", () => {
  for (const bytes of [12, 1536, 2 ** 40, 2 ** 50]) expect(parseSize(formatBytes(bytes))).toBe(bytes);
  for (const bytes of [12, 1500, 12e9]) expect(parseSize(formatSize(bytes))).toBe(bytes);
});
