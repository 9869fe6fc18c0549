import { expect, test } from "vitest";
import { sized, testSeed } from "../../support/project/soak.ts";
import { runHistoryJob } from "../storage/history-job.ts";
import { commandOf, runHistory } from "../storage/run-history.ts";
import { clusterThemes } from "./cluster-plan.ts";
import { runAtScale } from "./run-at-scale.ts";

/** Histories take seconds, and much longer on a busy machine. */
const timeout = sized({ ci: 900_000, soak: 3_600_000 });

test.each(clusterThemes)("no history of a cluster has a stale read, a lost push or a lost hook (%s)", { timeout }, async (theme) => {
  const count = sized({ ci: 2, soak: 50 });
  const { ran, counts, failure } = await runHistoryJob({ simulator: "cluster", seed: testSeed(), count, theme });
  expect(failure).toBeUndefined();
  expect(ran).toBe(count);
  const seen = new Map(counts);
  for (const event of ["leases: hits", "update ok", "hook: notified"]) expect.soft(seen.get(event), event).toBeGreaterThan(0);
});

test("both kinds of batch form", { timeout }, async () => {
  const unseen = new Set(["batch: unchecked", "batch: after pre-receive"]);
  for (let seed = 1; seed <= 20 && unseen.size > 0; seed++) {
    for (const event of (await runHistory({ simulator: "cluster", seed, theme: "departures" })).keys()) unseen.delete(event);
  }
  expect([...unseen]).toEqual([]);
});

test("a seed replays exactly", { timeout }, async () => {
  const run = { simulator: "cluster", seed: 5, theme: "everything" } as const;
  expect(await runHistory(run)).toEqual(await runHistory(run));
  expect(commandOf(run)).toBe('npm run sim -- cluster --seed 5 --theme "everything"');
});

test("in a large cluster under churn, leases serve the popular repositories", { timeout }, async () => {
  const size = sized({ ci: { nodes: 10, repositories: 1000, minutes: 5 }, soak: { nodes: 100, repositories: 100_000, minutes: 60 } });
  const { cacheHitRate, leaseHitRate } = await runAtScale({ seed: 1, ...size });
  expect(cacheHitRate).toBeGreaterThan(leaseHitRate);
  expect(leaseHitRate).toBeGreaterThan(0.25);
});
