import { mkdirSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { neverAborted } from "../../../../src/base/index.ts";
import { findRepositories } from "../../../../src/cli/repo/import/find-repositories.ts";
import { tempDir } from "../../../support/base/temp-dir.ts";

function makeGitDir(path: string): void {
  for (const name of ["objects", "refs"]) mkdirSync(join(path, name), { recursive: true });
  writeFileSync(join(path, "HEAD"), "ref: refs/heads/main\n");
}

test("repositories are found at any depth, bare or not, through links to them, and not inside of one another", async () => {
  await using dir = await tempDir();
  const at = (path: string) => join(dir.path, path);
  for (const path of ["b.git", "team/\u00fc \u732b.git", "work/.git", "b.git/modules/inner.git", "+gitaly/tmp/x.git"]) makeGitDir(at(path));
  symlinkSync(at("b.git"), at("alias.git"));
  symlinkSync("/nonexistent", at("dangling"));
  const { repositories, problems } = await findRepositories(dir.path, neverAborted);
  expect(repositories).toEqual([
    { path: "alias.git", gitDir: at("alias.git") },
    { path: "b.git", gitDir: at("b.git") },
    { path: "team/\u00fc \u732b.git", gitDir: at("team/\u00fc \u732b.git") },
    { path: "work", gitDir: at("work/.git") },
  ]);
  expect(problems).toEqual([]);
  expect((await findRepositories(at("b.git"), neverAborted)).repositories).toEqual([{ path: "", gitDir: at("b.git") }]);
});

test("what looks like a repository and is none, linked directories, linked work trees and undecodable names are problems", async () => {
  await using dir = await tempDir();
  const at = (path: string) => join(dir.path, path);
  mkdirSync(at("broken.git/objects"), { recursive: true });
  mkdirSync(at("tree"));
  writeFileSync(at("tree/.git"), "gitdir: /elsewhere/.git/worktrees/tree\n");
  // A link that leads the search in a circle.
  symlinkSync(dir.path, at("tree/loop"));
  mkdirSync(Buffer.concat([Buffer.from(`${dir.path}/`), Buffer.from([0x61, 0xff])]));
  const { repositories, problems } = await findRepositories(dir.path, neverAborted);
  expect(repositories).toEqual([]);
  expect(problems.map(({ path }) => path)).toEqual(["a\ufffd", "broken.git", "tree/.git", "tree/loop"]);
});
