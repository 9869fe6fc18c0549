import fc from "fast-check";
import { expect, test } from "vitest";
import { type NewObject, objectIdOf, parseTree, type TreeEntry, treeContent } from "../../../../../src/git/index.ts";
import { MutableTree } from "../../../../../src/operations/write/files/mutable-tree.ts";

const oid = (seed: number) => seed.toString(16).padStart(40, "0");
const file = (name: string, seed = 1): TreeEntry => ({ name, mode: 0o100644, oid: oid(seed) });
const directory = (name: string, seed = 1): TreeEntry => ({ name, mode: 0o040000, oid: oid(seed) });

/** Git's order, written down in the simplest way. */
function inOrder(entries: readonly TreeEntry[]): TreeEntry[] {
  const key = ({ name, mode }: TreeEntry) => Buffer.from(mode === 0o040000 ? `${name}/` : name, "latin1");
  return [...entries].sort((a, b) => Buffer.compare(key(a), key(b)));
}

function opened(entries: readonly TreeEntry[]): MutableTree {
  const object: NewObject = { type: "tree", content: treeContent(inOrder(entries)) };
  return new MutableTree({ oid: objectIdOf(object, "sha1"), content: object.content });
}

/** What the tree object has that stands for a changed tree. */
async function written(tree: MutableTree): Promise<readonly TreeEntry[]> {
  tree.oid = undefined;
  const trees = new Map<string, NewObject>();
  const made = trees.get(await tree.write("sha1", trees));
  return [...parseTree(made?.content ?? new Uint8Array(), 40)];
}

const name = fc.string({ unit: fc.constantFrom("a", "b", ".", "-", "0", "\xff"), minLength: 1, maxLength: 3 });
const entry = fc.record({ name, mode: fc.constantFrom(0o100644, 0o100755, 0o120000, 0o040000, 0o160000), oid: fc.nat(0xffffff).map(oid) });

test("whatever is set and deleted, the tree has the entries that a list would have, in git's order", async () => {
  const changes = fc.array(fc.oneof(entry, name), { maxLength: 20 });
  await fc.assert(
    fc.asyncProperty(fc.uniqueArray(entry, { selector: (one) => one.name, maxLength: 20 }), changes, async (before, made) => {
      const tree = opened(before);
      const expected = new Map(before.map((one) => [one.name, one]));
      for (const change of made) {
        if (typeof change === "string") {
          tree.delete(change);
          expected.delete(change);
        } else {
          expect(tree.get(change.name)).toEqual(expected.get(change.name));
          tree.set(change.name, change);
          expected.set(change.name, change);
        }
      }
      expect(tree.isEmpty).toBe(expected.size === 0);
      expect(await written(tree)).toEqual(inOrder([...expected.values()]));
    }),
  );
});

test("a tree in which nothing has changed keeps its id, and one below it is written too", async () => {
  const tree = opened([file("a"), directory("b")]);
  const trees = new Map<string, NewObject>();
  expect([await tree.write("sha1", trees), trees.size]).toEqual([tree.oid, 0]);
  const below = new MutableTree();
  below.set("c", file("c"));
  tree.set("b", below);
  const [, second] = await written(tree);
  expect(second?.oid).toBe(objectIdOf({ type: "tree", content: treeContent([file("c")]) }, "sha1"));
});

test("a mode with a zero before it is written as git writes it today, and a damaged end is left out", async () => {
  const content = Buffer.concat([Buffer.from("040000 d\0"), Buffer.alloc(20, 1), Buffer.from("100644 torn\0"), Buffer.alloc(19, 1)]);
  const tree = new MutableTree({ oid: oid(1), content });
  tree.set("e", file("e"));
  expect((await written(tree)).map(({ name, mode }) => [name, mode])).toEqual([
    ["d", 0o040000],
    ["e", 0o100644],
  ]);
  tree.oid = undefined;
  const trees = new Map<string, NewObject>();
  await tree.write("sha1", trees);
  expect(Buffer.from([...trees.values()][0]?.content ?? []).toString("latin1")).toMatch(/^40000 d/);
});

test("of two entries with one name the first stays, which is the one that git reads", async () => {
  expect(await written(new MutableTree({ oid: oid(1), content: treeContent([file("a", 1), file("a", 2)]) }))).toEqual([file("a", 1)]);
});

test("entries that another program wrote out of order or twice are found, and a deleted one is gone", async () => {
  await fc.assert(
    fc.asyncProperty(fc.array(name, { minLength: 1, maxLength: 6 }), fc.boolean(), async (names, isSorted) => {
      const [gone = "", ...others] = new Set(names);
      const entries = [gone, ...names].slice(isSorted ? 0 : 1).map((one) => file(one));
      const tree = new MutableTree({ oid: oid(1), content: treeContent(isSorted ? inOrder(entries) : entries) });
      expect(tree.get(gone)).toEqual(file(gone));
      tree.delete(gone);
      expect(await written(tree)).toEqual(inOrder(others.map((one) => file(one))));
    }),
  );
});
