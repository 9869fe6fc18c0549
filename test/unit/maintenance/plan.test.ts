import fc from "fast-check";
import { expect, test } from "vitest";
import { planCompaction } from "../../../src/maintenance/index.ts";
import type { PackInfo } from "../../../src/repository/index.ts";

let nextId = 0;

/** A pack; `bitmap` marks the one that was made by packing everything anew. */
function pack(objectCount: number, more: Partial<PackInfo> = {}): PackInfo {
  return { id: `p${nextId++}`, objectCount, sizeBytes: 100 * objectCount, hasBitmap: false, ...more };
}
const bitmap = { hasBitmap: true };
const times = (count: number, objectCount: number) => Array.from({ length: count }, () => pack(objectCount));

function planOf(packs: readonly PackInfo[]): string {
  const plan = planCompaction({ packs });
  if (plan?.kind !== "merge") return plan?.kind ?? "nothing";
  return `merge ${plan.packIds.map((id) => packs.findIndex((each) => each.id === id)).join()}`;
}

const mebibyte = 1024 ** 2;
test.each<[string, readonly PackInfo[], string]>([
  ["an empty repository", [], "nothing"],
  ["one small push", [pack(20)], "nothing"],
  ["a large first push", [pack(5000)], "repack"],
  ["a few pushes on a packed repository", [pack(100_000, bitmap), ...times(9, 4)], "nothing"],
  ["ten pushes on a packed repository", [pack(100_000, bitmap), ...times(10, 4)], "merge 1,2,3,4,5,6,7,8,9,10"],
  ["a merged pack much larger than the new ones", [pack(100_000, bitmap), pack(2000), ...times(9, 4)], "merge 2,3,4,5,6,7,8,9,10"],
  ["a merged pack not much larger than the new ones", [pack(100_000, bitmap), pack(80), ...times(9, 4)], "merge 2,3,4,5,6,7,8,9,10,1"],
  ["many objects outside of the packed ones", [pack(10_000, bitmap), pack(800)], "repack"],
  ["as many in a repository of 4 GiB", [pack(10_000, { ...bitmap, sizeBytes: 4096 * mebibyte }), pack(800)], "nothing"],
  ["unreachable objects that an earlier repacking left", [pack(50_000), pack(10_000, bitmap)], "nothing"],
  ["ten thousand packs", times(10_000, 3), `merge ${Array.from({ length: 10_000 }, (_, i) => i).join()}`],
])("%s", (_, packs, expected) => expect(planOf(packs)).toBe(expected));

test.each([
  ["a missing commit-graph", 0, 100_000, "graph"],
  ["a small graph that is 99 objects behind", 10_000, 99, undefined],
  ["a small graph that is 100 objects behind", 10_000, 100, "graph"],
  ["a graph of 8 MiB that is 2,047 objects behind", 8 * mebibyte, 2047, undefined],
  ["a graph of 8 MiB that is 2,048 objects behind", 8 * mebibyte, 2048, "graph"],
])("%s", (_, sizeBytes, objectsBehind, kind) => {
  const version = { packs: [pack(100_000, bitmap)], commitGraph: { sizeBytes, objectsBehind } };
  expect(planCompaction(version)?.kind).toBe(kind);
  expect(planCompaction(version, { mayRepack: false })).toBeUndefined();
});

test("a repository without layers is repacked, unless it is small", () => {
  const kindOf = (sizeBytes: number) => planCompaction({ packs: [pack(100, { ...bitmap, sizeBytes })], lacksLayers: true })?.kind;
  expect([kindOf(mebibyte), kindOf(mebibyte - 1)]).toEqual(["repack", undefined]);
});

/** Applies plans until none is left. Returns the packs and the number of objects that were written again. */
function settle(packs: readonly PackInfo[]): { packs: readonly PackInfo[]; copied: number } {
  let copied = 0;
  for (let round = 0; ; round++) {
    const plan = planCompaction({ packs });
    if (!plan) return { packs, copied };
    expect(round).toBeLessThan(3);
    const ids = new Set(plan.kind === "merge" ? plan.packIds : packs.map(({ id }) => id));
    const objects = packs.reduce((sum, { id, objectCount }) => sum + (ids.has(id) ? objectCount : 0), 0);
    copied += objects;
    const at = packs.findIndex(({ id }) => ids.has(id));
    const left = packs.filter(({ id }) => !ids.has(id));
    packs = [...left.slice(0, at), pack(objects, { hasBitmap: plan.kind === "repack" }), ...left.slice(at)];
  }
}

test("whatever is pushed, there are at most ten packs, few objects are outside of the large one, and none is copied often", () => {
  const pushes = fc.array(fc.oneof({ weight: 9, arbitrary: fc.integer({ min: 1, max: 20 }) }, fc.integer({ min: 1, max: 5000 })), {
    minLength: 1,
    maxLength: 400,
  });
  fc.assert(
    fc.property(pushes, (sizes) => {
      let packs: readonly PackInfo[] = [];
      let copied = 0;
      let total = 0;
      for (const size of sizes) {
        const settled = settle([...packs, pack(size)]);
        packs = settled.packs;
        copied += settled.copied;
        total += size;
        expect(packs.length).toBeLessThanOrEqual(10);
        const outside = total - (packs.find(({ hasBitmap }) => hasBitmap)?.objectCount ?? 0);
        expect(outside).toBeLessThanOrEqual(300 + 0.04 * total);
      }
      // Packing anew copies everything for each 4 % of growth, and the first hundreds of objects more often.
      expect(copied).toBeLessThanOrEqual(45 * total + 10_000);
    }),
    { numRuns: 200 },
  );
});

test("a repository with ten thousand pushes has eight packs on average", () => {
  let packs: readonly PackInfo[] = [pack(20)];
  let seen = 0;
  for (let push = 0; push < 10_000; push++) {
    packs = settle([...packs, pack(4)]).packs;
    seen += packs.length;
  }
  expect(seen / 10_000).toBeLessThanOrEqual(8);
});
