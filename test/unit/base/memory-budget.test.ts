import fc from "fast-check";
import { expect, test } from "vitest";
import { CodedError, MemoryBudget } from "../../../src/base/index.ts";
import { testSeed } from "../../support/project/soak.ts";

const mebibyte = 1024 ** 2;
const busy = expect.objectContaining({ code: "limit_exceeded", retryAfterMs: 5000 });

test("the largest requests are rejected first, and a rejection changes nothing", () => {
  const budget = new MemoryBudget(100 * mebibyte);
  budget.reserve().grow(60 * mebibyte);
  const used = budget.usedBytes;
  const second = budget.reserve();
  expect(() => second.grow(30 * mebibyte)).toThrow(busy);
  expect(budget.usedBytes).toBe(used);
  second.grow(15 * mebibyte);
  expect(budget.usedBytes).toBeGreaterThan(used);
});

test("a request that is alone may take most of the budget, and small ones pass beside it", () => {
  const budget = new MemoryBudget(100 * mebibyte);
  expect(() => budget.reserve().grow(91 * mebibyte)).toThrow(expect.objectContaining({ code: "limit_exceeded", retryAfterMs: undefined }));
  budget.reserve().grow(90 * mebibyte);
  const small = budget.reserve();
  small.grow(64 * 1024);
  expect(() => small.grow(6 * mebibyte)).toThrow(busy);
});

test("several requests never hold more than the capacity, and all of it comes back", () => {
  const step = fc.tuple(fc.nat(4), fc.constantFrom("grow", "grow", "shrink", "dispose"), fc.nat(mebibyte));
  fc.assert(
    fc.property(fc.array(step, { maxLength: 20, size: "max" }), (steps) => {
      const budget = new MemoryBudget(21 * mebibyte);
      const blocker = budget.reserve();
      blocker.grow(18 * mebibyte);
      const reservations = Array.from({ length: 5 }, () => budget.reserve());
      for (const [index, action, bytes] of steps) {
        try {
          if (action === "dispose") reservations[index]?.[Symbol.dispose]();
          else reservations[index]?.[action](bytes);
        } catch (error) {
          expect([action, CodedError.is(error, "limit_exceeded")]).toEqual(["grow", true]);
        }
        expect(budget.usedBytes).toBeLessThanOrEqual(budget.capacityBytes);
      }
      for (const reservation of [blocker, ...reservations]) reservation[Symbol.dispose]();
      reservations[0]?.grow(mebibyte);
      expect(budget.usedBytes).toBe(0);
    }),
    { seed: testSeed() },
  );
});
