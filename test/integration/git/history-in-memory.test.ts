import { chmod, mkdir, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { type Git, PathKey } from "../../../src/git/index.ts";
import { lastCommits } from "../../../src/operations/read/commits/last-commits.ts";
import { countCommits, isAncestor, lastCommitOfPath, mergeBase } from "../../../src/operations/read/index.ts";
import { runProgram } from "../../support/base/run-program.ts";
import { simRandom } from "../../support/base/sim-random.ts";
import { startGit } from "../../support/git/git-fixture-start.ts";
import { plainVersion } from "../../support/git/plain-version.ts";
import { importTangledHistory, tangledPaths } from "../../support/git/tangled-history.ts";
import { TempRepo } from "../../support/git/temp-repo.ts";
import { sized } from "../../support/project/soak.ts";

let git: Git;
beforeAll(async () => {
  git = await startGit();
});
afterAll(() => git[Symbol.asyncDispose]());

/** Stock git without a commit-graph. Its input and output are byte strings. */
async function stock(repo: TempRepo, args: readonly string[], input = ""): Promise<string> {
  const options = { cwd: repo.dir, env: { PATH: process.env["PATH"] }, input: Buffer.from(input, "latin1") };
  const { code, stdout, stderr } = await runProgram("git", ["-c", "core.commitGraph=false", "--literal-pathspecs", ...args], options);
  if (code > 1) throw new Error(`git ${args.join(" ")} failed with ${code}: ${stderr}`);
  return code === 1 ? "" : stdout.toString("latin1").trim();
}

const writeGraph = (repo: TempRepo, commits: readonly string[], ...flags: string[]) =>
  stock(repo, ["-c", "core.commitGraph=true", "commit-graph", "write", "--stdin-commits", ...flags], commits.join("\n"));
const graphFile = (repo: TempRepo) => join(repo.dir, ".git/objects/info/commit-graph");

const graphs: Record<string, (repo: TempRepo, commits: readonly string[]) => unknown> = {
  "no commit-graph": () => {},
  "a graph without filters": (repo, commits) => writeGraph(repo, commits),
  "a graph with filters": (repo, commits) => writeGraph(repo, commits, "--changed-paths"),
  "filters for some commits": (repo, commits) => writeGraph(repo, commits, "--changed-paths", "--max-new-filters=50"),
  "a chain of graphs that lacks the newest commits": async (repo, commits) => {
    for (const end of [40, 80, 110]) await writeGraph(repo, commits.slice(0, end), "--changed-paths", "--split=no-merge");
  },
  "damaged filters": async (repo, commits) => {
    await writeGraph(repo, commits, "--changed-paths");
    const bytes = await readFile(graphFile(repo));
    await chmod(graphFile(repo), 0o644);
    await writeFile(graphFile(repo), bytes.fill(0, bytes.length - 300, bytes.length - 40));
  },
};

describe.each(Object.entries(graphs).map(([name, prepare], at) => ({ name, prepare, seed: at })))("with $name", ({ prepare, seed }) => {
  test("last commits, ancestors, merge bases and counts are git's", async () => {
    for (let round = 0; round < sized({ ci: 1, soak: 20 }); round++) {
      const random = simRandom(100 * round + seed);
      const objectFormat = (seed + round) % 3 === 1 ? "sha256" : "sha1";
      await using repo = await TempRepo.create({ objectFormat });
      const commits = importTangledHistory(repo, 130, random);
      await prepare(repo, commits);
      const version = plainVersion(git, repo, objectFormat);
      const pick = () => commits[random.int(commits.length)] as string;

      for (const commitOid of [commits.at(-1) as string, pick(), pick()]) {
        for (const [directory, names] of [
          ["", ["a", "b", "rare", "caf\xc3\xa9", "d", "swap", "z*", "never", "neither"]],
          ["d", ["a", "\xe9t\xe9s", "e"]],
          ["d/e", ["rare"]],
          ["swap", ["a"]],
        ] as const) {
          const found = await lastCommits(version, { commitOid, directory, names }, neverAborted);
          const byGit = (name: string) => stock(repo, ["rev-list", "-1", "--stdin"], `${commitOid}\n--\n${join(directory, name)}\n`);
          for (const name of names) expect(found.get(name) ?? "", name).toBe(await byGit(name));
        }
      }
      expect(version.work.commands).toEqual([]);

      for (let pair = 0; pair < 20; pair++) {
        const [older, newer] = [pick(), pick()];
        const base = await stock(repo, ["merge-base", older, newer]);
        expect((await mergeBase(version, [older, newer], neverAborted)) ?? "").toBe(base);
        expect(await isAncestor(version, { older, newer }, neverAborted)).toBe(base === older);
        const history = async (oid: string) => (await stock(repo, ["rev-list", oid])).split("\n");
        const excluded = new Set(await history(older));
        const count = (await history(newer)).filter((oid) => !excluded.has(oid)).length;
        expect(await countCommits(version, new Set([newer, `^${older}`]), {}, neverAborted)).toBe(count);
        expect(await countCommits(version, new Set([older]), { maxCount: 50 }, neverAborted)).toBe(Math.min(excluded.size, 50));
        // Git only chooses among several bases.
        const hasSeveral = (await stock(repo, ["merge-base", "--all", older, newer])).includes("\n");
        expect(version.work.commands.splice(0)).toEqual(hasSeveral ? ["merge-base"] : []);
      }
    }
  });
});

/** A line of commits that change `busy`. Only the first adds `old`. */
async function importLine(repo: TempRepo, count: number): Promise<string> {
  const commit = (at: number) =>
    `commit refs/heads/main\ncommitter C <c@example.com> ${1_700_000_000 + at} +0000\ndata 0\nM 644 inline ${at === 0 ? "old" : "busy"}\ndata <<E\n${at}\nE\n`;
  await stock(repo, ["fast-import", "--quiet"], Array.from({ length: count }, (_, at) => commit(at)).join(""));
  return await stock(repo, ["rev-parse", "main"]);
}

test("filters clear nearly all commits without reading a tree; without a graph, git walks a long history", async () => {
  await using repo = await TempRepo.create();
  const commitOid = await importLine(repo, 2500);
  const root = await stock(repo, ["rev-list", "--max-parents=0", "main"]);
  const version = plainVersion(git, repo);
  const find = () => lastCommitOfPath(version, { commitOid, path: "old", isLiteral: false }, neverAborted);
  expect([await find(), await isAncestor(version, { older: root, newer: commitOid }, neverAborted)]).toEqual([root, true]);
  expect(version.work.commands.splice(0)).toEqual(["rev-list", "merge-base"]);

  await writeGraph(repo, [commitOid], "--changed-paths");
  expect(await find()).toBe(root);
  expect(version.work.commands).toEqual([]);
  expect(version.work.reads).toBeLessThan(10);
});

test("a wildcard is git's to match, unless the path is literal", async () => {
  await using repo = await TempRepo.create();
  const [literal, matching] = [await repo.commit("z*", "1"), await repo.commit("zebra", "1")];
  const find = (isLiteral: boolean) =>
    lastCommitOfPath(plainVersion(git, repo), { commitOid: matching, path: "z*", isLiteral }, neverAborted);
  expect([await find(true), await find(false)]).toEqual([literal, matching]);
});

test("git's filters contain each changed path, and few others", async () => {
  await using repo = await TempRepo.create();
  const commits = importTangledHistory(repo, 100, simRandom(7));
  await writeGraph(repo, commits, "--changed-paths");
  const graph = await plainVersion(git, repo).commitGraph({ tips: commits, maxNewer: 0 }, neverAborted);
  const tally = { changed: 0, unchanged: 0, falsePositives: 0 };
  for (const oid of commits) {
    const log = await stock(repo, ["log", "-1", "--format=", "--name-only", "--no-renames", "-z", "--diff-merges=first-parent", oid]);
    const changed = log.split("\0");
    for (const path of tangledPaths.filter((each) => each !== "swap")) {
      const mayChange = graph?.mayChange(graph.positionOf(oid) as number, new PathKey(path));
      if (changed.includes(path)) expect(mayChange, path).toBe(true);
      else if (mayChange) tally.falsePositives++;
      tally[changed.includes(path) ? "changed" : "unchanged"]++;
    }
  }
  expect(tally.changed).toBeGreaterThan(50);
  expect(tally.falsePositives).toBeLessThan(tally.unchanged / 20);
});

test.each([
  ["shallow", (oid: string) => ({ shallowOids: new Set([oid]) })],
  ["info/grafts", () => ({ hasGrafts: true })],
])("the parents that %s hides are hidden in that repository only", async (file, facts) => {
  await using repo = await TempRepo.create();
  await repo.commit("a", file);
  const tip = await repo.commit("a", "2");
  const { view } = plainVersion(git, repo);
  const sizeIn = async (each: typeof view) => (await git.commitGraph(each, { tips: [tip], maxNewer: 10 }, neverAborted))?.size;
  const cutOff = { ...view, objects: async () => ({ ...(await view.snapshot(neverAborted)), ...facts(tip) }) };
  await mkdir(join(repo.dir, ".git/info"), { recursive: true });
  await writeFile(join(repo.dir, ".git", file), `${tip}\n`);
  expect(await sizeIn(cutOff)).toBe(1);
  await rm(join(repo.dir, ".git", file));
  expect([await sizeIn(view), await sizeIn(cutOff)]).toEqual([2, 2]);
});

test("a pool's member uses the pool's layers, with or without one of its own", async () => {
  await using pool = await TempRepo.create();
  await using member = await TempRepo.create();
  const base = await pool.commit("a", "1");
  await writeGraph(pool, [base], "--split");
  await writeFile(join(member.dir, ".git/objects/info/alternates"), `${join(pool.dir, ".git/objects")}\n`);
  await member.git("reset", "--quiet", "--hard", base);
  const stored = async (tip: string) => (await plainVersion(git, member).commitGraph({ tips: [tip], maxNewer: 0 }, neverAborted))?.size;
  const tip = await member.commit("a", "2");
  expect([await stored(base), await stored(tip)]).toEqual([1, undefined]);
  await writeGraph(member, [tip], "--split=no-merge");
  expect(await stored(tip)).toBe(2);
});

test("a directory that replaced a file is followed without reading the file", async () => {
  await using smallObjects = await startGit({ maxObjectBytes: 1000 });
  await using repo = await TempRepo.create();
  await repo.commit("data", "x".repeat(2000));
  await repo.git("rm", "--quiet", "data");
  await mkdir(join(repo.dir, "data"));
  const commitOid = await repo.commit("data/x", "1");
  const found = await lastCommitOfPath(plainVersion(smallObjects, repo), { commitOid, path: "data/x", isLiteral: true }, neverAborted);
  expect(found).toBe(commitOid);
});
