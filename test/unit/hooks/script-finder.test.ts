import { mkdirSync, renameSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { beforeEach, expect, test } from "vitest";
import { findOwnDirs, ScriptFinder } from "../../../src/hooks/index.ts";
import { tempDir } from "../../support/base/temp-dir.ts";

let root: string;
beforeEach(async () => {
  const dir = await tempDir();
  root = dir.path;
  return () => dir[Symbol.asyncDispose]();
});

/** A path whose parent exists. */
function at(path: string): string {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  return join(root, path);
}
const script = (path: string, mode = 0o755) => writeFileSync(at(path), "#!/bin/sh\n", { mode });
const finderOf = (customHooksDirIsDefault = false) => new ScriptFinder({ customHooksDir: join(root, "hooks"), customHooksDirIsDefault });
const find = (finder: ScriptFinder) => finder.find([finder.dirOf("a/b.git") ?? ""]);

const faults = {
  "a file": (path: string) => script(path),
  "a dangling link": (path: string) => symlinkSync("nowhere", at(path)),
  "a loop of links": (path: string) => symlinkSync(at(path), at(path)),
};
const dirs = [
  "",
  "/pre-receive.d",
  "/post-receive.d",
  "/repositories",
  "/repositories/a/b.git/custom_hooks",
  "/repositories/a/b.git/custom_hooks/update.d",
];

test.for(dirs.flatMap((dir) => Object.entries(faults).map(([fault, make]) => ({ dir: `hooks${dir}`, fault, make }))))(
  "$fault in the place of $dir is an error",
  async ({ dir, make }) => {
    make(dir);
    expect((await finderOf().survey()).problems).toEqual([expect.stringContaining(`pushes are refused, because ${join(root, dir)}`)]);
    await expect(find(finderOf())).rejects.toMatchObject({ code: "failed_precondition" });
  },
);

test("a directory that never existed has no hooks, and one that is lost is an error until it is back", async () => {
  const finder = finderOf();
  expect(await find(finder)).toMatchObject({ update: [] });
  expect((await finder.survey()).problems).toEqual([expect.stringContaining("does not exist")]);
  script("hooks/update.d/a");
  expect(await finder.survey()).toEqual({ problems: [], ignored: [] });
  renameSync(at("hooks"), at("volume"));
  await expect(find(finder)).rejects.toThrow("it has vanished");
  mkdirSync(at("hooks"));
  await expect(find(finder)).rejects.toThrow("is its volume mounted?");
  renameSync(at("volume"), at("hooks"));
  expect(await find(finder)).toMatchObject({ update: [at("hooks/update.d/a")] });
  rmSync(at("hooks/update.d"), { recursive: true });
  expect(await find(finder)).toMatchObject({ update: [] });
});

test("the default directory may be missing or vanish", async () => {
  const finder = finderOf(true);
  expect((await finder.survey()).problems).toEqual([]);
  script("hooks/update.d/a");
  expect((await find(finder)).update).toHaveLength(1);
  rmSync(at("hooks"), { recursive: true });
  expect((await find(finder)).update).toEqual([]);
});

test("a survey names the scripts that do not run, but no backups, samples or hidden files", async () => {
  for (const name of ["a", "a~", "a.sample", ".gitkeep"]) script(`hooks/update.d/${name}`, 0o644);
  symlinkSync("editor", at("hooks/update.d/.#a"));
  symlinkSync("nowhere", at("hooks/pre-receive.d/b"));
  script("hooks/post-receive");
  script("hooks/repositories/a/b.git/custom_hooks/update", 0o644);
  expect(await finderOf().survey()).toEqual({
    problems: [`${at("hooks/pre-receive.d/b")} cannot be run: it is a dangling symbolic link`],
    ignored: ["update.d/a is skipped", "post-receive does not run", "custom_hooks/update is skipped"].map((text) =>
      expect.stringContaining(text),
    ),
  });
});

test.each([
  ["#!/bin/sh\r\n", "CRLF"],
  ["#!/no/such/program\n", "its interpreter /no/such/program is missing"],
  ["#!/usr/bin/env no-such-program\n", "its interpreter no-such-program is missing"],
])("a survey fails for a script that begins with %j, since it refuses every push", async (text, cause) => {
  writeFileSync(at("hooks/pre-receive.d/a"), text, { mode: 0o755 });
  expect((await finderOf().survey()).problems).toEqual([expect.stringMatching(`pre-receive.d/a cannot be run: .*${cause}`)]);
});

test("a survey follows links to a repository's directory, and ends in a loop of them", async () => {
  script("shared/custom_hooks/update", 0o644);
  symlinkSync(at("shared"), at("hooks/repositories/a.git"));
  symlinkSync(at("shared/custom_hooks/update"), at("hooks/repositories/README"));
  expect(await finderOf().survey()).toEqual({ problems: [], ignored: [expect.stringContaining("a.git/custom_hooks/update is skipped")] });
  expect(await findOwnDirs(at("hooks"))).toMatchObject({ isComplete: true });
  for (const name of ["x", "y"]) symlinkSync(".", at(`hooks/repositories/${name}`));
  expect(await findOwnDirs(at("hooks"))).toMatchObject({ isComplete: false });
});

test("a fault that a push has met in a repository's own directory is in each survey until it is repaired", async () => {
  const finder = new ScriptFinder({ customHooksDir: undefined });
  symlinkSync("nowhere", at("a.git/custom_hooks"));
  await expect(finder.find([at("a.git/custom_hooks")])).rejects.toThrow("dangling");
  expect((await finder.survey()).problems).toHaveLength(1);
  mkdirSync(at("a.git/nowhere"));
  expect((await finder.survey()).problems).toEqual([]);
});
