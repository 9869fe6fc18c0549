import { expect, test } from "vitest";
import { compare, type Sample, tableHeader, tableRows, verdict } from "../../bench/regression/report.ts";

const cpu = (...values: number[]) => values.map((cpuMs) => ({ cpuMs }));
const result = (ours: Sample[], samples: Sample[]) => ({ title: "push", ours, releases: [{ name: "old", samples }] });
const noneWorse = ["No row is worse beyond the noise between rounds."];

test("the ratio is the geometric mean of the rounds' ratios, and the noise is its 99% confidence interval", () => {
  const comparison = compare([10, 40, 120], [10, 20, 30]);
  expect(comparison?.ratio).toBeCloseTo(2);
  expect(comparison?.noise).toBeCloseTo(2 ** (9.92 / Math.sqrt(3)));
});

test("a change in the machine's speed between rounds is no noise", () => {
  expect(compare([12, 60, 24], [10, 50, 20])?.noise).toBeCloseTo(1);
});

test.each([
  [
    [0, 1],
    [1, 1],
  ],
  [
    [1, 1],
    [1, 0],
  ],
  [[1, 1], []],
  [[], []],
])("%j has no ratio to %j", (ours, theirs) => {
  expect(compare(ours, theirs)).toBeUndefined();
});

test.each([
  ["a steady rise", cpu(18, 18, 18), ["Worse than old: push: CPU 1.80 ±0%"]],
  ["a rise above the noise", cpu(17, 18, 19), ["Worse than old: push: CPU 1.80 ±38%"]],
  ["a rise within the noise", cpu(9, 11, 30), noneWorse],
  ["a steady rise of under 5%", cpu(10.4, 10.4, 10.4), noneWorse],
  ["a fall", cpu(5, 5, 5), noneWorse],
])("the verdict on %s", (_, ours, expected) => {
  expect(verdict([result(ours, cpu(10, 10, 10))])).toEqual(expected);
});

test("fewer pushes per batch are worse, and wall time is judged apart from CPU time", () => {
  const rounds = (wallMs: number, pushesPerBatch: number) => Array(3).fill({ cpuMs: 5, wallMs, pushesPerBatch });
  expect(verdict([result(rounds(4, 12), rounds(2, 30))])).toEqual([
    "Worse than old: push: wall 2.00 ±0%",
    "Worse than old: push: pushes per batch 0.40 ±0%",
  ]);
  expect(verdict([result(rounds(2, 30), rounds(4, 12))])).toEqual(noneWorse);
});

test.each([
  ["two rounds", cpu(20, 20), cpu(10, 10)],
  ["a round without measurable time", cpu(20, 20, 20), cpu(10, 0, 10)],
])("a row with %s is not passed as unchanged", (_, ours, theirs) => {
  expect(verdict([result(ours, theirs)])).toEqual(["Not judged, with under 3 rounds or too little work: push"]);
});

test("the table has each release's mean and ratio, and shows an operation that a release lacks", () => {
  const rounds = (cpuMs: number, wallMs: number) => [1, 2, 6].map((factor) => ({ cpuMs: cpuMs * factor, wallMs }));
  const releases = [
    { name: "first", samples: [] },
    { name: "second", samples: rounds(2, 200) },
  ];
  const commit = { title: "API commit", ours: rounds(3, 100), releases };
  expect([...tableHeader(["first", "second"]), ...tableRows(commit), ...verdict([commit])]).toEqual([
    "| Operation | Measure | This build | first | Ratio | second | Ratio |",
    "| --- | --- | --- | --- | --- | --- | --- |",
    "| API commit | CPU | 9.00 ms | not supported |  | 6.00 ms | 1.50 ±0% |",
    "| API commit | wall | 100 ms | not supported |  | 200 ms | 0.50 ±0% |",
    "Worse than second: API commit: CPU 1.50 ±0%",
  ]);
});
