import fc from "fast-check";
import { expect, test } from "vitest";
import { CommitGraph, type GraphCommit } from "../../../../src/http/ui/repository/history/commit-graph.ts";

const rowsOf = (commits: readonly GraphCommit[]) => {
  const graph = new CommitGraph();
  return commits.map((commit) => graph.add(commit));
};

test("a merge opens a lane that ends where the histories part", () => {
  const commits = [
    { oid: "merge", parents: ["a", "b"] },
    { oid: "b", parents: ["root"] },
    { oid: "a", parents: ["root"] },
    { oid: "root", parents: [] },
  ];
  expect(rowsOf(commits)).toEqual([
    { lane: 0, above: [], below: [0, 1], beside: [] },
    { lane: 1, above: [1], below: [1], beside: [0] },
    { lane: 0, above: [0], below: [0], beside: [1] },
    { lane: 0, above: [0, 1], below: [], beside: [] },
  ]);
});

test("a parent that comes before its child gets no line", () => {
  const commits = [
    { oid: "parent", parents: [] },
    { oid: "child", parents: ["parent"] },
  ];
  expect(rowsOf(commits)).toEqual(commits.map(() => ({ lane: 0, above: [], below: [], beside: [] })));
});

/** Commits whose parents come later, as in `git log`. */
const history = fc.integer({ min: 1, max: 30 }).chain((count) =>
  fc.tuple(
    ...Array.from({ length: count }, (_, at) =>
      fc.array(fc.integer({ min: at + 1, max: count }), { maxLength: 4 }).map((later) => ({
        oid: String(at),
        parents: later.filter((one) => one < count).map(String),
      })),
    ),
  ),
);

test("a line leads from each commit to each of its parents", () => {
  fc.assert(
    fc.property(history, (commits) => {
      const rows = rowsOf(commits);
      for (const [at, { parents }] of commits.entries()) {
        for (const parent of parents.map(Number)) {
          const between = rows.slice(at + 1, parent);
          const lanes = rows[at]?.below.filter((lane) => between.every(({ beside }) => beside.includes(lane)));
          expect(lanes?.some((lane) => rows[parent]?.above.includes(lane))).toBe(true);
        }
      }
    }),
  );
});

test("no two lines share a lane", () => {
  fc.assert(
    fc.property(history, (commits) => {
      for (const { lane, above, beside } of rowsOf(commits)) {
        const taken = [...beside, ...above];
        expect(new Set(taken).size).toBe(taken.length);
        expect(beside).not.toContain(lane);
      }
    }),
  );
});
