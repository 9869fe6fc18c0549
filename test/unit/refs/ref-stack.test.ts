import fc from "fast-check";
import { expect, test } from "vitest";
import { emptyRefTable, parseRefTable, RefStack, type RefUpdate } from "../../../src/refs/index.ts";

const header = "# pack-refs with: peeled fully-peeled sorted \n";
const oid = (digit: string) => digit.repeat(40);
const table = (...lines: string[]) => parseRefTable(Buffer.from(header + lines.map((line) => `${line}\n`).join(""), "latin1"), "sha1");
const all = (stack: RefStack) => [...stack.withPrefix("")];
const text = (stack: RefStack) => Buffer.concat(stack.packedRefs()).toString("latin1");
const empty = RefStack.of(emptyRefTable("sha1"), "sha1");
const set = (name: string, digit: string): RefUpdate => ({ ref: name, oldOid: oid("9"), newOid: oid(digit) });

test("the newest entry of each name counts, and a zero id deletes", () => {
  const base = table(`${oid("1")} refs/heads/a`, `${oid("1")} refs/heads/b`, `${oid("1")} refs/tags/t`, `^${oid("2")}`);
  const delta = table(`${oid("0")} refs/heads/a`, `${oid("3")} refs/heads/c`, `${oid("4")} refs/tags/t`);
  const top = table(`${oid("5")} refs/heads/a`, `${oid("0")} refs/heads/zzz`);
  const stack = RefStack.of(base, "sha1").push(delta).push(emptyRefTable("sha1")).push(top);
  expect(all(stack)).toEqual([
    { name: "refs/heads/a", oid: oid("5") },
    { name: "refs/heads/b", oid: oid("1") },
    { name: "refs/heads/c", oid: oid("3") },
    { name: "refs/tags/t", oid: oid("4") },
  ]);
  expect(stack.size).toBe(4);
  expect(all(RefStack.of(parseRefTable(Buffer.from(text(stack), "latin1"), "sha1"), "sha1"))).toEqual(all(stack));
});

test("a single table with a deletion lists and writes no such ref, and one without keeps its bytes", () => {
  const deleted = RefStack.of(table(`${oid("0")} refs/heads/a`, `${oid("1")} refs/heads/b`), "sha1");
  expect(deleted.size).toBe(1);
  expect(text(deleted)).toBe(`${header}${oid("1")} refs/heads/b\n`);
  const plain = table(`${oid("1")} refs/heads/b`);
  expect(RefStack.of(plain, "sha1").packedRefs()).toEqual([plain.toPackedRefs()]);
});

test("an update rewrites only the newest table, and records a deletion only where an older table has the ref", () => {
  const base = RefStack.of(table(`${oid("1")} refs/heads/a`), "sha1")
    .grow()
    .update([set("refs/heads/b", "2")]);
  const changed = base.update([set("refs/heads/a", "0"), set("refs/heads/b", "0"), set("refs/heads/never", "0")]);
  expect(changed.older).toBe(base.older);
  expect(Buffer.from(changed.newest.toPackedRefs()).toString()).toBe(`${header}${oid("0")} refs/heads/a\n`);
  expect(changed.size).toBe(0);
  expect(base.size).toBe(2);
});

test("random updates, merges and new tables give the refs that a map would give", () => {
  const name = fc.constantFrom("refs/heads/a", "refs/heads/a-b", "refs/heads/a/b", "refs/heads/b", "refs/heads/\xff", "refs/tags/t");
  const update = fc.record({ name, value: fc.constantFrom("0", "1", "2", "3"), peeled: fc.boolean() });
  const step = fc.oneof(
    fc.uniqueArray(update, { selector: (change) => change.name }).map((updates) => ({ updates })),
    fc.constant({ grow: true as const }),
    fc.nat(5).map((fold) => ({ fold: fold + 1 })),
  );
  fc.assert(
    fc.property(fc.array(step, { maxLength: 12 }), (steps) => {
      let stack = empty;
      const model = new Map<string, { name: string; oid: string; peeled?: string }>();
      for (const next of steps) {
        const before = stack;
        const had = new Map(model);
        if ("grow" in next) stack = stack.grow();
        else if ("fold" in next) stack = stack.compact(next.fold);
        else {
          stack = stack.update(
            next.updates.map((change) => ({ ...set(change.name, change.value), ...(change.peeled ? { peeledOid: oid("8") } : {}) })),
          );
          for (const change of next.updates) {
            const entry = { name: change.name, oid: oid(change.value), ...(change.peeled ? { peeled: oid("8") } : {}) };
            if (change.value === "0") model.delete(change.name);
            else model.set(change.name, entry);
          }
        }
        const expected = [...model.values()].sort((a, b) => (a.name < b.name ? -1 : 1));
        expect(all(stack)).toEqual(expected);
        expect(stack.size).toBe(expected.length);
        expect(all(RefStack.of(parseRefTable(Buffer.from(text(stack), "latin1"), "sha1"), "sha1"))).toEqual(expected);
        const changed = [...new Set([...had.keys(), ...model.keys()])].filter((ref) => had.get(ref)?.oid !== model.get(ref)?.oid).sort();
        expect([...stack.changesSince(before)].map((change) => change.name)).toEqual(changed);
      }
    }),
  );
});
