import { expect, test } from "vitest";
import { runKillRounds } from "../../support/cluster/kill-rounds.ts";
import { sized, testSeed } from "../../support/project/soak.ts";

const rounds = sized({ ci: 6, soak: 200 });

test(
  `${rounds} pushes during which the node or a git child is killed leave a sound repository each time, and the next push works`,
  async () => {
    const { killed } = await runKillRounds({ rounds, seed: testSeed() });
    expect(killed.node).toBeGreaterThan(rounds / 4);
    expect(killed["git child"]).toBeGreaterThan(rounds / 10);
  },
  sized({ ci: 300_000, soak: 1_800_000 }),
);
