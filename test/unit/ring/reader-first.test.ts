import { expect, test } from "vitest";
import { readerFirst } from "../../../src/ring/index.ts";
import { simRandom } from "../../support/base/sim-random.ts";

const owner = (name: string, zone: string) => ({ name, zone });
const owners = [owner("a", "eu"), owner("b", "us"), owner("c", "eu"), owner("d", "us")];

function shares(zone: string, loads: Record<string, number> = {}) {
  const random = simRandom(1);
  const count: Record<string, number> = {};
  for (let i = 0; i < 3000; i++) {
    const ordered = readerFirst(owners, zone, ({ name }) => loads[name] ?? 0, random);
    const first = ordered[0]?.name ?? "";
    expect(ordered.map(({ name }) => name)).toEqual([first, ...["a", "b", "c", "d"].filter((name) => name !== first)]);
    count[first] = (count[first] ?? 0) + 1;
  }
  return count;
}

test("owners with the same load take the same number of reads", () => {
  const count = shares("");
  for (const name of ["a", "b", "c", "d"]) expect(Math.abs((count[name] ?? 0) - 750)).toBeLessThan(100);
});

test("the most loaded owner takes none, and the least loaded one half of them", () => {
  const count = shares("", { a: 3, b: 2, c: 1, d: 0 });
  expect(count["a"]).toBeUndefined();
  expect(Math.abs((count["d"] ?? 0) - 1500)).toBeLessThan(150);
});

test("owners in the caller's zone come first, whatever their load; in another zone there may be none", () => {
  expect(Object.keys(shares("eu", { a: 9, c: 9 })).sort()).toEqual(["a", "c"]);
  expect(Object.keys(shares("asia")).sort()).toEqual(["a", "b", "c", "d"]);
});
