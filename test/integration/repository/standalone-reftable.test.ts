import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { failureOf } from "../../support/base/failure-of.ts";
import { tempDir } from "../../support/base/temp-dir.ts";
import { newerGit } from "../../support/git/newer-git.ts";
import { TempRepo } from "../../support/git/temp-repo.ts";
import { named, startStandaloneNode } from "../../support/repository/standalone-node.ts";

const program = await newerGit();
// A machine without the peer skips; continuous integration must have it.
const testWithPeer = test.skipIf(program === undefined && !process.env["CI"]);

testWithPeer("a repository that keeps its refs in a reftable is read and written with git 2.45 or newer", async () => {
  await using dir = await tempDir();
  await using node = await startStandaloneNode(dir.path, { git: { binPath: program as string } });
  const gitDir = join(node.root, "r.git");
  const git = (...args: string[]) => execFileSync(program as string, ["-C", gitDir, ...args], { encoding: "utf8" }).trimEnd();
  execFileSync(program as string, ["init", "-q", "--bare", "--ref-format=reftable", "--initial-branch=trunk", gitDir]);
  await using work = await TempRepo.create();
  const tip = await work.commit("a.txt", "one\n");
  await work.git("tag", "-m", "one", "v1");
  await work.git("push", "-q", `${node.url}/r.git`, "main", "main:topic", "v1");
  expect(git("rev-parse", "HEAD", "topic", "v1^{}")).toBe([tip, tip, tip].join("\n"));
  expect(git("symbolic-ref", "HEAD")).toBe("refs/heads/main");
  git("update-ref", "refs/heads/foreign", tip);
  await work.git("push", "-q", `${node.url}/r.git`, ":topic");
  await using version = await node.repositories.open(named("r.git"), neverAborted);
  expect([...version.refs.withPrefix("")].map(({ name, peeled }) => [name, peeled])).toEqual([
    ["refs/heads/foreign", undefined],
    ["refs/heads/main", undefined],
    ["refs/tags/v1", tip],
  ]);
  await node.repositories.setHead(named("r.git"), "refs/heads/foreign", neverAborted);
  await using clone = await TempRepo.create({ init: false });
  await clone.git("clone", "-q", `${node.url}/r.git`, ".");
  expect(await clone.git("symbolic-ref", "HEAD")).toBe("refs/heads/foreign");

  const lead = (target?: string) => node.repositories.setSymbolicRef(named("r.git"), "refs/heads/master", target, neverAborted);
  const listed = () => work.git("ls-remote", "--symref", `${node.url}/r.git`, "refs/heads/master");
  await lead("refs/heads/main");
  expect(await listed()).toBe(`ref: refs/heads/main\trefs/heads/master\n${tip}\trefs/heads/master`);
  const next = await work.commit("a.txt", "two\n");
  await work.git("push", "-q", `${node.url}/r.git`, "main:master");
  await lead("refs/heads/foreign");
  expect(await listed()).toBe(`ref: refs/heads/foreign\trefs/heads/master\n${tip}\trefs/heads/master`);
  await work.git("push", "-q", `${node.url}/r.git`, ":master");
  expect(git("for-each-ref", "--format=%(refname) %(objectname)", "refs/heads")).toBe(`refs/heads/foreign ${tip}\nrefs/heads/main ${next}`);
  await lead("refs/heads/main");
  await lead();
  expect(await listed()).toBe("");

  await using old = await startStandaloneNode(dir.path);
  const { code, message } = await failureOf(old.repositories.open(named("r.git"), neverAborted));
  expect([code, message]).toEqual(["failed_precondition", "the repository keeps its refs in a reftable, which needs git 2.45 or newer"]);
});
