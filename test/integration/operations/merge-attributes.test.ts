import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { Draft, listConflicts } from "../../../src/operations/write/index.ts";
import { tempDir } from "../../support/base/temp-dir.ts";
import { newerGit } from "../../support/git/newer-git.ts";
import { TempRepo } from "../../support/git/temp-repo.ts";
import { named, startStandaloneNode } from "../../support/repository/standalone-node.ts";

const program = await newerGit();
// A machine without the peer skips; continuous integration must have it.
const testWithPeer = test.skipIf(program === undefined && !process.env["CI"]);

testWithPeer(
  "with git 2.43 or newer too, the attributes of the default branch select the merge driver, and those of our side do not",
  async () => {
    await using dir = await tempDir();
    await using node = await startStandaloneNode(dir.path, { git: { binPath: program as string } });
    execFileSync("git", ["init", "-q", "--bare", "-b", "main", join(node.root, "r.git")]);
    await using work = await TempRepo.create();
    await work.commit("a", "1\n");
    await work.git("checkout", "-q", "-b", "other");
    const theirs = await work.commit("a", "2\n");
    await work.git("checkout", "-q", "main");
    const ours = await work.commit("a", "3\n");
    const conflicts = async (ours: string) => {
      await work.git("push", "-q", `${node.url}/r.git`, "--all");
      await using version = await node.repositories.open(named("r.git"), neverAborted);
      await using draft = await Draft.begin(version);
      return (await listConflicts(draft, { ours, theirs }, neverAborted)).files.map(({ path }) => path);
    };
    expect(await conflicts(ours)).toEqual(["a"]);
    await work.commit(".gitattributes", "a merge=union\n");
    expect(await conflicts(ours)).toEqual([]);
    await work.git("checkout", "-q", "-b", "marked");
    expect(await conflicts(await work.commit(".gitattributes", "a -merge\n"))).toEqual([]);
  },
);
