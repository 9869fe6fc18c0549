import { expect, test } from "vitest";
import { runHistoryJob } from "./history-job.ts";
import { themeNames } from "./plan.ts";
import { commandOf, runHistory } from "./run-history.ts";

/** Histories take seconds, and much longer on a busy machine. */
const timeoutMs = 300_000;

test("in many histories with faults of every kind, no promise of the storage is broken", { timeout: timeoutMs }, async () => {
  const { ran, counts, failure } = await runHistoryJob({ seed: 1, count: 150 });
  expect(failure).toBeUndefined();
  expect(ran).toBe(150);
  const seen = new Map(counts);
  const events = ["crash", "clean stop", "pause", "a day passes", "a marker is lost"].map((name) => `event: ${name}`);
  const generations = ["push", "compact", "prune", "collect", "fork", "remove", "restore", "expire", "give up", "of several pushes"].map(
    (kind) => `generation: ${kind}`,
  );
  const answers = [
    "update ok",
    "update rejected",
    "update unknown",
    "collect: deleted objects",
    "late write: occupied",
    "request overloaded",
  ];
  for (const event of [...events, ...generations, ...answers]) expect.soft(seen.get(event) ?? 0, event).toBeGreaterThan(0);
});

test.each(themeNames)("a seed replays exactly (%s)", async (theme) => {
  const first = await runHistory({ seed: 5, theme });
  expect(await runHistory({ seed: 5, theme })).toEqual(first);
});

test("the command of a history names its seed and theme", () => {
  expect(commandOf({ seed: 7, theme: "forks" })).toBe('npm run sim -- storage --seed 7 --theme "forks"');
  expect(commandOf({ seed: 7 })).toBe("npm run sim -- storage --seed 7");
});
