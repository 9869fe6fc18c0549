import { expect, test } from "vitest";
import type { MemberInfo } from "../../../../src/routing/index.ts";
import { MemberLog, memberChanges } from "../../../../src/server/overview/member-log.ts";
import { SimClock } from "../../../support/base/sim-clock.ts";
import { memberInfo } from "../../../support/cluster/member-view.ts";

test.each<[string, MemberInfo[], MemberInfo[], string[]]>([
  ["a new member", [], [memberInfo("a", { status: "warming" })], ["a is warming up"]],
  ["the same state", [memberInfo("a")], [memberInfo("a", { loadPercent: 80 })], []],
  ["another state", [memberInfo("a")], [memberInfo("a", { status: "draining" })], ["a is draining"]],
  ["another weight", [memberInfo("a")], [memberInfo("a", { weight: 0.75 })], ["a changed weight from 1 to 0.75"]],
  ["a withdrawal", [memberInfo("a")], [memberInfo("a", { weight: 0 })], ["a withdrew from the ring"]],
  ["a return", [memberInfo("a", { weight: 0 })], [memberInfo("a")], ["a returned to the ring"]],
  ["a member that is gone has no weight", [memberInfo("a")], [memberInfo("a", { status: "left", weight: 0 })], ["a has left"]],
  [
    "a restart with another version",
    [memberInfo("a", { status: "left", version: "1" })],
    [memberInfo("a", { status: "warming", version: "2" })],
    ["a changed version from 1 to 2", "a is warming up"],
  ],
  ["a forgotten member", [memberInfo("a"), memberInfo("b")], [memberInfo("b")], ["a was removed from the member list"]],
])("what people hear of %s", (_title, before, after, told) => {
  expect(memberChanges(before, after).map(({ node, what }) => `${node} ${what}`)).toEqual(told);
});

test("the newest events come first, and old ones are dropped", async () => {
  const clock = new SimClock();
  const log = new MemberLog(clock);
  for (let i = 0; i < 150; i++) {
    log.record([memberInfo("a", { status: i % 2 === 0 ? "ready" : "suspect" })]);
    await clock.advance(10);
  }
  expect(log.events).toHaveLength(100);
  expect(log.events[0]).toEqual({ atMs: clock.now() - 10, node: "a", what: "is suspect" });
});
