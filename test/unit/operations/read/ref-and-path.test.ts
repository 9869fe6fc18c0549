import { expect, test } from "vitest";
import { splitRefAndPath } from "../../../../src/operations/read/index.ts";
import type { RefView } from "../../../../src/refs/index.ts";

const oid = "1".repeat(40);
const shadowing = ["HEAD", oid, "refs/heads/main"].map((name) => `refs/heads/${name}`);
const names = [
  "refs/heads/feature",
  "refs/heads/feature/x",
  "refs/heads/main",
  "refs/notes/n",
  "refs/tags/main",
  "refs/tags/v1",
  ...shadowing,
];
const entryOf = (name: string) => ({ name, oid });
const refs = {
  get: (name: string) => (names.includes(name) ? entryOf(name) : undefined),
  withPrefix: (prefix: string) => names.filter((name) => name.startsWith(prefix)).map(entryOf),
} as unknown as RefView;

test.each([
  ["main", "main", "refs/heads/main", ""],
  ["main/src//a.ts/", "main", "refs/heads/main", "src/a.ts"],
  ["feature/x/src", "feature/x", "refs/heads/feature/x", "src"],
  ["feature/y", "feature", "refs/heads/feature", "y"],
  ["v1/a", "v1", "refs/tags/v1", "a"],
  ["refs/notes/n/a", "refs/notes/n", "refs/notes/n", "a"],
  [`${oid}/a/b`, oid, oid, "a/b"],
  ["HEAD/a", "HEAD", "HEAD", "a"],
  ["refs/heads/main/a", "refs/heads/main", "refs/heads/main", "a"],
  ["feature/x~2/a", "feature/x~2", "refs/heads/feature/x~2", "a"],
  ["", "", "", ""],
])("%s means the longest ref that exists", (text, revision, fullName, path) => {
  expect(splitRefAndPath({ refs, objectFormat: "sha1" }, text)).toEqual({ revision, fullName, path });
});

test("a path with many slashes costs few looks at the refs", () => {
  let looks = 0;
  const get = (name: string) => {
    looks++;
    return refs.get(name);
  };
  const path = "a/".repeat(5000);
  expect(splitRefAndPath({ refs: Object.assign(Object.create(refs), { get }), objectFormat: "sha1" }, `feature/x/${path}`).path).toBe(
    path.slice(0, -1),
  );
  expect(looks).toBeLessThan(10);
});
