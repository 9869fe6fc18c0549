import { chmodSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { neverAborted, systemClock } from "../../../../src/base/index.ts";
import { gitOutput, runGit } from "../../../../src/cli/repo/import/run-git.ts";
import { tempDir } from "../../../support/base/temp-dir.ts";

/** A directory in which `git` is a shell script. */
async function scriptedGit(script: string) {
  const dir = await tempDir();
  writeFileSync(join(dir.path, "git"), `#!/bin/sh\n${script}\n`);
  chmodSync(join(dir.path, "git"), 0o755);
  const deps = {
    clock: systemClock,
    env: { PATH: `${dir.path}:${process.env["PATH"]}`, GIT_DIR: "/elsewhere", GIT_SSH: "my-ssh", HOME: "/h" },
  };
  return { ...dir, deps };
}

test("git's output comes back byte for byte, and its first complaints become the reason of a failure", async () => {
  await using echo = await scriptedGit("cat");
  expect(await gitOutput({ args: ["x"], environment: "sealed", input: "a\xe9\n" }, echo.deps, neverAborted)).toBe("a\xe9\n");
  await using failing = await scriptedGit("echo progress >&2; echo 'error: first' >&2; echo 'fatal: second' >&2; exit 128");
  await expect(gitOutput({ args: ["-c", "a=b", "fetch"], environment: "sealed" }, failing.deps, neverAborted)).rejects.toMatchObject({
    code: "git_failed",
    message: "git fetch failed",
    fields: { reason: "error: first; fatal: second" },
  });
  await using silent = await scriptedGit("exit 3");
  await expect(gitOutput({ args: ["fetch"], environment: "sealed" }, silent.deps, neverAborted)).rejects.toMatchObject({
    fields: { reason: "exit status 3" },
  });
});

test("a machine without git is told so", async () => {
  await expect(
    gitOutput({ args: ["fetch"], environment: "sealed" }, { clock: systemClock, env: { PATH: "/nonexistent" } }, neverAborted),
  ).rejects.toMatchObject({ code: "git_failed", fields: { reason: "there is no git in PATH" } });
});

test("a sealed git sees no configuration, and none leads it to another repository; the user's own git keeps the rest", async () => {
  await using dir = await scriptedGit("env");
  const variables = async (environment: "sealed" | "user") =>
    (await gitOutput({ args: [], environment, env: { EXTRA: "1" } }, dir.deps, neverAborted)).split("\n");
  const sealed = await variables("sealed");
  expect(sealed).toEqual(expect.arrayContaining(["GIT_CONFIG_NOSYSTEM=1", "GIT_CONFIG_GLOBAL=/dev/null", "EXTRA=1"]));
  expect(sealed.filter((line) => /^(HOME|GIT_SSH|GIT_DIR)=/.test(line))).toEqual([]);
  const user = await variables("user");
  expect(user).toEqual(expect.arrayContaining(["HOME=/h", "GIT_SSH=my-ssh", "GIT_TERMINAL_PROMPT=0", "EXTRA=1"]));
  expect(user.filter((line) => line.startsWith("GIT_DIR="))).toEqual([]);
});

test("an aborted signal and a reader that leaves early end git with all that it started", async () => {
  // The run ends once nobody holds git's stderr any more, which would take the grandchild longer than a test may last.
  await using dir = await scriptedGit("sleep 600 & echo started; wait");
  const run = (signal: AbortSignal) => runGit({ args: [], environment: "sealed" }, dir.deps, signal);
  for await (const chunk of run(neverAborted)) {
    expect(chunk.toString()).toBe("started\n");
    break;
  }
  const stop = new AbortController();
  const reading = async () => {
    for await (const _ of run(stop.signal)) stop.abort(new Error("enough"));
  };
  await expect(reading()).rejects.toThrow("enough");
});
