import { expect, test } from "vitest";
import { isFromGit, parseWebUrl } from "../../../../src/http/server/web-url.ts";

const locator = (path: string, more: object = {}) => ({ storageName: undefined, path, redirected: false, ...more });

test.each<[string, unknown]>([
  ["/", { locator: undefined, path: "", query: "" }],
  ["/?q=a", { locator: undefined, path: "", query: "q=a" }],
  ["/-/cluster", { locator: undefined, path: "cluster", query: "" }],
  ["/demo/app.git/-/", { locator: locator("demo/app.git"), path: "", query: "" }],
  ["/demo/app.git", { locator: locator("demo/app.git"), path: "", query: "" }],
  ["/demo/app.git/", { locator: locator("demo/app.git"), path: "", query: "" }],
  ["/demo/app.git/-/tree/a%2Fb/c?x=%2F", { locator: locator("demo/app.git"), path: "tree/a%2Fb/c", query: "x=%2F" }],
  ["/a/-/tree/main/-/x", { locator: locator("a"), path: "tree/main/-/x", query: "" }],
  ["/a%20b/-/blob/m/x", { locator: locator("a b"), path: "blob/m/x", query: "" }],
  ["/-/hop/1/a.git/-/commits/m", { locator: locator("a.git", { redirected: true }), path: "commits/m", query: "" }],
  ["/-/storage/s/a.git/-/tags", { locator: locator("a.git", { storageName: "s" }), path: "tags", query: "" }],
  ["/%2D/a/-/tags", { locator: locator("-/a"), path: "tags", query: "" }],
  ["/demo/app", undefined],
  ["/metrics", undefined],
])("the target %s names its repository and page", (target, expected) => {
  expect(parseWebUrl(target)).toEqual(expected);
});

test("an encoded slash is no part of a repository's path", () => {
  expect(() => parseWebUrl("/a%2Fb/-/tree/m")).toThrow("encoded slash");
});

test.each<[string, string, boolean]>([
  ["GET", "/a.git/info/refs?service=git-upload-pack", true],
  ["GET", "/a.git/-/tree/main/info/refs", false],
  ["POST", "/a.git/git-upload-pack", true],
  ["GET", "/a.git/-/blob/main/git-upload-pack", false],
  ["POST", "/a.git/info/lfs/objects/batch", true],
  ["GET", "/a.git/-/tree/main/info/lfs", false],
  ["GET", "/a.git/-/api/tree", false],
])("%s %s is a request of git: %s", (method, target, expected) => {
  expect(isFromGit(method, target)).toBe(expected);
});
