import { expect, test } from "vitest";
import { parseLfsUrl } from "../../../../src/http/server/repository-url.ts";

test.each([
  ["/a/b.git/info/lfs/objects/batch", { path: "a/b.git", root: "/a/b.git/info/lfs", resource: "objects/batch" }],
  ["/a%20b/info/lfs/locks?path=x%20y", { path: "a b", root: "/a%20b/info/lfs", resource: "locks" }],
  ["/-/hop/1/-/storage/fast/a/info/lfs/locks", { path: "a", storageName: "fast", root: "/-/hop/1/-/storage/fast/a/info/lfs" }],
  ["/x/info/lfs/y/info/lfs/locks", { path: "x/info/lfs/y", resource: "locks" }],
  ["http://proxy:80/a/info/lfs/locks", { path: "a", root: "/a/info/lfs" }],
])("%s names a repository and a resource", (target, expected) => {
  expect(parseLfsUrl(target)).toMatchObject(expected);
});

test("other URLs do not belong to git-lfs, and a path that leaves the storage is refused", () => {
  for (const target of ["/info/lfs/locks", "/a/info/lfs", "/a/info/refs", "/"]) expect(parseLfsUrl(target)).toBeUndefined();
  expect(() => parseLfsUrl("/../a/info/lfs/locks")).toThrow();
});
