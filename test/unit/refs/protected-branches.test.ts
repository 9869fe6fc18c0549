import { expect, test } from "vitest";
import { changedProtection, forbiddenUpdates, isProtected, type PushRestrictions } from "../../../src/refs/index.ts";
import { refUpdate } from "../../support/storage/scratch-storage.ts";

const full = (name: string) => `refs/heads/${name}`;

test.each([
  ["main", "main", true],
  ["main", "main2", false],
  ["main", "old/main", false],
  ["release/*", "release/1/2", true],
  ["release/*", "release", false],
  ["*-stable", "1.0-stable", true],
  ["*-stable", "1.0-stable-2", false],
  ["a*b*c", "acbc", true],
  ["a*b*c", "ac", false],
  ["ab*ba", "aba", false],
  ["a*bc*c", "abc", false],
  ["1.0", "1x0", false],
])("the pattern %s and the branch %s: %s", (pattern, branch, expected) => {
  expect(isProtected([full(pattern)], full(branch))).toBe(expected);
});

test("a change adds and removes patterns, and refuses what would silently protect nothing", () => {
  const change = (protect: string[], unprotect: string[] = []) => changedProtection([full("main")], { protect, unprotect });
  expect(change([full("v*"), full("dev"), full("dev")])).toEqual([full("dev"), full("main"), full("v*")]);
  expect(change([], [full("main")])).toEqual([]);
  expect(change([full("main")])).toBeUndefined();
  expect(() => change([], [full("mian")])).toThrow(expect.objectContaining({ code: "not_found" }));
  for (const pattern of ["main", "refs/tags/v*", full("main dev"), full("v[0-9]"), full("a".repeat(512))]) {
    expect(() => change([pattern])).toThrow(expect.objectContaining({ code: "invalid_argument" }));
  }
  const many = Array.from({ length: 100 }, (_, i) => full(`b${i}`));
  expect(change(many.slice(1))).toHaveLength(100);
  expect(() => change(many)).toThrow(expect.objectContaining({ code: "limit_exceeded" }));
});

/** An update to a greater digit is a fast-forward. `master` is an alias of `main`. */
async function forbidden(update: string, patterns: string[], restrictions?: PushRestrictions) {
  const rules = { protectedBranches: patterns.map(full), symbolicRefs: new Map([[full("master"), full("main")]]), restrictions };
  const found = await forbiddenUpdates([refUpdate(update)], rules, async ({ oldOid, newOid }) => oldOid < newOid);
  return [...found].map(([ref, { reason }]) => `${ref.slice(11)}: ${reason}`).join();
}

test.each([
  ["main 0 1", "main", ""],
  ["main 1 2", "main", ""],
  ["main 1 1", "main", ""],
  ["dev 2 1", "main", ""],
  ["main 2 1", "main", "main: protected branch: force-push is not allowed"],
  ["main 2 0", "main", "main: protected branch: deletion is not allowed"],
  ["master 2 1", "main", "main: protected branch: force-push is not allowed"],
  ["master 2 0", "main", ""],
  ["main 2 1", "master", "main: protected branch: force-push is not allowed"],
  ["main 2 0", "master", "main: protected branch: deletion is not allowed"],
  ["master 2 0", "master", "master: protected branch: deletion is not allowed"],
])("the update %s with %s protected", async (update, pattern, expected) => {
  expect(await forbidden(update, [pattern])).toBe(expected);
});

test("each of git's restrictions applies alone, with git's reason", async () => {
  const [deletes, rewinds] = [true, false].map((denyDeletes) => ({ denyDeletes, denyNonFastForwards: !denyDeletes }));
  expect([await forbidden("dev 2 0", [], deletes), await forbidden("dev 2 1", [], deletes)]).toEqual(["dev: deletion prohibited", ""]);
  expect([await forbidden("dev 2 0", [], rewinds), await forbidden("dev 2 1", [], rewinds)]).toEqual(["", "dev: non-fast-forward"]);
});
