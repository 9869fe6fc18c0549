import fc from "fast-check";
import { expect, test } from "vitest";
import { runSteps } from "../../../src/base/index.ts";
import { emptyRefTable, mergedText, parseRefTable, RefStack, type RefUpdate } from "../../../src/refs/index.ts";

const header = "# pack-refs with: peeled fully-peeled sorted \n";
const oid = (digit: string) => digit.repeat(40);
const table = (...lines: string[]) => parseRefTable(Buffer.from(header + lines.map((line) => `${line}\n`).join(""), "latin1"), "sha1");
const all = (stack: RefStack) => [...stack.withPrefix("")];
const text = (stack: RefStack) => Buffer.concat([...stack.packedRefs()]).toString("latin1");
const empty = RefStack.of(emptyRefTable("sha1"), "sha1");
const set = (name: string, digit: string): RefUpdate => ({ ref: name, oldOid: oid("9"), newOid: oid(digit) });

/** The same refs, with the `count` newest tables merged into one. */
function compact(stack: RefStack, count: number): RefStack {
  let { older } = stack;
  for (let merged = 1; merged < count; merged++) older = older?.older;
  const merged = mergedText(stack.tables.slice(-count), { keepsTombstones: older !== undefined });
  return new RefStack(parseRefTable(Buffer.concat([...merged]), "sha1"), older, "sha1");
}

test("the newest entry of each name counts, and a zero id deletes", async () => {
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
  expect(await stack.count()).toBe(4);
  expect(all(RefStack.of(parseRefTable(Buffer.from(text(stack), "latin1"), "sha1"), "sha1"))).toEqual(all(stack));
});

test("a single table with a deletion lists and writes no such ref, and one without keeps its bytes", async () => {
  const deleted = RefStack.of(table(`${oid("0")} refs/heads/a`, `${oid("1")} refs/heads/b`), "sha1");
  expect(await deleted.count()).toBe(1);
  expect(text(deleted)).toBe(`${header}${oid("1")} refs/heads/b\n`);
  const plain = table(`${oid("1")} refs/heads/b`);
  expect(text(RefStack.of(plain, "sha1"))).toBe(Buffer.from(plain.toPackedRefs()).toString());
});

test("an update rewrites only the newest table, and records a deletion only where an older table has the ref", async () => {
  const base = RefStack.of(table(`${oid("1")} refs/heads/a`), "sha1")
    .grow()
    .update([set("refs/heads/b", "2")]);
  const changed = base.update([set("refs/heads/a", "0"), set("refs/heads/b", "0"), set("refs/heads/never", "0")]);
  expect(changed.older).toBe(base.older);
  expect(Buffer.from(changed.newest.toPackedRefs()).toString()).toBe(`${header}${oid("0")} refs/heads/a\n`);
  expect(await changed.count()).toBe(0);
  expect(await base.count()).toBe(2);
});

test("random updates, merges and new tables give the refs that a map would give", async () => {
  const name = fc.constantFrom("refs/heads/a", "refs/heads/a-b", "refs/heads/a/b", "refs/heads/b", "refs/heads/\xff", "refs/tags/t");
  const update = fc.record({ name, value: fc.constantFrom("0", "1", "2", "3"), peeled: fc.boolean() });
  const step = fc.oneof(
    fc.uniqueArray(update, { selector: (change) => change.name }).map((updates) => ({ updates })),
    fc.constant({ grow: true as const }),
    fc.nat(5).map((fold) => ({ fold: fold + 1 })),
  );
  await fc.assert(
    fc.asyncProperty(fc.array(step, { maxLength: 12 }), async (steps) => {
      let stack = empty;
      const model = new Map<string, { name: string; oid: string; peeled?: string }>();
      for (const next of steps) {
        const before = stack;
        const had = new Map(model);
        if ("grow" in next) stack = stack.grow();
        else if ("fold" in next) stack = compact(stack, next.fold);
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
        expect(await stack.count()).toBe(expected.length);
        expect(all(RefStack.of(parseRefTable(Buffer.from(text(stack), "latin1"), "sha1"), "sha1"))).toEqual(expected);
        const changed = [...new Set([...had.keys(), ...model.keys()])].filter((ref) => had.get(ref)?.oid !== model.get(ref)?.oid).sort();
        expect(runSteps(stack.changesSince(before, 100)).map((change) => change.name)).toEqual(changed);
      }
    }),
  );
});
