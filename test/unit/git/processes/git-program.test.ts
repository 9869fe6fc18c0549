import { mkdir, rename, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { GitProgram } from "../../../../src/git/processes/git-program.ts";
import { tempDir } from "../../../support/base/temp-dir.ts";

let dir: { readonly path: string } & AsyncDisposable;
const at = (...parts: string[]) => join(dir.path, ...parts);
beforeEach(async () => {
  dir = await tempDir();
  for (const name of ["first", "second", "third"]) await mkdir(at(name));
  vi.stubEnv("PATH", ["first", "second", "third"].map((name) => at(name)).join(":"));
});
afterEach(async () => {
  vi.unstubAllEnvs();
  await dir[Symbol.asyncDispose]();
});
const install = (path: string) => writeFile(path, "#!/bin/sh\n", { mode: 0o755 });

test("git is the first program of that name in PATH, and is not searched for again while its file exists", async () => {
  await mkdir(at("first", "git"));
  await writeFile(at("second", "git"), "no program", { mode: 0o644 });
  await install(at("third", "git"));
  const program = new GitProgram("git");
  expect(program.path).toBe(at("third", "git"));
  await rm(at("second", "git"));
  await install(at("second", "git"));
  expect(program.path).toBe(at("third", "git"));
});

test("git is found again after an upgrade has replaced or moved its file", async () => {
  await install(at("second", "git"));
  const program = new GitProgram("git");
  await install(at("second", "git.new"));
  await rename(at("second", "git.new"), at("second", "git"));
  expect(program.path).toBe(at("second", "git"));
  await rename(at("second", "git"), at("third", "git"));
  expect(program.path).toBe(at("third", "git"));
  await rm(at("third", "git"));
  expect(() => program.path).toThrow("git is not in PATH; install it or set [git] bin_path");
});

test("the error about a missing git program says what to do", () => {
  expect(() => new GitProgram("git")).toThrow("git is not in PATH; install it or set [git] bin_path");
  expect(() => new GitProgram(at("git"))).toThrow("there is no git program at [git] bin_path");
});
