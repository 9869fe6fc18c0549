import { createHash } from "node:crypto";
import fc from "fast-check";
import { expect, test } from "vitest";
import { BlockRefTable, mergedText, type RefEntry, RefStack, visibleRefs } from "../../../src/refs/index.ts";
import { refTableOf } from "../../support/refs/ref-tables.ts";

const oid = (digit: string) => digit.repeat(40);
const numbered = (prefix: string, count: number, digit = "1") =>
  Array.from({ length: count }, (_, i): RefEntry => ({ name: `${prefix}/${String(i).padStart(6, "0")}`, oid: oid(digit) }));
const textOf = (entries: readonly RefEntry[]) => Buffer.concat([...refTableOf(entries).packedRefs()]);
const corrupt = expect.objectContaining({ code: "corrupt" });

/** A table over `text` that counts its reads. The digest is that of the text as it is now. */
function open(text: Buffer) {
  const counts = { bytes: 0, damage: 0 };
  const source = {
    sizeBytes: text.length,
    sha256: createHash("sha256").update(text).digest("hex"),
    read: (position: number, length: number) => {
      counts.bytes += length;
      return Buffer.from(text.subarray(position, position + length));
    },
    onDamage: () => void counts.damage++,
  };
  return { table: new BlockRefTable(source, "sha1"), counts };
}

const large = textOf([...numbered("refs/heads", 10), ...numbered("refs/keep-around", 50_000), ...numbered("refs/tags", 10)]);

test("lookups and listings equal those of a table in memory, whatever falls on a block boundary", () => {
  const entry = fc.record({ id: fc.nat(999), length: fc.oneof(fc.nat(80), fc.nat(80), fc.nat(9000)), isTag: fc.boolean() });
  fc.assert(
    fc.property(fc.uniqueArray(entry, { selector: ({ id }) => id, maxLength: 150, size: "max" }), fc.nat(99), (drawn, probe) => {
      const entries = drawn.map(({ id, length, isTag }) => ({
        name: `refs/heads/${id}-${"x".repeat(length)}`,
        oid: oid("1"),
        ...(isTag && { peeled: oid("2") }),
      }));
      const expected = refTableOf(entries);
      const { table } = open(textOf(entries));
      const [prefix, from] = [`refs/heads/${probe % 10}`, `refs/heads/${probe % 10}${Math.floor(probe / 10)}`];
      expect([...table.withPrefix(prefix, from)]).toEqual([...expected.withPrefix(prefix, from)]);
      expect(entries.map(({ name }) => table.get(name))).toEqual(entries);
      expect([table.get("refs/a"), table.get(from), table.get("refs/z")]).toEqual([undefined, undefined, undefined]);
      expect([...table.withPrefix("")]).toEqual([...expected.withPrefix("")]);
      expect(Buffer.concat([...mergedText([table], { keepsTombstones: true })]).equals(textOf(entries))).toBe(true);
    }),
    { numRuns: 40 },
  );
});

test("a lookup, and a listing without hidden refs, read a few blocks of a large table", () => {
  const { table, counts } = open(large);
  expect(table.get("refs/keep-around/031415")?.oid).toBe(oid("1"));
  expect(counts.bytes).toBeLessThan(12_000);
  expect([...visibleRefs(table, ["refs/keep-around"]).withPrefix("")]).toHaveLength(20);
  expect(counts.bytes).toBeLessThan(32_000);
  expect(table.byteSize).toBeLessThan(large.length / 10);
});

test("once a stack is counted, an update and its count read only the blocks that it touches", async () => {
  const { table, counts } = open(large);
  const stack = RefStack.of(table, "sha1").grow();
  expect(await Promise.all([stack.count(), stack.count()])).toEqual([50_020, 50_020]);
  expect(counts.bytes).toBeLessThan(1.1 * large.length);
  counts.bytes = 0;
  const updates = ["refs/keep-around/000007", "refs/keep-around/040000"].map((ref) => ({ ref, oldOid: "", newOid: oid("0") }));
  const next = stack.update([...updates, { ref: "refs/heads/new", oldOid: "", newOid: oid("2") }]);
  expect(await next.count()).toBe(50_019);
  // As on a node that reads another node's write.
  expect(await stack.older?.push(next.newest).count()).toBe(50_019);
  expect(counts.bytes).toBeLessThan(24_000);
});

test("a merge reads its input as its output is consumed", () => {
  const { table, counts } = open(large);
  const newer = refTableOf(numbered("refs/keep-around", 50_000, "2").filter((_, at) => at % 100 === 0)).newest;
  let written = 0;
  for (const chunk of mergedText([table, newer], { keepsTombstones: false })) {
    written += chunk.length;
    expect(counts.bytes - written).toBeLessThan(200_000);
    expect(chunk.length).toBeLessThan(300_000);
  }
  expect(written).toBe(large.length);
});

test("a malformed block fails the lookup and is reported", () => {
  const text = Buffer.from(large);
  const { table, counts } = open(text);
  text[text.indexOf(" refs/keep-around/031415") - 1] = 0x7a;
  expect(() => table.get("refs/keep-around/031415")).toThrow(corrupt);
  expect(counts.damage).toBe(1);
});

test("a merge of a table with a changed object id fails and reports it", () => {
  const text = Buffer.from(large);
  const { table, counts } = open(text);
  text[text.indexOf(" refs/keep-around/031415") - 1] = 0x32;
  expect(() => [...mergedText([table], { keepsTombstones: false })]).toThrow(corrupt);
  expect(counts.damage).toBe(1);
});

test.each([
  ["large", "z", "refs/keep-around/040000"],
  ["small", "a", "refs/keep-around/010000"],
])("a first name of a block that damage made too %s fails the searches that it misleads", (_kind, letter, name) => {
  const text = Buffer.from(large);
  const { table, counts } = open(text);
  const middleBlock = Math.ceil(text.length / 4096) >> 1;
  text.write(letter, text.indexOf("keep-around", text.indexOf("\n", middleBlock * 4096 - 1)));
  expect(() => table.get(name)).toThrow(corrupt);
  expect(() => [...table.withPrefix(name)]).toThrow(corrupt);
  expect(counts.damage).toBe(2);
});
