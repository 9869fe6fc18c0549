import { expect, test } from "vitest";
import { brokenLinks } from "../support/project/doc-links.ts";

const guide = "# A guide\n\n## The `gitaly db` command, v2.0\n\n## Limits\n\n## Limits\n\n```sh\n# a comment\n```\n";

function brokenIn(path: string, text: string) {
  const files: Record<string, string> = { "docs/guide.md": guide, "docs/deploy/unit.service": "", [path]: text };
  return brokenLinks([path], Object.keys(files), (name) => files[name] as string);
}

test("links to files, folders and GitHub's heading slugs have a target", () => {
  const links = ["guide.md", "guide.md#the-gitaly-db-command-v20", "guide.md#limits-1", "deploy/", "#own", "https://example.com/x.md"];
  expect(brokenIn("docs/page.md", `# Own\n\n${links.map((link) => `[a](${link})`).join(" ")}`)).toEqual([]);
});

test.each(["gone.md", "guide.md#limits-2", "guide.md#a-comment", "page.md#gone"])("a page's link to %s is broken", (link) => {
  expect(brokenIn("docs/page.md", `| a |\n|---|\n| [a](${link}) |\n`)).toEqual([`docs/page.md -> docs/${link}`]);
});

test("a source names pages from the package root", () => {
  const source = '"see docs/guide.md#limits, https://host/docs/guide.md#gone and docs/gone.md."';
  expect(brokenIn("src/a.ts", source)).toEqual(["src/a.ts -> docs/guide.md#gone", "src/a.ts -> docs/gone.md"]);
});
