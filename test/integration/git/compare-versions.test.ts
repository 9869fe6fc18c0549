import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import fc from "fast-check";
import { afterAll, expect, test } from "vitest";
import { compareVersions } from "../../../src/operations/read/refs/sort-refs.ts";

const dir = mkdtempSync(join(tmpdir(), "versions-"));
afterAll(() => rmSync(dir, { recursive: true, force: true }));
const env = { PATH: process.env["PATH"], GIT_CONFIG_GLOBAL: "/dev/null", GIT_CONFIG_NOSYSTEM: "1", HOME: dir };
execFileSync("git", ["init", "-q", "--object-format=sha1", "--bare", dir], { env });

test("any names are in the order of git tag --sort=version:refname", () => {
  const piece = fc.constantFrom("0", "00", "1", "01", "2", "9", "10", "010", "a", "b", "v", "-", "-rc", ".", ".0", "+", "_");
  const name = fc.array(piece, { minLength: 1, maxLength: 7 }).map((pieces) => `refs/tags/t${pieces.join("").replace(/\.+/g, ".")}x`);
  fc.assert(
    fc.property(fc.uniqueArray(name, { minLength: 30, maxLength: 60 }), (names) => {
      const lines = names.toSorted().map((one) => `${"1".repeat(40)} ${one}\n`);
      writeFileSync(join(dir, "packed-refs"), `# pack-refs with: sorted \n${lines.join("")}`);
      const args = ["-C", dir, "for-each-ref", "--format=%(refname)", "--sort=version:refname"];
      const sorted = execFileSync("git", args, { env }).toString().trim().split("\n");
      expect(names.toSorted(compareVersions)).toEqual(sorted);
    }),
    { numRuns: 60 },
  );
});
