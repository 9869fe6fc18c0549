import { afterEach, beforeEach, expect, test } from "vitest";
import { StoreWatch } from "../../../../src/cluster/health/store-watch.ts";
import { silentLogger } from "../../../../src/observability/index.ts";
import { SimClock } from "../../../support/base/sim-clock.ts";
import { noJitter } from "../../../support/base/sim-random.ts";

let clock: SimClock;
let stop: AbortController;
let isUp: boolean;
let watch: StoreWatch;

beforeEach(() => {
  clock = new SimClock();
  stop = new AbortController();
  isUp = true;
  // A probe's outcome is decided when it starts, and a failure takes 3 seconds.
  const probe = async (_maxAgeMs: number, signal: AbortSignal) => {
    if (isUp) return "";
    await clock.sleep(3000, signal).catch(() => {});
    return isUp ? "" : "silent";
  };
  watch = new StoreWatch({ clock, random: noJitter, logger: silentLogger, probe });
  void watch.task.run(stop.signal);
});
afterEach(() => stop.abort());

test("a failure is the node's own only after a peer has reached the store and another probe has failed", async () => {
  isUp = false;
  await clock.advance(60_000);
  expect([watch.failure, watch.ownFault]).toEqual(["silent", ""]);
  watch.reachedByPeer();
  await clock.advance(2900);
  expect(watch.ownFault).toBe("");
  await clock.advance(200);
  expect(watch.ownFault).toBe("silent, although a peer reaches it");
  isUp = true;
  await clock.advance(4000);
  expect([watch.failure, watch.ownFault]).toEqual(["", ""]);
});

test("a peer that is first to see the end of a shared outage proves nothing, also not about the next outage", async () => {
  isUp = false;
  await clock.advance(10_000);
  isUp = true;
  watch.reachedByPeer();
  await clock.advance(1);
  expect(watch.failure).toBe("");
  watch.reachedByPeer();
  isUp = false;
  await clock.advance(20_000);
  expect([watch.failure, watch.ownFault]).toEqual(["silent", ""]);
});

test("a node vouches for the store only with a new successful probe", async () => {
  expect(await watch.reachesNow(stop.signal)).toBe(true);
  isUp = false;
  const vouching = watch.reachesNow(stop.signal);
  await clock.advance(3000);
  expect(await vouching).toBe(false);
  isUp = true;
  await clock.advance(4000);
  expect([watch.failure, await watch.reachesNow(stop.signal)]).toEqual(["", false]);
  await clock.advance(6000);
  expect(await watch.reachesNow(stop.signal)).toBe(true);
});
