import { mkdtempSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { makeHistory } from "../support/git/history.ts";
import { git, runGit } from "../support/git/stock-git.ts";
import {
  type GitalyProcess,
  gitaly,
  type ReadyFacts,
  removeDataDirs,
  startGitaly,
  withoutDatabase,
} from "../support/server/gitaly-process.ts";

const root = mkdtempSync(join(tmpdir(), "generations-"));
const source = join(root, "source");
let node: GitalyProcess;
let facts: ReadyFacts;

beforeAll(async () => {
  makeHistory(source, 20);
  node = startGitaly(join(root, "node"), [], withoutDatabase);
  facts = await node.ready();
});
afterAll(async () => {
  await node[Symbol.asyncDispose]();
  await removeDataDirs(root);
});

const run = (...args: string[]) => gitaly([...args, "--addr", `http://${facts.grpc}`]);
const json = async <T>(...args: string[]) => {
  const { code, stdout, stderr } = await run(...args, "--json");
  expect({ args, code, stderr }).toEqual({ args, code: 0, stderr: "" });
  return JSON.parse(stdout) as T;
};
const urlOf = (path: string) => `http://${facts.http}/${path}`;
/** Git sends credentials only to servers that ask for them, which this node does not. */
const as = (user: string) => ["-c", `http.extraHeader=Authorization: Basic ${Buffer.from(`${user}:x`).toString("base64")}`];
const tipOf = async (path: string) => (await git("ls-remote", urlOf(path), "refs/heads/main")).slice(0, 40);

test("a force push that lost work is found in the history and undone, also after the repository was removed", async () => {
  await json("repo", "create", "a.git");
  await git("-C", source, ...as("ada"), "push", "--quiet", urlOf("a.git"), "main");
  const tip = await tipOf("a.git");
  await git("-C", source, ...as("bob"), "push", "--quiet", "--force", urlOf("a.git"), "main~5:main");
  expect(await tipOf("a.git")).not.toBe(tip);

  const history = await json<{ generation: number; kind: string; actor: string; refs: { name: string; new: string }[] }[]>(
    "repo",
    "history",
    "a.git",
  );
  expect(history.map(({ generation, kind, actor }) => [generation, kind, actor])).toEqual([
    [3, "push", "bob"],
    [2, "push", "ada"],
    [1, "create", ""],
  ]);
  expect(history[1]?.refs).toEqual([{ name: "refs/heads/main", old: null, new: tip, forced: false }]);
  expect((await run("repo", "history", "a.git")).stdout).toContain(`main created at ${tip.slice(0, 10)}`);

  expect(await json("repo", "restore", "a.git", "--generation", "2")).toMatchObject({ generation: 4 });
  expect(await tipOf("a.git")).toBe(tip);
  await run("repo", "rm", "a.git", "--yes");
  expect((await runGit(["ls-remote", urlOf("a.git")])).code).toBe(128);
  await json("repo", "restore", "a.git", "--generation", "2");
  const clone = join(root, "clone");
  await git("clone", "--quiet", urlOf("a.git"), clone);
  expect((await git("-C", clone, "rev-parse", "HEAD")).trim()).toBe(tip);
  expect(await run("repo", "restore", "a.git", "--generation", "5")).toMatchObject({
    code: 1,
    stderr: expect.stringContaining("was removed"),
  });
  expect(await run("repo", "restore", "a.git", "--generation", "99")).toMatchObject({
    code: 1,
    stderr: expect.stringContaining("no such generation"),
  });
});

test("the history does not pass off the refs that it lists as all that a large push changed", async () => {
  await json("repo", "create", "many.git");
  await git("-C", source, "push", "--quiet", urlOf("many.git"), ...Array.from({ length: 150 }, (_, at) => `main:refs/heads/b${at}`));
  expect((await run("repo", "history", "many.git")).stdout).toContain("and at least 99 more");
});

test("a fork is there at once, with a lifetime if wanted, and both sides pass a check", async () => {
  await json("repo", "create", "b.git");
  await git("-C", source, "push", "--quiet", urlOf("b.git"), "main", "--tags");
  expect(await json("repo", "fork", "b.git", "b-fork.git", "--expires", "1h")).toMatchObject({ url: urlOf("b-fork.git") });
  expect(await tipOf("b-fork.git")).toBe(await tipOf("b.git"));
  expect(await json("repo", "info", "b-fork.git")).toMatchObject({ expires_at: expect.stringMatching(/^20/) });
  expect(await json("repo", "set", "b-fork.git", "--expires", "never")).toMatchObject({ expires_at: null });
  expect(await json("repo", "info", "b-fork.git")).toMatchObject({ expires_at: null });
  for (const path of ["b.git", "b-fork.git"]) expect(await json("repo", "fsck", path, "--content")).toMatchObject({ problems: [] });
  expect((await run("repo", "gc", "b.git", "--now")).stdout).toMatch(/^b.git: deleted 0 files/);
  expect(await run("repo", "fork", "none.git", "c.git")).toMatchObject({ code: 1, stderr: expect.stringContaining("not found") });
});
