import { expect, test } from "vitest";
import { trimTrailing } from "../../../src/base/index.ts";

test("several characters at the end go away in any order", () => {
  expect(trimTrailing("a b \t\r ", " \t\r")).toBe("a b");
});

test.each([
  ["", ""],
  ["a", "a"],
  ["\n\n", ""],
  ["a\nb\n\n", "a\nb"],
  // A pattern would not come to an end in the time of a test.
  [`${"\n".repeat(10_000_000)}a\n`, `${"\n".repeat(10_000_000)}a`],
])("only the line ends after the last line go away (%#)", (text, expected) => {
  expect(trimTrailing(text, "\n") === expected).toBe(true);
});
