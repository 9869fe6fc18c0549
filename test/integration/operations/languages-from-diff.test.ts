import { mkdir, rm, symlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { TreeLanguages } from "../../../src/operations/read/index.ts";
import { startGit } from "../../support/git/git-fixture-start.ts";
import { plainVersion } from "../../support/git/plain-version.ts";
import { TempRepo } from "../../support/git/temp-repo.ts";

test("languages follow from the diff to the last counted tree, and equal those of a full count", async () => {
  await using git = await startGit();
  await using repo = await TempRepo.create();
  const version = plainVersion(git, repo);
  const languages = new TreeLanguages();
  const write = (path: string, content: string) => writeFile(join(repo.dir, path), content);
  /** Commits the work tree. Returns the git commands that its languages took. */
  const count = async () => {
    await repo.git("add", "-A");
    const tree = (await repo.git("write-tree")).trim();
    version.work.commands.length = 0;
    const sizes = await languages.of(version, "repo", tree, neverAborted);
    const commands = [...version.work.commands];
    expect(sizes).toEqual(await new TreeLanguages().of(version, "repo", tree, neverAborted));
    return { tree, commands, names: sizes.map(({ language }) => language.name) };
  };
  await mkdir(join(repo.dir, "lib"));
  for (let at = 0; at < 10; at++) await write(`lib/${at}.c`, `int f${at};\n`);
  await write("lib/.gitattributes", "*.txt linguist-language=Haskell\n");
  await write("old.rb", "puts 1\n");
  await write("run", "#!/bin/sh\n");
  expect(await count()).toMatchObject({ commands: ["ls-tree", "ls-tree"], names: ["C", "Shell", "Ruby"] });

  await write("lib/0.c", "int longer_than_before;\n");
  await write("lib/new.txt", "main = 1\n");
  await write("run", "#!/usr/bin/env python3\n");
  await rm(join(repo.dir, "old.rb"));
  await rm(join(repo.dir, "lib/1.c"));
  await symlink("0.c", join(repo.dir, "lib/1.c"));
  expect(await count()).toMatchObject({ commands: ["diff-tree"], names: ["C", "Python", "Haskell"] });

  await write("lib/.gitattributes", "*.c linguist-vendored\n");
  const { tree, ...afterAttributes } = await count();
  expect(afterAttributes).toEqual({ commands: ["diff-tree", "ls-tree", "ls-tree"], names: ["Python"] });

  const subtree = (await repo.git("rev-parse", `${tree}:lib`)).trim();
  await rm(join(repo.dir, ".git/objects", subtree.slice(0, 2), subtree.slice(2)));
  await write("lib/more.go", "package more\n");
  expect((await count()).names).toEqual(["Python", "Go"]);
});
