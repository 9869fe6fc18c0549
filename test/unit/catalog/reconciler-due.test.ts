import { expect, test } from "vitest";
import type { ReconcileLease } from "../../../src/catalog/reconcile/lease.ts";
import { isDue } from "../../../src/catalog/reconcile/reconciler.ts";

const whole: ReconcileLease = {
  ...{ clusterId: "c", held: false, unfinished: false, startedAgeMs: 5000, finishedAgeMs: 4000, empty: false },
};
const dueFor = (mark: Partial<ReconcileLease>, askedAgeMs = 6000) =>
  isDue({ ...whole, ...mark }, { intervalMs: 10_000, lookIntervalMs: 3000 }, askedAgeMs);

test("a catalog that was compared recently is not due", () => {
  expect(dueFor({})).toBe(false);
  expect(dueFor({ startedAgeMs: 10_500, finishedAgeMs: 9999 }, 11_000)).toBe(false);
});

test("a comparison is due after the interval, if none was ever completed, and if the catalog is empty", () => {
  expect(dueFor({ startedAgeMs: 10_500, finishedAgeMs: 10_000 }, 11_000)).toBe(true);
  expect(dueFor({ finishedAgeMs: undefined })).toBe(true);
  expect(dueFor({ unfinished: true })).toBe(true);
  expect(dueFor({ empty: true })).toBe(true);
  // In a cluster without repositories, not every node should compare at once.
  expect(dueFor({ empty: true, startedAgeMs: 2900, finishedAgeMs: 2800 })).toBe(false);
});

test("a request is fulfilled by a comparison that started after it", () => {
  expect(dueFor({}, 5001)).toBe(false);
  expect(dueFor({}, 4999)).toBe(true);
});

test("no comparison is due while another one runs", () => {
  expect(dueFor({ held: true, unfinished: true, finishedAgeMs: undefined, empty: true }, 0)).toBe(false);
});
