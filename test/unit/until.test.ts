import { expect, test } from "vitest";
import { until } from "../support/base/until.ts";

const limitMs = 50;
const hangs = () => new Promise<boolean>(() => {});

test("a wait ends when its condition holds", async () => {
  let calls = 0;
  await until("the third call", () => ++calls === 3);
  expect(calls).toBe(3);
});

test.each([
  ["stays false", () => false],
  ["hangs", hangs],
])("a wait whose condition %s fails with its description and the last state", async (_how, condition) => {
  const waiting = until("two members", condition, limitMs, () => ["n1"]);
  await expect(waiting).rejects.toThrow('after 50 ms still not: two members; last state: ["n1"]');
});
