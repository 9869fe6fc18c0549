import { expect, test } from "vitest";
import { neverAborted } from "../../../../../src/base/index.ts";
import type { ReadObjectOptions } from "../../../../../src/git/index.ts";
import { checkRevisions, resolveRevisions } from "../../../../../src/operations/read/index.ts";
import { failureOf } from "../../../../support/base/failure-of.ts";
import { refViewOf } from "../../../../support/git/git-fixture.ts";

const oidOf = (digit: string) => digit.repeat(40);
const [main, topic, tag, parent, tree, file] = ["a", "b", "c", "d", "e", "f"].map(oidOf) as [
  string,
  string,
  string,
  string,
  string,
  string,
];

const objects: Record<string, string> = { "main~": parent, "main:": tree, "main:dir/file": file, "main:a..b": file };
const version = {
  objectFormat: "sha1" as const,
  head: "refs/heads/main",
  symbolicRefs: new Map(),
  refs: refViewOf([
    { name: "refs/heads/main", oid: main },
    { name: "refs/heads/x/topic", oid: topic },
    { name: "refs/tags/v1", oid: tag },
  ]),
  describeObject: async (revision: string, { as, path = "" }: ReadObjectOptions) => {
    const oid = objects[as === "tree" ? `${revision}:${path}` : revision];
    return oid === undefined ? undefined : { oid, type: "commit" as const, sizeBytes: 1 };
  },
};
const resolve = async (...revisions: string[]) => {
  checkRevisions(revisions, { withPaths: true });
  return [...(await resolveRevisions(version, revisions, neverAborted))];
};

test.each([
  [["main"], [main]],
  [
    ["main~", "^v1"],
    [parent, `^${tag}`],
  ],
  [["HEAD", "@"], [main]],
  [["v1..main"], [`^${tag}`, main]],
  [["v1.."], [`^${tag}`, main]],
  [["v1...main"], [`${tag}...${main}`]],
  [
    ["main", "--not", "v1", "^x/topic", "--not", "v1"],
    [main, `^${tag}`, topic, tag],
  ],
  [
    ["--not", "v1..main"],
    [tag, `^${main}`],
  ],
  [
    ["--not", "v1...main"],
    [`^${tag}`, `^${main}`],
  ],
  [["--all"], [main, topic, tag]],
  [["--branches"], [main, topic]],
  [["--branches=*topic"], [topic]],
  [["--branches=x"], [topic]],
  [["--tags"], [tag]],
  [
    ["--glob=heads/m*", "--glob=refs/tags/"],
    [main, tag],
  ],
  [["--alternate-refs"], []],
  [["main:dir/file"], [`${tree}:dir/file`]],
  [["main:"], [tree]],
  [["main:a..b"], [file]],
])("git gets ids for %j", async (revisions, expected) => {
  expect(await resolve(...revisions)).toEqual(expected);
});

test("a revision that names nothing is an error, and so is an option", async () => {
  expect(await failureOf(resolve("none"))).toMatchObject({ code: "not_found" });
  expect(await failureOf(resolve("main:none"))).toMatchObject({ code: "not_found" });
  expect(await failureOf(resolve("--output=x"))).toMatchObject({ code: "invalid_argument", message: "revision can't start with '-'" });
  expect(await failureOf(resolve("main:a\0"))).toMatchObject({ code: "invalid_argument" });
});
