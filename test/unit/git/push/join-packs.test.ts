import { createHash } from "node:crypto";
import fc from "fast-check";
import { expect, test } from "vitest";
import { joinPacks, parseWholePack } from "../../../../src/git/push/join-packs.ts";

/** A pack whose header and checksum are right. */
function packOf(objectCount: number, entries: string, format: "sha1" | "sha256" = "sha1"): Buffer {
  const header = Buffer.from([0x50, 0x41, 0x43, 0x4b, 0, 0, 0, 2, 0, 0, 0, objectCount]);
  const content = Buffer.concat([header, Buffer.from(entries)]);
  return Buffer.concat([content, createHash(format).update(content).digest()]);
}

test.each(["sha1", "sha256"] as const)("the joined pack has the objects of all packs behind one header (%s)", (format) => {
  const packs = [packOf(2, "ab", format), packOf(0, "", format), packOf(1, "c", format)].map((pack) => parseWholePack(pack, format));
  expect(packs.map((pack) => pack?.objectCount)).toEqual([2, 0, 1]);
  expect(joinPacks(packs as NonNullable<(typeof packs)[0]>[], format)).toEqual(packOf(3, "abc", format));
});

test("a pack is opened only if it is whole and unchanged", () => {
  const pack = packOf(1, "some object");
  expect(parseWholePack(pack, "sha1")).toEqual({ objectCount: 1, entries: Buffer.from("some object") });
  expect(parseWholePack(pack, "sha256")).toBeUndefined();
  expect(parseWholePack(Buffer.concat([pack, Buffer.from("x")]), "sha1")).toBeUndefined();
  for (let length = 0; length < pack.length; length++) expect(parseWholePack(pack.subarray(0, length), "sha1")).toBeUndefined();
  fc.assert(
    fc.property(fc.nat(pack.length - 1), fc.integer({ min: 1, max: 255 }), (at, change) => {
      const changed = Buffer.from(pack);
      changed[at] = (changed[at] as number) ^ change;
      expect(parseWholePack(changed, "sha1")).toBeUndefined();
    }),
  );
  // Objects that the header does not count.
  expect(parseWholePack(packOf(0, "x"), "sha1")).toBeUndefined();
});
