import { expect, test } from "vitest";
import type { PackLayer } from "../../../src/refs/index.ts";
import { coveredObjects, objectsFromBase, type Pack, packRoles } from "../../../src/storage/index.ts";
import { withLabel } from "../../../src/storage/records/labels.ts";

const txid = "0123456789abcdef".repeat(2);
const artifact = (id: string, ext: string) => ({ name: `${"0".repeat(32)}.0.${id}.${"0".repeat(64)}.${ext}`, sizeBytes: 1 });

function pack(layer?: PackLayer, hasBitmap = layer === "base"): Pack {
  const id = layer ? withLabel(txid, layer) : txid;
  return { pack: artifact(id, "pack"), index: artifact(id, "idx"), objectCount: 1, ...(hasBitmap && { bitmap: artifact(id, "bitmap") }) };
}

test("labels are a stored format", () => {
  expect([withLabel(txid, "base"), withLabel(txid, "topics"), withLabel(txid, "internal"), withLabel(txid, "graph", 0xabc)]).toEqual([
    "1abe1001000000000123456789abcdef",
    "1abe1002000000000123456789abcdef",
    "1abe1003000000000123456789abcdef",
    "1abe100400000abc0123456789abcdef",
  ]);
});

test.each([
  ["a graph of an earlier version", txid, undefined],
  ["a labelled graph", withLabel(txid, "graph", 82_000), 82_000],
  ["a count that does not fit", withLabel(txid, "graph", 2 ** 40), 2 ** 32 - 1],
])("the objects covered by %s", (_, id, count) => expect(coveredObjects(artifact(id, "graph"))).toBe(count));

test.each([
  ["layers", [pack(), pack("internal"), pack("topics"), pack("base"), pack()], "unreachable internal topics base added", 2],
  ["the packs of an earlier version", [pack(), pack(undefined, true), pack()], "unreachable base added", 2],
  ["layers that have lost their bitmap", [pack("internal"), pack("base", false)], "added added", 2],
  ["layers behind the base pack", [pack("base"), pack("internal"), pack("base")], "base added added", 3],
])("the roles of %s", (_, packs, roles, objects) => {
  expect([packRoles(packs).join(" "), objectsFromBase(packs)]).toEqual([roles, objects]);
});
