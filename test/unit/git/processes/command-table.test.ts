import { expect, test } from "vitest";
import { commandLine } from "../../../../src/git/processes/command-table.ts";
import { gitEnvironment } from "../../../../src/git/processes/git-environment.ts";
import { isAtLeast } from "../../../../src/git/processes/git-version.ts";

test("only the flags in the table are allowed", () => {
  expect(commandLine("rev-list", ["--objects", "--stdin"]).args).toEqual(["rev-list", "--objects", "--stdin"]);
  expect(() => commandLine("rev-list", ["--output=/tmp/x"])).toThrow("git flag is not allowed");
  expect(() => commandLine("index-pack", ["--max-input-size=1 --x"])).toThrow("git flag is not allowed");
});

test("a path must be absolute, follows `--end-of-options`, and is allowed only for commands that take one", () => {
  expect(commandLine("upload-pack", ["--strict"], { path: "/r" }).args).toEqual(["upload-pack", "--strict", "--end-of-options", "/r"]);
  for (const path of ["-x", "r", "--upload-pack=touch", "/a\0b"]) {
    expect(() => commandLine("upload-pack", [], { path })).toThrow("git operand is not allowed");
  }
  expect(() => commandLine("rev-list", [], { path: "/r" })).toThrow("git operand is not allowed");
});

test("a command takes 30,000 arguments, however short", () => {
  const withPaths = (count: number) => commandLine("rev-list", [], { paths: Array(count).fill("a") });
  expect(withPaths(30_000).args).toHaveLength(30_002);
  for (const count of [30_001, 200_000]) expect(() => withPaths(count)).toThrow("at most 30000 paths");
});

test("a child inherits nothing but PATH", () => {
  process.env["GIT_DIR"] = "/elsewhere";
  try {
    const env = gitEnvironment({ setGitDir: false, config: { "a.b": "c" }, protocol: "version=2" });
    expect(env["GIT_DIR"]).toBeUndefined();
    expect(env).toMatchObject({
      HOME: "/nonexistent",
      GIT_CONFIG_NOSYSTEM: "1",
      GIT_CONFIG_GLOBAL: "/dev/null",
      GIT_PROTOCOL: "version=2",
    });
    const last = Number(env["GIT_CONFIG_COUNT"]) - 1;
    expect([env[`GIT_CONFIG_KEY_${last}`], env[`GIT_CONFIG_VALUE_${last}`]]).toEqual(["a.b", "c"]);
  } finally {
    delete process.env["GIT_DIR"];
  }
});

test("alternates whose path would be split or unquoted are quoted", () => {
  const env = (...alternates: string[]) =>
    gitEnvironment({ directories: { gitDir: "/g", objectDir: "/o", alternates }, setGitDir: true, config: {} })[
      "GIT_ALTERNATE_OBJECT_DIRECTORIES"
    ];
  expect(env("/a", "/b c")).toBe("/a:/b c");
  expect(env("/a:b", '/q"\\')).toBe('"/a:b":"/q\\"\\\\"');
});

test("a value with a NUL byte is refused", () => {
  expect(() => gitEnvironment({ setGitDir: false, config: { "a.b": "\0" } })).toThrow("contains NUL");
});

test.each([
  ["2.39.5", true],
  ["2.40", true],
  ["3.0.1", true],
  ["2.38.9", false],
  ["1.99", false],
])("git %s is new enough: %s", (version, expected) => {
  expect(isAtLeast(version, [2, 39])).toBe(expected);
});

test("object ids and paths may follow the flags of some commands, and nothing that git could take for an option", () => {
  const oid = "a".repeat(40);
  expect(commandLine("cat-file", ["blob"], { revisions: [oid] }).args).toEqual(["cat-file", "blob", oid]);
  for (const revision of ["main", "-x", `${oid}:a`, `--all`, `${oid}\n`]) {
    expect(() => commandLine("cat-file", ["blob"], { revisions: [revision] })).toThrow("git operand is not allowed");
  }
  expect(() => commandLine("fsck", [], { revisions: [oid] })).toThrow("git operand is not allowed");
  expect(() => commandLine("cat-file", [], { paths: ["a"] })).toThrow("git operand is not allowed");
});
