import { expect, test } from "vitest";
import { sized, testSeed } from "../../support/project/soak.ts";
import { runRoutings } from "./routing-job.ts";

const seeds = sized({ ci: 2, soak: 20 });

// `npm run sim -- routing --runs 200` runs more.
test(`the rules of routing hold for ${seeds} seeds`, async () => {
  const lines: string[] = [];
  const held = await runRoutings({ seed: testSeed(), seeds, nodes: 6, minutes: 4, workers: 1 }, (line) => void lines.push(line));
  expect(held, lines.join("\n")).toBe(true);
}, 1_800_000);
