import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { expect, test } from "vitest";
import { packageRoot } from "../../../src/base/index.ts";

// A node would start all the same, only slower.
test("a new process accepts the bytecode that the build wrote", () => {
  const script = join(packageRoot, "dist", "precompiled", "main.js");
  const program = `const [source, cachedData] = process.argv.slice(1).map((file) => fs.readFileSync(file));
    new vm.Script(String(source), { cachedData }).cachedDataRejected`;
  const args = ["--print", program, script, `${script}.${process.version}-${process.arch}.bin`];
  expect(execFileSync(process.execPath, args, { encoding: "utf8", env: {} })).toBe("false\n");
});
