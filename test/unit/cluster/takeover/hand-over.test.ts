import { expect, test } from "vitest";
import { CodedError, defaultPlacement, neverAborted, sharedAbortController } from "../../../../src/base/index.ts";
import { type HandOverDeps, handOver, successors } from "../../../../src/cluster/takeover/hand-over.ts";
import { silentLogger } from "../../../../src/observability/index.ts";
import { Ring } from "../../../../src/ring/index.ts";
import { ringKey } from "../../../../src/routing/index.ts";
import { SimClock } from "../../../support/base/sim-clock.ts";
import { memberInfo, memberView } from "../../../support/cluster/member-view.ts";

const names = ["a", "b", "c"];
const members = [...names.map((name) => memberInfo(name)), memberInfo("d", { status: "warming" })];
const paths = Array.from({ length: 60 }, (_, i) => `${i}.git`);
const scope = { storageName: "default", paths, placementOf: () => defaultPlacement };
const self = new Set(["a"]);
const ownerIn = (sites: readonly string[], path: string) => memberView("a", members, sites).ring.owners(ringKey("default", path))[0]?.name;

test("each repository that the leaving node owns goes to the node that owns it afterwards, in the given order", () => {
  const found = successors(memberView("a", members, names), self, scope);
  const expected = paths.filter((path) => ownerIn(names, path) === "a");
  expect(expected.length).toBeGreaterThan(5);
  expect(new Map([...found].map(([{ name }, given]) => [name, given]))).toEqual(
    new Map(["b", "c"].map((next) => [next, expected.filter((path) => ownerIn(["b", "c"], path) === next)])),
  );
});

test("a node that keeps a smaller weight gives away only what it will own no more", () => {
  const found = successors(memberView("a", members, names), self, { ...scope, weight: 0.25 });
  const next = new Ring([
    { name: "a", weight: 0.25 },
    { name: "b", weight: 1 },
    { name: "c", weight: 1 },
  ]);
  const ownerAfter = (path: string) => next.owners(ringKey("default", path))[0]?.name;
  const own = paths.filter((path) => ownerIn(names, path) === "a");
  const given = [...found.values()].flat();
  expect(given.length).toBeLessThan(own.length);
  expect(new Set(given)).toEqual(new Set(own.filter((path) => ownerAfter(path) !== "a")));
  for (const [{ name }, wanted] of found) expect(new Set(wanted.map(ownerAfter))).toEqual(new Set([name]));
});

test("nobody is told if the other owners stay, if the next owner does not answer, or if the node is the last one", () => {
  expect(successors(memberView("a", members, names, 3), self, scope).size).toBe(0);
  expect(successors(memberView("a", members, ["a"]), self, scope).size).toBe(0);
  const suspect = members.map((member) => (member.name === "b" ? { ...member, status: "suspect" as const } : member));
  expect([...successors(memberView("a", suspect, names), self, scope).keys()].map(({ name }) => name)).toEqual(["c"]);
});

test("a node that does not know the call, or never answers, does not keep the leaving one for ever", async () => {
  const stop = sharedAbortController();
  const asked: string[] = [];
  const warmOn: HandOverDeps["warmOn"] = async function* ({ name }, given, signal) {
    asked.push(name);
    if (name === "b") throw new Error("unimplemented");
    yield* given.slice(0, 1).map((relativePath) => ({ relativePath, problem: "" }));
    await new Promise((_, reject) => signal.addEventListener("abort", () => reject(signal.reason)));
  };
  const deps = { ...scope, warmOn, clock: new SimClock(), logger: silentLogger };
  const leaving = handOver(memberView("a", members, names), deps, stop.signal);
  await new Promise(setImmediate);
  stop.abort(new Error("time is up"));
  await leaving;
  expect(asked.sort()).toEqual(["b", "c"]);
  await handOver(memberView("a", members, ["a"]), deps, neverAborted);
  expect(asked).toHaveLength(2);
});

test("if the next owner leaves too, the one after it gets its repositories", async () => {
  const given: Record<string, readonly string[]> = {};
  const warmOn: HandOverDeps["warmOn"] = async function* ({ name }, wanted) {
    given[name] = [...(given[name] ?? []), ...wanted];
    if (name === "b") throw new CodedError("node_unavailable", "the node is shutting down");
    yield* wanted.map((relativePath) => ({ relativePath, problem: "" }));
  };
  await handOver(memberView("a", members, names), { ...scope, warmOn, clock: new SimClock(), logger: silentLogger }, neverAborted);
  const own = paths.filter((path) => ownerIn(names, path) === "a");
  expect(given["b"]).toEqual(own.filter((path) => ownerIn(["b", "c"], path) === "b"));
  expect([...(given["c"] ?? [])].sort()).toEqual([...own].sort());
});
