import { expect, test } from "vitest";
import { testSeed } from "../support/project/soak.ts";
import { runSeeds } from "../support/server/model/run-seeds.ts";

test("ten minutes of fresh sequences leave whole nodes equal to the model", async () => {
  const range = { firstSeed: testSeed(), sequences: Infinity, minutes: 10 };
  expect(await runSeeds(range, (line) => process.stdout.write(`${line}\n`))).toBeGreaterThan(100);
});
