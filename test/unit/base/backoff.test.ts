import { expect, test } from "vitest";
import { Backoff, backoffMs, neverAborted, systemRandom, withJitter } from "../../../src/base/index.ts";
import { SimClock } from "../../support/base/sim-clock.ts";

const fixed = (value: number) => ({ ...systemRandom, float: () => value });

test("the delay doubles up to its maximum, after any number of failures", () => {
  expect([1, 2, 3, 4, 5000].map((failures) => backoffMs(failures, 100, 500))).toEqual([100, 200, 400, 500, 500]);
  expect(backoffMs(5000, 0, 500)).toBe(0);
});

test.each([
  ["full", 0, 100],
  ["equal", 50, 100],
  ["centered", 50, 150],
] as const)("%s jitter turns 100 ms into %i to %i", (kind, from, to) => {
  expect([0, 1].map((value) => withJitter(100, kind, fixed(value)))).toEqual([from, to]);
});

test("a retry loop waits longer each time, until it is reset", async () => {
  const clock = new SimClock();
  const backoff = new Backoff({ firstMs: 100, maxMs: 1000 }, { clock, random: fixed(0) });
  const wait = async () => await clock.until(backoff.wait(neverAborted).then(() => clock.monotonic()));
  expect([await wait(), await wait()]).toEqual([50, 150]);
  backoff.reset();
  expect(await wait()).toBe(200);
});
