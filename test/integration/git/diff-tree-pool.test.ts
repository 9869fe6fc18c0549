import { randomBytes } from "node:crypto";
import { afterAll, beforeAll, expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import type { GitOptions, ReadCommand } from "../../../src/git/index.ts";
import { createMetrics } from "../../../src/observability/index.ts";
import { readAll } from "../../support/base/read-all.ts";
import { GitFixture } from "../../support/git/git-fixture.ts";
import { processesMentioning } from "../../support/git/git-fixture-processes.ts";
import { startGit } from "../../support/git/git-fixture-start.ts";
import { TempRepo } from "../../support/git/temp-repo.ts";

let source: TempRepo;
let fixture: GitFixture;
const commits: string[] = [];
const patch = ["-r", "-z", "--raw", "--patch", "--full-index", "--find-renames=30%"];
/** The last commit adds more than a socket buffers. */
const [small, large] = [[0, 1] as const, [2, 3] as const];

beforeAll(async () => {
  [source, fixture] = await Promise.all([TempRepo.create(), GitFixture.create()]);
  commits.push(await source.commit("a", "one\n"), await source.commit("a", `end ${"0".repeat(32)}\nno newline`));
  await source.git("mv", "a", "b");
  commits.push(await source.commit("binary", "\0\x01"), await source.commit("large", randomBytes(2 ** 21).toString("hex")));
  await fixture.takeFrom(source);
});

afterAll(async () => {
  await source[Symbol.asyncDispose]();
  await fixture[Symbol.asyncDispose]();
});

async function scene(options: Partial<GitOptions> = {}) {
  const metrics = createMetrics();
  const git = await startGit(options, metrics);
  const output = (pair: readonly number[], more: Partial<ReadCommand> = {}, signal = neverAborted, view = fixture.view()) =>
    git.output(view, { command: "diff-tree", flags: patch, revisions: pair.map((at) => commits[at] as string), ...more }, signal);
  return {
    output,
    diff: async (...args: Parameters<typeof output>) => Buffer.concat(await readAll(output(...args))).toString("latin1"),
    started: async () => Number(/git_commands_total\{command="diff-tree"\} (\d+)/.exec(await metrics.expose())?.[1]),
    [Symbol.asyncDispose]: () => git[Symbol.asyncDispose](),
  };
}

async function stockDiff(pair: readonly number[], flags = patch): Promise<string> {
  return (await source.tryGit("diff-tree", ...flags, ...pair.map((at) => commits[at] as string))).stdout;
}

test("one process serves consecutive diffs, with the output of stock git, and ends with the node", async () => {
  {
    await using pool = await scene();
    for (const pair of [small, [1, 0], [1, 1], large, [1, 2], small]) expect(await pool.diff(pair)).toBe(await stockDiff(pair));
    expect(await pool.started()).toBe(1);
    expect(await pool.diff([1, 2], { flags: ["-r", "--numstat"] })).toBe(await stockDiff([1, 2], ["-r", "--numstat"]));
    expect(await pool.started()).toBe(2);
  }
  expect(processesMentioning(fixture.dir)).toEqual([]);
});

test("concurrent diffs do not mix, and at most four processes stay", async () => {
  await using pool = await scene();
  const pairs = [large, [3, 2], [0, 3], [3, 0], [1, 3], [3, 1]];
  expect(await Promise.all(pairs.map((pair) => pool.diff(pair)))).toEqual(await Promise.all(pairs.map((pair) => stockDiff(pair))));
  await expect.poll(() => processesMentioning(fixture.dir).filter((line) => line.includes("diff-tree")).length).toBeLessThanOrEqual(4);
});

test("the rest of an abandoned diff does not reach the next request", async () => {
  await using pool = await scene();
  for await (const _chunk of pool.output(large)) break;
  expect(await pool.diff(small)).toBe(await stockDiff(small));
});

test("a diff holds a permit, and an abort frees it although its consumer has stalled", async () => {
  await using pool = await scene({ maxChildren: 1, maxWaiting: 0 });
  const stop = new AbortController();
  await pool.output(large, {}, stop.signal)[Symbol.asyncIterator]().next();
  await expect(pool.diff(small)).rejects.toMatchObject({ code: "limit_exceeded" });
  stop.abort();
  expect(await pool.diff(small)).toBe(await stockDiff(small));
});

test("a missing tree is an error, not an empty diff", async () => {
  await using pool = await scene();
  await expect(pool.diff([], { revisions: [commits[0] as string, "1".repeat(40)] })).rejects.toMatchObject({ code: "git_failed" });
});

test("a repository whose configuration can change gets a process for each diff", async () => {
  await using pool = await scene();
  const view = fixture.view();
  const changeable = { ...view, snapshot: async () => ({ ...(await view.snapshot(neverAborted)), objectsVersion: "1" }) };
  for (let i = 0; i < 2; i++) await pool.diff(small, {}, neverAborted, changeable);
  expect(await pool.started()).toBe(2);
});
