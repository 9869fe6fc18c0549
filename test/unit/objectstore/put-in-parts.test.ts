import { expect, test } from "vitest";
import { partsOf } from "../../../src/objectstore/managed/put-multipart.ts";

const mebibyte = 1024 ** 2;
const tebibyte = 1024 ** 4;

test.each([64 * mebibyte + 1, 5 * 1024 * mebibyte + 1, 157 * 1024 * mebibyte, 5 * tebibyte])(
  "a file of %i bytes is cut into parts within S3's limits, without a gap",
  (sizeBytes) => {
    const parts = partsOf("file", sizeBytes);
    expect(parts.length).toBeLessThanOrEqual(10_000);
    let at = 0;
    for (const [i, part] of parts.entries()) {
      expect([part.number, part.from]).toEqual([i + 1, at]);
      expect(part.sizeBytes).toBeGreaterThan(0);
      expect(part.sizeBytes).toBeLessThanOrEqual(5 * 1024 * mebibyte);
      if (i < parts.length - 1) expect(part.sizeBytes).toBeGreaterThanOrEqual(5 * mebibyte);
      at += part.sizeBytes;
    }
    expect(at).toBe(sizeBytes);
  },
);

test("a file that is larger than any S3 object is refused", () => {
  expect(() => partsOf("file", 5 * tebibyte + 1)).toThrow(expect.objectContaining({ code: "limit_exceeded" }));
});
