import { expect, test } from "vitest";
import { parseDuration } from "../../../src/base/index.ts";
import { formatSeconds } from "../../../src/cli/output.ts";

test.each([
  ["10s", 10_000],
  ["1m", 60_000],
  ["1h2m3.5s", 3_723_500],
  ["300ms", 300],
  ["1.5h", 5_400_000],
  [".5s", 500],
  ["2.s", 2000],
  ["1us", 0.001],
  ["1µs", 0.001],
  ["0", 0],
  ["+3s", 3000],
  ["1h 30m", 5_400_000],
  [" 5min\r", 300_000],
  ["2 Hours 1 sec", 7_201_000],
  ["30S", 30_000],
  ["1d12h", 129_600_000],
  ["1.5d", 129_600_000],
  ["2w", 1_209_600_000],
  ["1y", 31_536_000_000],
])("%s is %d ms", (text, ms) => {
  expect(parseDuration(text)).toBeCloseTo(ms, 6);
});

test.each(["", "10", "s", "-1s", "1h 30", "1x", "1s2", "1..s", "1e3s", "0x1s", `${"1".repeat(200)}s`])("%j is not a duration", (text) => {
  expect(parseDuration(text)).toMatch(/must be a duration with its unit/);
});

test.each([
  ["1M", /minutes or months/],
  ["3 months", /no fixed length/],
  ["1,5h", /comma/],
])("%j is ambiguous", (text, cause) => {
  expect(parseDuration(text)).toMatch(cause);
});

test.each([0, 59, 725, 273_600])("%d seconds are printed in a form that parses", (seconds) => {
  expect(parseDuration(formatSeconds(seconds))).toBe(seconds * 1000);
});
