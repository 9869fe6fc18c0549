import { spawnSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { packageRoot } from "../../src/base/index.ts";
import { tempDir } from "../support/base/temp-dir.ts";

interface Step {
  readonly kind?: string;
  readonly status?: number;
  readonly report?: object;
}

const file = (states: Record<string, string>, more: object = {}) => ({
  path: "test/a.test.ts",
  seconds: 1,
  errors: [],
  tests: Object.entries(states).map(([title, state]) => ({ title, state, errors: state === "failed" ? ["its message"] : [] })),
  ...more,
});
const ran = (...files: object[]): Step => ({ report: { files, errors: [] } });

async function count(...steps: Step[]) {
  await using dir = await tempDir();
  const lines = steps.map(({ kind = "tests", status = 0 }, i) => `step-${i}\t${kind}\t90\t${status}\n`);
  writeFileSync(join(dir.path, "steps.tsv"), lines.join(""));
  for (const [i, { report }] of steps.entries()) if (report) writeFileSync(join(dir.path, `step-${i}.json`), JSON.stringify(report));
  const allowed = join(dir.path, "allowed.json");
  writeFileSync(allowed, JSON.stringify([{ file: "test/a.test.ts", title: "listed", reason: "a reason" }]));
  const { status, stdout } = spawnSync(process.execPath, [join(packageRoot, ".ci", "count.mjs"), dir.path, allowed], { encoding: "utf8" });
  return { status, stdout, last: stdout.trimEnd().split("\n").at(-1) };
}

test("a good run passes with its listed skips, and shows the slowest files and the minutes per step", async () => {
  const result = await count(ran(file({ a: "passed", "is listed": "skipped" }), file({ a: "passed" }, { path: "slow.ts", seconds: 70 })));
  expect(result).toMatchObject({ status: 0, last: "2 passed, 0 failed, 1 skipped" });
  expect(result.stdout).toMatch(/70 {2}slow\.ts.*\n +1 {2}test\/a\.test\.ts[\s\S]*1\.5 {2}step-0/);
});

test("a repeated test counts once, and need not be listed if one of its runs passed", async () => {
  const steps = [ran(file({ a: "passed", b: "skipped", c: "passed" })), ran(file({ a: "passed", b: "passed", c: "skipped" }))];
  expect(await count(...steps)).toMatchObject({ status: 0, last: "3 passed, 0 failed, 0 skipped" });
});

test.each<[string, Step, string, string]>([
  ["a failure in a repeated test", { ...ran(file({ a: "failed" })), status: 1 }, "0 passed, 1 failed, 0 skipped", "its message"],
  ["an unlisted skip", ran(file({ b: "skipped" })), "1 passed, 1 failed, 0 skipped", "not listed"],
  ["a skip listed for another file", ran(file({ listed: "skipped" }, { path: "b.ts" })), "1 passed, 1 failed, 0 skipped", "not listed"],
  ["a test that never finished", ran(file({ b: "pending" })), "1 passed, 1 failed, 0 skipped", "did not finish"],
  ["a failed hook", ran(file({ b: "skipped" }, { errors: ["no server"] })), "1 passed, 1 failed, 1 skipped", "no server"],
  ["an unhandled error", { report: { files: [file({})], errors: ["EPIPE"] } }, "1 passed, 1 failed, 0 skipped", "EPIPE"],
  ["a missing report", {}, "1 passed, 1 failed, 0 skipped", "step-1 reported no tests"],
  ["a failed installation", { kind: "background", status: 100 }, "1 passed, 1 failed, 0 skipped", "step-1 exited with status 100"],
])("%s fails the run", async (_, step, last, message) => {
  expect(await count(ran(file({ a: "passed" })), step)).toEqual({ status: 1, last, stdout: expect.stringContaining(message) });
});
