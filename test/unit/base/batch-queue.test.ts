import { expect, test } from "vitest";
import { BatchQueue } from "../../../src/base/index.ts";
import { deferred } from "../../support/base/deferred.ts";

const options = { maxBatchSize: 3, maxWaiting: 4 };

test("the first item is served at once, and what arrives meanwhile is served together", async () => {
  const groups: string[] = [];
  const first = deferred<void>();
  const queue = new BatchQueue<string>(options, async (group, key) => {
    groups.push(`${key}:${group.join("")}`);
    if (group[0] === "a") await first.promise;
    return [];
  });
  queue.add("x", "a");
  await Promise.resolve();
  await Promise.resolve();
  for (const item of ["b", "c", "d", "e"]) expect(queue.add("x", item)).toBe(true);
  expect(queue.add("x", "f")).toBe(false);
  expect(queue.add("y", "g")).toBe(true);
  expect([queue.withdraw("x", "c"), queue.withdraw("x", "c"), queue.withdraw("x", "a"), queue.withdraw("z", "a")]).toEqual([
    true,
    false,
    false,
    false,
  ]);
  first.resolve();
  await queue.drained();
  expect(groups).toEqual(["x:a", "y:g", "x:bde"]);
  expect(queue.add("x", "h")).toBe(true);
  await queue.drained();
  expect(groups.at(-1)).toBe("x:h");
});

test("items that are to be served again come before those that wait", async () => {
  const groups: string[] = [];
  const queue = new BatchQueue<string>({ ...options, maxWaiting: 5 }, async (group) => {
    groups.push(group.join(""));
    return groups.length === 1 ? group.slice(1) : [];
  });
  for (const item of ["a", "b", "c", "d", "e"]) queue.add("x", item);
  await queue.drained();
  expect(groups).toEqual(["abc", "bcd", "e"]);
});
