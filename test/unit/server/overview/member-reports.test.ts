import { expect, test } from "vitest";
import { onAbort } from "../../../../src/base/index.ts";
import { MemberReports } from "../../../../src/server/overview/member-reports.ts";
import { SimClock } from "../../../support/base/sim-clock.ts";
import { memberInfo } from "../../../support/cluster/member-view.ts";

const members = [
  memberInfo("a"),
  memberInfo("hangs"),
  memberInfo("gone", { status: "left" }),
  memberInfo("foreign", { grpcAddress: "", status: "alive" }),
];

test("members are asked while somebody reads, and one that hangs does not hide the others", async () => {
  const clock = new SimClock();
  const asked: string[] = [];
  let answers = true;
  const ask = ({ name }: { readonly name: string }, signal: AbortSignal) => {
    asked.push(name);
    if (answers && name !== "hangs") return Promise.resolve(`${name} ${asked.length}`);
    return new Promise<string>((_resolve, reject) => onAbort(signal, () => reject(signal.reason)));
  };
  await using reports = new MemberReports({ fetchReport: ask, clock });
  await clock.advance(60_000);
  expect(asked).toEqual([]);

  expect(reports.read(members).size).toBe(0);
  await clock.advance(100);
  expect([...reports.read(members)]).toEqual([["a", { isResponding: true, report: "a 1" }]]);
  await clock.advance(1000);
  expect(reports.read(members).get("hangs")).toEqual({ isResponding: false, report: undefined });
  expect(asked).toEqual(["a", "hangs"]);

  // What a member said last stays known when it stops answering.
  answers = false;
  await clock.advance(5000);
  reports.read(members);
  await clock.advance(2000);
  expect(reports.read(members).get("a")).toEqual({ isResponding: false, report: "a 1" });
  expect(asked).toHaveLength(4);
  await clock.advance(5000);
  expect([...reports.read([]).keys()]).toEqual([]);
});

test("a reader after a long pause gets no outdated reports", async () => {
  const clock = new SimClock();
  await using reports = new MemberReports({ fetchReport: async () => clock.monotonic(), clock });
  reports.read([memberInfo("a")]);
  await clock.advance(20_000);
  expect(reports.read([memberInfo("a")]).size).toBe(0);
  await clock.advance(100);
  expect(reports.read([memberInfo("a")]).get("a")).toEqual({ isResponding: true, report: 20_000 });
});

test("closing ends the questions that still run", async () => {
  const ask = (_member: unknown, signal: AbortSignal) =>
    new Promise<string>((_resolve, reject) => onAbort(signal, () => reject(signal.reason)));
  const reports = new MemberReports({ fetchReport: ask, clock: new SimClock() });
  reports.read(members);
  await reports[Symbol.asyncDispose]();
  expect(reports.read(members).get("a")).toEqual({ isResponding: false, report: undefined });
});
