import { realpathSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { runProgram } from "../../support/base/run-program.ts";
import { tempDir } from "../../support/base/temp-dir.ts";

const env = { PATH: process.env["PATH"] };

describe.each([
  ["through a shell", undefined],
  ["directly", new AbortController().signal],
])("a program that runs %s", (_, signal) => {
  test("gets exactly its arguments, environment, directory and input", async () => {
    const odd = "'\"\\ $HOME `x` *\n\u0001\u0081é";
    await using dir = await tempDir();
    const output = async (file: string, args: string[], more = {}) => (await runProgram(file, args, { env, signal, ...more })).stdout;
    expect(String(await output("printf", ["[%s]", odd, ""]))).toBe(`[${odd}][]`);
    expect(String(await output("/usr/bin/env", [], { env: { ODD: odd, ABSENT: undefined } }))).toBe(`ODD=${odd}\n`);
    expect(String(await output("pwd", ["-P"], { cwd: dir.path }))).toBe(`${realpathSync(dir.path)}\n`);
    const input = Buffer.alloc(1_000_000, Uint8Array.of(0, 10, 255));
    expect((await output("cat", [], { input })).equals(input)).toBe(true);
    expect(await output("cat", [])).toHaveLength(0);
  });

  test("has its status, and the output of children that outlive it", async () => {
    const script = 'echo "$0"; (while kill -0 $$ 2>/dev/null; do :; done; echo "late $0" >&2) & exit "$0"';
    const results = await Promise.all(["0", "3"].map((status) => runProgram("sh", ["-c", script, status], { env, signal })));
    expect(results.map(({ code, stdout, stderr }) => [code, String(stdout), String(stderr)])).toEqual([
      [0, "0\n", "late 0\n"],
      [3, "3\n", "late 3\n"],
    ]);
  });
});
