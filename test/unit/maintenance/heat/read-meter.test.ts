import { expect, test } from "vitest";
import { ReadMeter } from "../../../../src/maintenance/index.ts";
import { SimClock } from "../../../support/base/sim-clock.ts";

async function pass(clock: SimClock, meter: ReadMeter, seconds: number): Promise<ReadonlyMap<string, number>> {
  for (let i = 0; i < seconds; i++) {
    await clock.advance(1000);
    meter.sample();
  }
  return meter.sample();
}

test("long reads count by their number, short ones by the time that they take together", async () => {
  const clock = new SimClock();
  const meter = new ReadMeter({ clock });
  const clones = Array.from({ length: 5 }, () => meter.begin("clones.git"));
  expect((await pass(clock, meter, 60)).get("clones.git")).toBeCloseTo(5, 1);
  for (let second = 0; second < 60; second++) {
    // Two reads of 250 ms in each second.
    for (let i = 0; i < 2; i++) {
      using _read = meter.begin("short.git");
      await clock.advance(250);
    }
    await clock.advance(500);
    meter.sample();
  }
  expect(meter.sample().get("short.git")).toBeCloseTo(0.5, 1);
  for (const clone of [...clones, ...clones]) clone[Symbol.dispose]();
  expect((await pass(clock, meter, 10)).get("clones.git")).toBeCloseTo(5 / Math.E, 1);
  expect((await pass(clock, meter, 60)).size).toBe(0);
});

test("the first sample covers the time since the meter was made", async () => {
  const clock = new SimClock();
  const meter = new ReadMeter({ clock });
  using _read = meter.begin("a.git");
  await clock.advance(10_000);
  expect(meter.sample().get("a.git")).toBeCloseTo(1 - 1 / Math.E, 2);
});
