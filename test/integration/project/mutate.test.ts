import { readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { packageRoot } from "../../../src/base/index.ts";
import { findUnseen } from "../../mutate/find-unseen.ts";
import { tempDir } from "../../support/base/temp-dir.ts";

test("changes that no test notices are named, an endless loop is noticed, and the source stays as it is", async () => {
  await using dir = await tempDir();
  const source = `export function total(parts: number[]): number {
  let sum = 0;
  while (parts.length > 0) {
    sum += parts.shift() ?? 0;
  }
  return sum;
}
export function never(): boolean {
  return true;
}
`;
  writeFileSync(join(dir.path, "total.ts"), source);
  writeFileSync(
    join(dir.path, "total.test.ts"),
    'import { expect, test } from "vitest";\nimport { total } from "./total.ts";\ntest("adds", () => expect(total([1, 2])).toBe(3));\n',
  );
  writeFileSync(join(dir.path, "broken.test.ts"), 'import { test } from "vitest";\ntest("fails", () => { throw new Error("always"); });\n');
  symlinkSync(join(packageRoot, "node_modules"), join(dir.path, "node_modules"));
  const failing: string[] = [];
  const verdicts = await findUnseen(
    { root: dir.path, sources: ["total.ts"], tests: ["total.test.ts", "broken.test.ts"], seed: 1, graceMs: 1000 },
    { baseline: (_changes, _tests, names) => void failing.push(...names), verdict: () => {} },
  );
  expect(failing).toEqual(["broken.test.ts > fails: always"]);
  expect(verdicts.map(({ line, kind, reached, seenBy }) => [line, kind, reached, seenBy !== undefined])).toEqual([
    [3, "condition negated", true, true],
    [3, "> became >=", true, true],
    [4, "statement dropped", true, true],
    [6, "result dropped", true, true],
    [9, "true became false", false, false],
  ]);
  expect(readFileSync(join(dir.path, "total.ts"), "utf8")).toBe(source);
});
