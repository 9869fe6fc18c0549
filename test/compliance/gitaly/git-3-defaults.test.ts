import { appendFile, readFile } from "node:fs/promises";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { afterAll, expect, test } from "vitest";
import { neverAborted, packageRoot, systemClock } from "../../../src/base/index.ts";
import { DirectSpawner } from "../../../src/git/processes/direct-spawner.ts";
import { GitProgram } from "../../../src/git/processes/git-program.ts";
import { defaultProcessGateOptions, ProcessGate } from "../../../src/git/processes/process-gate.ts";
import { readOutput } from "../../../src/git/processes/read-output.ts";
import { noMetrics } from "../../../src/observability/index.ts";
import { runProgram } from "../../support/base/run-program.ts";
import { GitFixture } from "../../support/git/git-fixture.ts";
import { startGit } from "../../support/git/git-fixture-start.ts";
import { TempRepo } from "../../support/git/temp-repo.ts";

// The soak puts the wrapper first in PATH for the whole suite, and sets the variable. These tests then fail unless nodes find it there.
const binPath = process.env["TEST_GIT_3"] ? "git" : join(packageRoot, "test/support/git/git-3/git");

const env = { PATH: process.env["PATH"] };
const work = await TempRepo.create();
await work.commit("a", "one\n");
await work.commit("a", "secret\n");
const fixture = await GitFixture.create();
await fixture.takeFrom(work);
const git = await startGit({ binPath });
afterAll(async () => {
  for (const part of [git, fixture, work]) await part[Symbol.asyncDispose]();
});

test("Git 3.0's defaults reach a node's git, below the repository's configuration and the node's", async () => {
  await using spawner = new DirectSpawner();
  const deps = { clock: systemClock, metrics: noMetrics, spawner, program: new GitProgram(binPath) };
  const gate = new ProcessGate(defaultProcessGateOptions, deps);
  const gitDir = join(work.dir, ".git");
  const effective = async (config: Record<string, string> = {}) => {
    const directories = { gitDir, objectDir: join(gitDir, "objects") };
    const { text } = await readOutput(gate, { command: "config", flags: ["--list", "--null"], directories, config }, "", neverAborted);
    return Object.fromEntries(text.split("\0").map((entry) => entry.split("\n")));
  };
  expect(await effective()).toMatchObject({
    "init.defaultobjectformat": "sha256",
    "init.defaultrefformat": "reftable",
    "init.defaultbranch": "main",
    "safe.barerepository": "explicit",
  });
  await appendFile(join(gitDir, "config"), "[init]\n\tdefaultBranch = own\n");
  expect(await effective({ "safe.bareRepository": "all" })).toMatchObject({ "init.defaultbranch": "own", "safe.barerepository": "all" });
});

test("a patch id is SHA-1, although git's own is SHA-256", async () => {
  const input = Buffer.from(`${await work.git("diff", "main^", "main")}\n`);
  const stock = async (cwd: string) => String((await runProgram(binPath, ["patch-id", "--verbatim"], { cwd, env, input })).stdout);
  const output = await buffer(git.output(fixture.view(), { command: "patch-id", flags: ["--verbatim"], input }, neverAborted));
  expect(await stock("/")).toMatch(/^[0-9a-f]{64} /);
  expect(String(output)).toMatch(/^[0-9a-f]{40} /);
  expect(String(output)).toBe(await stock(work.dir));
});

test("history is rewritten, although git refuses to discover a bare repository", async () => {
  await using rewritten = await git.filterHistory(fixture.view(), { blobs: [], redactions: [Buffer.from("secret")] }, neverAborted);
  const { gitDir } = rewritten.directories;
  expect(await work.git(`--git-dir=${gitDir}`, "show", "main:a")).toBe("***REMOVED***");
  expect(String((await runProgram(binPath, ["show-ref"], { cwd: gitDir, env })).stderr)).toContain("cannot use bare repository");
});

test("the guides' recipes name the format of a new repository, and the directory of a bare one", async () => {
  await using place = await TempRepo.create({ init: false });
  const run = async (page: string, lines: RegExp) => {
    const commands = (await readFile(join(packageRoot, "docs/guides", page), "utf8")).match(lines) ?? ["false"];
    const script = `git() { command "$0" "$@"; }\n${commands.join("\n").replace("/backup/app.git", ".")}`;
    expect(await runProgram("sh", ["-ec", script, binPath], { cwd: place.dir, env })).toMatchObject({ code: 0 });
  };
  await run("hooks.md", /^git init .*/gm);
  await work.git("push", "-q", "--mirror", place.dir);
  await run("purge.md", /^git .*/gm);
});
