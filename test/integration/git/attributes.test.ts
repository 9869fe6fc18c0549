import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import fc from "fast-check";
import { afterAll, expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import type { ReadObjectOptions } from "../../../src/git/index.ts";
import { Attributes } from "../../../src/operations/read/index.ts";
import { git, runGit } from "../../support/git/stock-git.ts";

const dir = mkdtempSync(join(tmpdir(), "attributes-"));
afterAll(() => rmSync(dir, { recursive: true, force: true }));
await git("init", "-q", "--object-format=sha1", dir);
mkdirSync(join(dir, "d/e"), { recursive: true });

const names = ["text", "diff", "binary", "m", "n", "x-y"];
const paths = ["a", "a.txt", "b c", "d/a", "d/a.txt", "d/e/a.txt", "d/e/b c", "other/a"];

/** What git says, as lists of path, attribute and value. */
async function withGit(): Promise<string[][]> {
  const input = Buffer.from(paths.map((path) => `${path}\0`).join(""));
  const { code, stdout, stderr } = await runGit(["-C", dir, "check-attr", "--stdin", "-z", ...names], { input });
  expect(code, stderr).toBe(0);
  const parts = stdout.split("\0");
  return Array.from({ length: (parts.length - 1) / 3 }, (_, i) => parts.slice(i * 3, i * 3 + 3)).filter(
    ([, , value]) => value !== "unspecified",
  );
}

const pattern = fc.constantFrom(
  "*",
  "a",
  "*.txt",
  "/a",
  "d/",
  "d/*",
  "d/**",
  "**/a.txt",
  "e/a.txt",
  "/d/e/*",
  '"b c"',
  '"b\\040c"',
  "[ab]*",
  "!a",
  "#a",
  "d/e",
);
const macro = fc.constantFrom("[attr]m", "[attr] n", "[attr]m", "[attr]binary");
const state = fc.constantFrom(
  "text",
  "-text",
  "!text",
  "text=auto",
  "diff",
  "-diff",
  "diff=a=b",
  "binary",
  "-binary",
  "m",
  "-m",
  "n",
  "!n",
  "x-y=",
  "-x-y",
  "b@d",
  "!m",
);
const line = fc
  .tuple(
    fc.oneof({ weight: 5, arbitrary: pattern }, { weight: 1, arbitrary: macro }),
    fc.array(state, { maxLength: 4 }),
    fc.constantFrom(" ", "\t", "  "),
  )
  .map(([start, states, space]) => [start, ...states].join(space));
const file = fc.array(line, { maxLength: 6 }).map((lines) => `${lines.join("\n")}\n`);

test("attributes are those that git finds, whatever the files say", async () => {
  await fc.assert(
    fc.asyncProperty(file, file, file, async (root, middle, deep) => {
      const files: Record<string, string> = { ".gitattributes": root, "d/.gitattributes": middle, "d/e/.gitattributes": deep };
      for (const [path, content] of Object.entries(files)) writeFileSync(join(dir, path), content);
      const readObject = async (oid: string, { path = "" }: ReadObjectOptions) => {
        const content = Buffer.from(files[path] ?? "");
        return path in files ? { oid, type: "blob" as const, sizeBytes: content.length, content } : undefined;
      };
      const attributes = new Attributes({ readObject }, "tree");
      const found: string[][] = [];
      for (const path of paths) {
        const states = await attributes.of(path, neverAborted);
        for (const name of names) if (states.has(name)) found.push([path, name, states.get(name) as string]);
      }
      expect(found).toEqual(await withGit());
    }),
    { numRuns: 300 },
  );
});
