import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import fc from "fast-check";
import { afterAll, expect, test } from "vitest";
import { compileRefPattern } from "../../../src/operations/read/refs/glob.ts";
import { git } from "../../support/git/stock-git.ts";

const dir = mkdtempSync(join(tmpdir(), "ref-patterns-"));
afterAll(() => rmSync(dir, { recursive: true, force: true }));

const oid = "4b825dc642cb6eb9a060e54bf8d69288fbee4904";

/** All paths of one to four of these segments below refs/ that can exist side by side. */
const names = ["a", "b", "ab", "a-b", "a.b", "A1", "1", "]", "x!y", "-a"]
  .flatMap((first) => ["", "/a", "/b/a", "/ab/1/]"].map((rest) => `refs/${first}${rest === "" ? "-leaf" : rest}`))
  .sort();

await git("init", "-q", "--bare", dir);
writeFileSync(join(dir, "packed-refs"), `# pack-refs with: sorted \n${names.map((name) => `${oid} ${name}\n`).join("")}`);

async function gitMatches(pattern: string): Promise<string[]> {
  const output = await git("-C", dir, "for-each-ref", "--format=%(refname)", "--", pattern);
  return output.split("\n").filter((line) => line !== "");
}

const piece = fc.constantFrom(
  "refs/",
  "a",
  "b",
  "ab",
  "-",
  "1",
  "/",
  "/",
  "*",
  "**",
  "**/",
  "/**",
  "?",
  "[ab]",
  "[!a]",
  "[^b]",
  "[a-z]",
  "[]a]",
  "[[:digit:]]",
  "[[:upper:]b]",
  "[[:no:]]",
  "\\a",
  "\\*",
  "[",
  "[a",
  "]",
  "!",
  "[a-]",
  "[\\]]",
  "leaf",
);
const pattern = fc.oneof(
  fc.array(piece, { minLength: 1, maxLength: 6 }).map((pieces) => pieces.join("")),
  fc.array(piece, { minLength: 0, maxLength: 6 }).map((pieces) => `refs/${pieces.join("")}`),
);

test("a pattern selects the refs that git for-each-ref selects", async () => {
  await fc.assert(
    fc.asyncProperty(pattern, async (text) => {
      const { prefix, matches } = compileRefPattern(text);
      const found = names.filter((name) => matches(name));
      expect(found).toEqual(await gitMatches(text));
      expect(found.every((name) => name.startsWith(prefix))).toBe(true);
    }),
    { numRuns: 300 },
  );
});
