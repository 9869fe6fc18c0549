import { expect, test } from "vitest";
import { sharedAbortController } from "../../../../src/base/index.ts";
import { MemberViews } from "../../../../src/cluster/membership/member-view.ts";
import { whenWarm } from "../../../../src/cluster/takeover/takeover.ts";
import { silentLogger } from "../../../../src/observability/index.ts";
import { deferred } from "../../../support/base/deferred.ts";
import { SimClock } from "../../../support/base/sim-clock.ts";
import { memberInfo, memberView } from "../../../support/cluster/member-view.ts";

const members = ["a", "b"].map((name) => memberInfo(name));

/** Node `a` warms up while `b` serves. */
function scene() {
  const clock = new SimClock();
  const views = new MemberViews("a");
  views.publish(memberView("a", members, ["b"]));
  const warm = deferred();
  const stop = sharedAbortController();
  let ready = false;
  const waiting = whenWarm(1000, { warm: warm.promise, views, clock, logger: silentLogger }, stop.signal).then(() => {
    ready = true;
  });
  return { clock, views, warm, stop, waiting, isReady: () => ready };
}

test("a node takes its place when it is warm", async () => {
  const { clock, warm, isReady } = scene();
  await clock.advance(999);
  expect(isReady()).toBe(false);
  warm.resolve();
  await clock.advance(0);
  expect([isReady(), clock.pending]).toEqual([true, 0]);
});

test("a node takes its place when its time is up", async () => {
  const { clock, isReady } = scene();
  await clock.advance(1000);
  expect(isReady()).toBe(true);
});

test("a node takes its place at once when no other one serves any more", async () => {
  const { clock, views, isReady } = scene();
  views.publish(memberView("a", members, ["b"]));
  await clock.advance(1);
  expect(isReady()).toBe(false);
  views.publish(memberView("a", members, []));
  await clock.advance(0);
  expect(isReady()).toBe(true);
});

test("a node that is stopped does not take its place", async () => {
  const { stop, waiting, isReady } = scene();
  stop.abort(new Error("stopped"));
  await expect(waiting).rejects.toThrow("stopped");
  expect(isReady()).toBe(false);
});
