import { expect, test } from "vitest";
import { ReadSpread } from "../../../src/routing/index.ts";
import { SimClock } from "../../support/base/sim-clock.ts";
import { simRandom } from "../../support/base/sim-random.ts";
import { memberInfo } from "../../support/cluster/member-view.ts";

function given(spread: ReadSpread, weights: Record<string, number>, reads: number): Record<string, number> {
  const members = Object.entries(weights).map(([name, weight]) => memberInfo(name, { weight }));
  const count: Record<string, number> = {};
  for (let i = 0; i < reads; i++) {
    const name = spread.order(members, "")[0]?.name ?? "";
    count[name] = (count[name] ?? 0) + 1;
  }
  return count;
}

test("reads are spread evenly, and less of them go to a node that announces a smaller weight", () => {
  const even = given(new ReadSpread({ clock: new SimClock(), random: simRandom(1) }), { a: 1, b: 1, c: 1 }, 300);
  for (const name of ["a", "b", "c"]) expect(Math.abs((even[name] ?? 0) - 100)).toBeLessThan(5);
  const uneven = given(new ReadSpread({ clock: new SimClock(), random: simRandom(1) }), { a: 1, b: 0.25 }, 300);
  expect(Math.abs((uneven["b"] ?? 0) - 60)).toBeLessThan(5);
});

test("a node that is full gets a third of what an idle one gets", () => {
  const spread = new ReadSpread({ clock: new SimClock(), random: simRandom(1) });
  const owners = [memberInfo("full", { loadPercent: 100 }), memberInfo("idle", { loadPercent: 0 })];
  const first = Array.from({ length: 400 }, () => spread.order(owners, "")[0]?.name);
  expect(Math.abs(first.filter((name) => name === "full").length - 100)).toBeLessThan(5);
});

test("what a node was given long ago does not count", async () => {
  const clock = new SimClock();
  const spread = new ReadSpread({ clock, random: simRandom(1) });
  given(spread, { a: 1, gone: 1e-9 }, 100);
  expect(given(spread, { a: 1, b: 1 }, 50)["a"] ?? 0).toBeLessThan(5);
  await clock.advance(10 * 60_000);
  const count = given(spread, { a: 1, b: 1 }, 100);
  expect(Math.abs((count["a"] ?? 0) - 50)).toBeLessThan(5);
});
