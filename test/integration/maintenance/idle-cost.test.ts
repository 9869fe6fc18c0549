import { expect, test } from "vitest";
import { benchIdle } from "../../bench/idle.ts";

test("an untouched repository costs under 0.5 store requests a day, full passes and the jobs' fixed costs included", async () => {
  const [collection, catalog, total] = await benchIdle({ repositories: 1000 });
  expect(total?.ours).toBeLessThan(0.5);
  // Each job has visited every repository once in the 30 days.
  expect(collection?.ours).toBeGreaterThan(6 / 30);
  expect(catalog?.ours).toBeGreaterThan(1 / 30);
  expect(catalog?.peer).toBeGreaterThan(24);
}, 120_000);
