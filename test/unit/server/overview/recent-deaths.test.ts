import { expect, test } from "vitest";
import { systemClock } from "../../../../src/base/index.ts";
import { RecentDeaths } from "../../../../src/server/overview/recent-deaths.ts";

test("a member that died is a note for a day, unless it comes back", () => {
  let nowMs = Date.parse("2030-01-01T10:00:00Z");
  const deaths = new RecentDeaths({ ...systemClock, now: () => nowMs });
  const failed = (name: string) => ({ name, status: "failed" as const });
  deaths.record([failed("a"), failed("b"), { name: "c", status: "left" }, { name: "d", status: "suspect" }]);
  nowMs += 3_600_000;
  deaths.record([failed("a"), { name: "b", status: "warming" }, failed("d")]);
  deaths.record([]);
  const message = "died in the last day: d at 2030-01-01T11:00:00Z, a at 2030-01-01T10:00:00Z";
  expect(deaths.checks).toEqual([{ name: "failed_members", ok: true, note: true, message }]);
  nowMs += 24 * 3_600_000;
  expect(deaths.checks).toEqual([]);
  deaths.record(Array.from({ length: 1500 }, (_, i) => failed(`n${i}`)));
  expect(deaths.checks[0]?.message).toMatch(/^died in the last day: n1499 at .*, and 990 more$/);
});
