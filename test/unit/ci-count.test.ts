import { spawnSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { packageRoot } from "../../src/base/index.ts";
import { tempDir } from "../support/base/temp-dir.ts";

interface Step {
  readonly kind?: string;
  readonly status?: number;
  readonly report?: object;
}

const file = (states: Record<string, string>, more: object = {}) => ({
  path: "test/a.test.ts",
  start: 30,
  seconds: 1,
  cpuSeconds: 5,
  errors: [],
  tests: Object.entries(states).map(([title, state]) => ({ title, state, errors: state === "failed" ? ["its message"] : [] })),
  ...more,
});
const ran = (...files: object[]): Step => ({ report: { seed: 7, files, errors: [] } });

async function count(...steps: Step[]) {
  await using dir = await tempDir();
  const lines = steps.map(({ kind = "tests", status = 0 }, i) => `step-${i}\t${kind}\t60\t90\t120\t162\t${status}\n`);
  writeFileSync(join(dir.path, "started.txt"), "step-0\n");
  writeFileSync(join(dir.path, "expected.txt"), "test/a.test.ts\n");
  writeFileSync(join(dir.path, "steps.tsv"), lines.join(""));
  for (const [i, { report }] of steps.entries()) if (report) writeFileSync(join(dir.path, `step-${i}.json`), JSON.stringify(report));
  const allowed = join(dir.path, "allowed.json");
  writeFileSync(allowed, JSON.stringify([{ file: "test/a.test.ts", title: "listed", reason: "a reason" }]));
  const { status, stdout } = spawnSync(process.execPath, [join(packageRoot, ".ci", "count.mjs"), dir.path, allowed], { encoding: "utf8" });
  return { status, stdout, last: stdout.trimEnd().split("\n").at(-1) };
}

test("a good run passes with its listed skips, and shows the slowest files and the times of each step", async () => {
  const result = await count(ran(file({ a: "passed", "is listed": "skipped" }), file({ a: "passed" }, { path: "slow.ts", seconds: 70 })));
  expect(result).toMatchObject({ status: 0, last: "2 passed, 0 failed, 1 skipped" });
  expect(result.stdout).toMatch(/1\.5 +70 +5 {2}slow\.ts.*\n +1\.5 +1 +5 {2}test\/a\.test\.ts[\s\S]*1\.0 +1\.5 +2\.0 +1\.8 {2}step-0/);
});

test("a repeated test counts once, and need not be listed if one of its runs passed", async () => {
  const steps = [ran(file({ a: "passed", b: "skipped", c: "passed" })), ran(file({ a: "passed", b: "passed", c: "skipped" }))];
  expect(await count(...steps)).toMatchObject({ status: 0, last: "3 passed, 0 failed, 0 skipped" });
});

test.each<[string, Step, string, string]>([
  [
    "a failure in a repeated test",
    { ...ran(file({ a: "failed" })), status: 1 },
    "0 passed, 1 failed, 0 skipped",
    "TEST_SEED=7)\nits message",
  ],
  ["an unlisted skip", ran(file({ b: "skipped" })), "1 passed, 1 failed, 0 skipped", "not listed"],
  ["a skip listed for another file", ran(file({ listed: "skipped" }, { path: "b.ts" })), "1 passed, 1 failed, 0 skipped", "not listed"],
  ["a test that never finished", ran(file({ b: "pending" })), "1 passed, 1 failed, 0 skipped", "did not finish"],
  ["a failed hook", ran(file({ b: "skipped" }, { errors: ["no server"] })), "1 passed, 1 failed, 1 skipped", "no server"],
  ["an unhandled error", { report: { files: [file({})], errors: ["EPIPE"] } }, "1 passed, 1 failed, 0 skipped", "EPIPE"],
  ["a missing report", {}, "1 passed, 1 failed, 0 skipped", "step-1 reported no tests"],
  ["a failed installation", { kind: "installation", status: 100 }, "1 passed, 1 failed, 0 skipped", "step-1 exited with status 100"],
])("%s fails the run", async (_, step, last, message) => {
  expect(await count(ran(file({ a: "passed" })), step)).toEqual({ status: 1, last, stdout: expect.stringContaining(message) });
});

test("a test file that no step ran fails the run", async () => {
  const result = await count(ran(file({ a: "passed" }, { path: "b.ts" })));
  expect(result).toMatchObject({ status: 1, stdout: expect.stringContaining("no step ran these test files:\ntest/a.test.ts") });
});

describe.runIf(process.platform === "linux")("steps", () => {
  /** Runs a script in place of .ci/run. Its command `pass` stands for a test runner with one passing test. */
  async function run(script: string) {
    await using dir = await tempDir();
    writeFileSync(join(dir.path, "expected.txt"), "test/a.test.ts\n");
    writeFileSync(join(dir.path, "report"), JSON.stringify(ran(file({ a: "passed" })).report));
    writeFileSync(join(dir.path, "pass"), '#!/bin/sh\ncp report "$TEST_REPORT"\n', { mode: 0o755 });
    const args = [
      "-c",
      `set -uo pipefail; reports=$PWD; source "$0"; trap stop_jobs EXIT\n${script}`,
      join(packageRoot, ".ci", "steps.sh"),
    ];
    const { status, stdout } = spawnSync("bash", args, { cwd: dir.path, encoding: "utf8", timeout: 30_000 });
    return { status, stdout, last: stdout.trimEnd().split("\n").at(-1) };
  }

  test("run at the same time, and only a successful installation hides its output", async () => {
    const result = await run(`mkfifo pipe; installation writer sh -c 'echo hidden; echo shown >pipe' &
      step reader cat pipe; tests unit ./pass; finish`);
    expect(result).toMatchObject({ status: 0, last: "1 passed, 0 failed, 0 skipped", stdout: expect.stringContaining("shown\n") });
    expect(result.stdout).not.toContain("hidden");
  });

  test.each([
    ["fails in the background", "niceness=5 installation bad sh -c 'echo why; exit 3' &", /why\n[\s\S]*bad exited with status 3/],
    ["has no program", "step bad ./missing", /bad exited with status 127/],
    ["passes its deadline", "minutes=0.001 step bad sleep 600", /bad exited with status 124/],
    ["loses its shell", "mkfifo pipe; step bad sh -c 'echo >pipe; exec sleep 600' & read <pipe; kill -9 $!", /bad did not end/],
  ])("one that %s fails the run, and the others still run", async (_, script, message) => {
    const result = await run(`${script}\ntests unit ./pass; finish`);
    expect(result).toEqual({ status: 1, last: "1 passed, 1 failed, 0 skipped", stdout: expect.stringMatching(message) });
  });

  // The last `cat` ends once no process has the pipe open.
  test.each([
    ["it ends", "step leaky sh -c 'exec 4>pipe; sleep 600 &'", ""],
    ["the run is stopped", "step long sh -c 'sleep 600 >pipe & wait'", "stop_jobs"],
  ])("no process of one is left when %s", async (_, step, stop) => {
    expect(await run(`mkfifo pipe; ${step} &\nexec 5<pipe; ${stop}\ncat <&5`)).toMatchObject({ status: 0 });
  });
});
