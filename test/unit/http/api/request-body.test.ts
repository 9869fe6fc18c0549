import fc from "fast-check";
import { expect, test } from "vitest";
import { z } from "zod";
import { MemoryBudget } from "../../../../src/base/index.ts";
import { readBody } from "../../../../src/http/api/request-body.ts";
import { sized, testSeed } from "../../../support/project/soak.ts";

const mebibyte = 1024 * 1024;

function read(text: string, schema: z.ZodType = z.unknown(), budget = new MemoryBudget()) {
  async function* body() {
    yield Buffer.from(text);
  }
  return readBody({ headers: { "content-type": "application/json" }, body }, schema, budget.reserve());
}

const list = (count: number, item: string) => Array(count).fill(item).join(",");

test("a large body is rejected while others hold the memory budget, and a small one never", async () => {
  const budget = new MemoryBudget(16 * mebibyte);
  const other = budget.reserve();
  other.grow(14 * mebibyte);
  const large = JSON.stringify("a".repeat(mebibyte));
  await expect(read(large, z.string(), budget)).rejects.toMatchObject({ code: "limit_exceeded", fields: { busy: true } });
  expect(await read('"small"', z.string(), budget)).toBe("small");
  other[Symbol.dispose]();
  expect(await read(large, z.string(), budget)).toHaveLength(mebibyte);
});

test.each([
  ["values", `{"a":[${list(600_000, "1")}]}`, "at most 600000 values"],
  ["items", `{"a":[${list(100_001, "1")}]}`, "at most 100000 items"],
  ["values outside an array field", `[${list(20_000, "1")}]`, "at most 20000 values"],
  ["values in one item", `{"a":[[${list(20_000, "1")}],1]}`, "at most 20000 values"],
  ["levels", "[".repeat(65), "at most 64 levels"],
])("a body with too many %s is rejected, and the error names the limit", async (_what, text, limit) => {
  await expect(read(text)).rejects.toThrow(limit);
});

test("a long array is validated in parts, and an error has the index in the whole array", async () => {
  let longest = 0;
  const items = z.array(z.number()).refine(({ length }) => {
    longest = Math.max(longest, length);
    return true;
  });
  const schema = z.strictObject({ items });
  expect(await read(`{"items":[${list(100_000, "1")}]}`, schema)).toEqual({ items: Array(100_000).fill(1) });
  expect(longest).toBeLessThan(5000);
  await expect(read(`{"items":[${list(9000, "1")},"x"]}`, schema)).rejects.toThrow("items.9000: ");
});

test.each([1023, 1024, 1025])("a comma after the last of %i items is no valid JSON", async (count) => {
  await expect(read(`{"a":[${list(count, "1")},]}`)).rejects.toThrow("not valid JSON");
});

test("a body that is parsed in parts equals one that is parsed at once", async () => {
  const text = fc.string({ unit: fc.constantFrom(...'"\\,[]{}aé') });
  const value = fc.oneof(text, fc.jsonValue({ maxDepth: 1 }));
  await fc.assert(
    fc.asyncProperty(text, value, value, async (name, item, other) => {
      const body = JSON.stringify({ before: other, [name]: Array(4200).fill(item), after: [other] }, null, 1);
      expect(JSON.stringify(await read(body))).toBe(JSON.stringify(JSON.parse(body)));
    }),
    { seed: testSeed(), numRuns: sized({ ci: 25, soak: 200 }) },
  );
});
