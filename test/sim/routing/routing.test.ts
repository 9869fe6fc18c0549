import { expect, test } from "vitest";
import { runRoutings } from "./routing-job.ts";

// `npm run sim -- routing --runs 200` runs more.
test("the rules of routing hold for 20 seeds", async () => {
  const lines: string[] = [];
  const held = await runRoutings({ seed: 1000, seeds: 20, nodes: 6, minutes: 4, workers: 1 }, (line) => void lines.push(line));
  expect(held, lines.join("\n")).toBe(true);
}, 1_800_000);
