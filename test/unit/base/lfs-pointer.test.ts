import { expect, test } from "vitest";
import { decodeLfsPointer, encodeLfsPointer } from "../../../src/base/index.ts";

const object = { oid: "a".repeat(64), size: 12 };
const canonical = Buffer.from(encodeLfsPointer(object)).toString();

test.each([
  canonical,
  canonical.trimEnd(),
  canonical.replaceAll("\n", "\r\n"),
  canonical.replace("git-lfs", "hawser"),
  canonical.replace("oid", `ext-0-foo sha256:${"b".repeat(64)}\noid`),
])("%j is a pointer", (text) => {
  expect(decodeLfsPointer(Buffer.from(text))).toEqual(object);
});

test.each(["", `Example:\n${canonical}`, `${canonical}more\n`, canonical.replace("12", "-1"), canonical.padEnd(1024, "\n")])(
  "%j is not",
  (text) => {
    expect(decodeLfsPointer(Buffer.from(text))).toBeUndefined();
  },
);
