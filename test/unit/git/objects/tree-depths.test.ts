import { expect, test } from "vitest";
import { maxTreeDepth, type ReadTrees, TreeDepths } from "../../../../src/git/objects/tree-depths.ts";
import { nestedTrees, type RawObject, rawObject, treeWith } from "../../../support/grpc/oversized-requests.ts";

const blob = rawObject("blob", "");
const last = (trees: readonly RawObject[]) => trees.at(-1) as RawObject;
const treeOf = (...entries: RawObject[]) => rawObject("tree", Buffer.concat(entries.map((entry, at) => treeWith(`${at}`, entry).content)));

/** Checks the last tree. Returns the verdict and the number of reads. */
async function check(trees: readonly RawObject[], depths = new TreeDepths()) {
  const contents = new Map(trees.map(({ oid, content }) => [oid, content]));
  let reads = 0;
  const read: ReadTrees = async (oids, visit) => {
    for (const oid of oids) {
      reads++;
      const content = contents.get(oid);
      if (content) await visit(oid, content);
    }
  };
  return [await depths.check([last(trees).oid], 20, read), reads];
}

test("a subtree counts at its deepest position, although it is read once", async () => {
  const inner = nestedTrees(maxTreeDepth - 9, blob);
  for (const [levels, verdict] of [
    [9, "ok"],
    [10, "too deep"],
  ] as const) {
    const outer = nestedTrees(levels, last(inner));
    expect(await check([...inner, ...outer, treeOf(last(inner), last(outer))])).toEqual([verdict, inner.length + levels + 1]);
  }
});

test("a tree with a billion paths costs one read for each distinct tree", async () => {
  const trees = [treeOf(blob)];
  for (let level = 0; level < 9; level++) trees.push(treeOf(...Array(10).fill(last(trees))));
  expect(await check(trees)).toEqual(["ok", 10]);
});

test("a tree on top of known ones costs one read, and their depth counts", async () => {
  const depths = new TreeDepths();
  const trees = nestedTrees(maxTreeDepth + 2, blob);
  await check(trees.slice(0, -2), depths);
  expect(await check(trees.slice(0, -1), depths)).toEqual(["ok", 1]);
  expect(await check(trees, depths)).toEqual(["too deep", 1]);
  expect(await check(trees, depths)).toEqual(["too deep", 1]);
});

test("the depth above a missing tree is measured again once that tree has come", async () => {
  const depths = new TreeDepths();
  const trees = nestedTrees(maxTreeDepth + 2, blob);
  expect(await check(trees.slice(-5), depths)).toEqual(["ok", 6]);
  expect((await check(trees, depths))[0]).toBe("too deep");
});
