import fc from "fast-check";
import { expect, test } from "vitest";
import { decodeBytes, encodeBytes } from "../../../../src/http/site/index.ts";

test("every name of a file survives a URL", () => {
  const names = fc.uint8Array({ min: 1, max: 255 }).map((bytes) => Buffer.from(bytes).toString("latin1"));
  fc.assert(
    fc.property(names, (name) => {
      const encoded = encodeBytes(name);
      expect(new URL(`http://a/${encoded}x`).pathname).toContain("x");
      expect(encoded).toMatch(/^[\x21-\x7e]*$/);
      expect(encoded).not.toMatch(/[?#"<>\\]/);
      expect(decodeBytes(encoded)).toBe(name);
    }),
  );
});

test.each(["%", "%2", "a%zz", "%00"])("%s is no name", (raw) => {
  expect(() => decodeBytes(raw)).toThrow(expect.objectContaining({ code: "invalid_argument" }));
});
