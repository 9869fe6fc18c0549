import { expect, test } from "vitest";
import { type Action, operations, type Step } from "../../support/server/model/operations.ts";
import { runSeed, runSequence, shrink } from "../../support/server/model/run.ts";

/** Together they apply every operation. A change of the stories changes their sequences, and may need other seeds. */
const seeds = [983, 1307, 1779, 55938];

test("random sequences of every operation leave whole nodes equal to the model", { timeout: 300_000 }, async () => {
  const outcomes = [];
  for (const seed of seeds) outcomes.push(await runSeed(seed));
  expect(new Set(outcomes.flatMap(({ applied }) => applied))).toEqual(new Set(Object.keys(operations)));
  expect(outcomes.some(({ uriDownloads }) => uriDownloads > 0)).toBe(true);
  expect(outcomes.some(({ shared }) => shared && shared.batches > 0)).toBe(true);
});

// Shrunk sequences that once failed. Each follows the creation of the repository and a first push.
test.each<[string, Action[]]>([
  [
    "a merge reuses a blob of the unreachable pack, and as many objects are stray as missing",
    [
      ["apiCommit", "topic", 0, 2],
      ["push", "main", 2, 2],
      ["squash", "topic"],
      ["repack"],
      ["push", "main", -1, 1],
      ["merge", "main", "topic"],
      ["tag", "v1", "main"],
      ["deleteRef", "refs/tags/v1"],
    ],
  ],
  [
    "a deleted branch comes back after a repack",
    [["push", "topic", 0, 1], ["apiCommit", "main", -1, 1], ["deleteRef", "refs/heads/main"], ["repack"], ["restore", 1]],
  ],
  ["the commit-graph is older than the main pack", [["pushManyFiles", "bulk"], ["repack"], ["deleteRef", "refs/heads/bulk"], ["repack"]]],
  ["a restore brings back a pack that is there under another name", [["remove"], ["create"], ["push", "main", 0, 0], ["restore", 2]]],
])("a repository and its fork are whole when %s", async (_, actions) => {
  const all: Action[] = [["create"], ["push", "main", 0, 0], ...actions, ["fork", "fork.git", ""]];
  const { applied, failure } = await runSequence(all.map((action): Step => ["n1", "a.git", ...action]));
  if (failure) throw failure.error;
  expect(applied).toEqual(all.map(([name]) => name));
});

test("shrinking keeps only the steps that a failure needs", async () => {
  const steps = Array.from({ length: 40 }, (_, i) => i);
  expect(await shrink(steps, async (fewer) => [3, 17, 18].every((step) => fewer.includes(step)))).toEqual([3, 17, 18]);
});
