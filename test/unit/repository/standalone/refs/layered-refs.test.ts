import fc from "fast-check";
import { expect, test } from "vitest";
import { applyUpdates, emptyRefTable, type PackedRefTable, type RefEntry } from "../../../../../src/refs/index.ts";
import { LayeredRefs } from "../../../../../src/repository/standalone/refs/layered-refs.ts";

const name = fc.stringMatching(/^refs\/heads\/[a-c]{1,2}(?:\/[a-c])?$/);
const oid = fc.constantFrom("1", "2", "3").map((digit) => digit.repeat(40));

test("loose refs lie over packed ones, and broken ones hide them", () => {
  const packedRefs = fc.dictionary(name, oid, { maxKeys: 8 });
  const looseRefs = fc.dictionary(name, fc.option(oid, { nil: undefined }), { maxKeys: 8 });
  fc.assert(
    fc.property(packedRefs, looseRefs, fc.constantFrom("", "refs/heads/a", "refs/heads/b/", "refs/tags/"), (packed, loose, prefix) => {
      const updates = Object.entries(packed).map(([ref, newOid]) => ({ ref, oldOid: "", newOid }));
      const table = applyUpdates(emptyRefTable("sha1"), updates, "sha1") as PackedRefTable;
      const entries = Object.entries(loose).map(
        ([ref, value]) => [ref, value === undefined ? undefined : { name: ref, oid: value }] as const,
      );
      const refs = new LayeredRefs(table, new Map<string, RefEntry | undefined>(entries), undefined);
      const expected = Object.entries({ ...packed, ...loose })
        .flatMap(([ref, value]) => (value === undefined ? [] : [{ name: ref, oid: value }]))
        .sort((a, b) => (a.name < b.name ? -1 : 1));
      expect([...refs.withPrefix(prefix)]).toEqual(expected.filter((entry) => entry.name.startsWith(prefix)));
      for (const ref of Object.keys({ ...packed, ...loose })) expect(refs.get(ref)).toEqual(expected.find((entry) => entry.name === ref));
    }),
  );
});
