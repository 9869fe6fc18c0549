import { expect, test } from "vitest";
import { runSeeds } from "../support/model/run-seeds.ts";
import { testSeed } from "../support/soak.ts";

test("ten minutes of fresh sequences leave whole nodes equal to the model", async () => {
  const range = { firstSeed: testSeed(), sequences: Infinity, minutes: 10 };
  expect(await runSeeds(range, (line) => process.stdout.write(`${line}\n`))).toBeGreaterThan(100);
});
