import { expect, onTestFinished, test } from "vitest";
import { systemRandom } from "../../../../src/base/index.ts";
import { MemberViews } from "../../../../src/cluster/membership/member-view.ts";
import { GainWatch } from "../../../../src/cluster/takeover/gain-watch.ts";
import { silentLogger } from "../../../../src/observability/index.ts";
import { Ring } from "../../../../src/ring/index.ts";
import type { MemberInfo } from "../../../../src/routing/index.ts";
import { SimClock } from "../../../support/base/sim-clock.ts";
import { memberInfo } from "../../../support/cluster/member-view.ts";

type Changes = Record<string, Partial<MemberInfo>>;

/** The node `a` beside `b` and `c`. `runs` has the sites before and after each prefetch. */
function scene() {
  const clock = new SimClock();
  const views = new MemberViews("a");
  const publish = (changes: Changes = {}, replicas = 1) => {
    const members = Object.entries({ a: {}, b: {}, c: {}, ...changes }).map(([name, info]) => memberInfo(name, info));
    const sites = members.filter(({ status }) => status === "ready" || status === "suspect");
    views.publish({ self: "a", members, ring: new Ring(sites, { replicas }) });
  };
  publish();
  const runs: string[] = [];
  const names = ({ sites }: Ring) => sites.map(({ name }) => name).join("");
  const prefetch = async (before: Ring, now: Ring) => void runs.push(`${names(before)} ${names(now)}`);
  const stop = new AbortController();
  const running = new GainWatch({ clock, random: systemRandom, logger: silentLogger, views, prefetch }).run(stop.signal);
  onTestFinished(async () => {
    stop.abort();
    await running;
  });
  return { clock, views, publish, runs };
}

test.each<[string, Changes, number, string[]]>([
  ["a crash", { c: { status: "failed" } }, 1, ["abc ab"]],
  ["a withdrawal", { c: { weight: 0 } }, 1, ["abc ab"]],
  ["a higher weight", { a: { weight: 2 } }, 1, ["abc abc"]],
  ["another zone", { b: { zone: "eu" } }, 1, ["abc abc"]],
  ["more replicas", {}, 2, ["abc abc"]],
  ["a suspicion", { c: { status: "suspect" } }, 1, []],
  ["a join", { d: {} }, 1, []],
  ["a drain, which hands over", { c: { status: "draining" } }, 1, []],
  ["its own withdrawal", { a: { weight: 0 } }, 1, []],
])("after %s, the node prefetches as often as it may gain repositories", async (_, changes, replicas, expected) => {
  const { clock, publish, runs } = scene();
  publish(changes, replicas);
  await clock.advance(120_000);
  expect(runs).toEqual(expected);
});

test("a member that flaps causes ever fewer prefetches, and its last failure is not missed", async () => {
  const { clock, publish, runs } = scene();
  for (let i = 0; i < 30; i++) {
    publish();
    await clock.advance(1000);
    publish({ c: { status: "failed" } });
    await clock.advance(3000);
  }
  const whileFlapping = runs.length;
  expect(whileFlapping).toBeLessThanOrEqual(5);
  await clock.advance(60_000);
  expect(runs).toHaveLength(whileFlapping + 1);
});

test("routing prefers the earlier owners for half a minute", async () => {
  const { clock, views, publish } = scene();
  publish({ c: { status: "failed" } });
  await clock.advance(29_000);
  expect(views.routing("http").earlierRing?.sites).toHaveLength(3);
  await clock.advance(1000);
  expect(views.routing("http").earlierRing).toBeUndefined();
});
