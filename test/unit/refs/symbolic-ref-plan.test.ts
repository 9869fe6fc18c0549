import { expect, test } from "vitest";
import { applyUpdates, emptyRefTable, planSymbolicRef } from "../../../src/refs/index.ts";

/** "main 1" is a ref with a value, "master main" a symbolic one; all are branches unless they say otherwise. */
function planIn(refs: readonly string[], name: string, target?: string) {
  const full = (ref: string) => (ref.startsWith("refs/") ? ref : `refs/heads/${ref}`);
  const pairs = refs.map((text) => text.split(" ") as [string, string]);
  const updates = pairs.filter(([, to]) => /^\d$/.test(to)).map(([ref, to]) => ({ ref: full(ref), oldOid: "", newOid: to.repeat(40) }));
  const symbolicRefs = new Map(pairs.filter(([, to]) => !/^\d$/.test(to)).map(([ref, to]) => [full(ref), full(to)]));
  const before = { refs: applyUpdates(emptyRefTable("sha1"), updates, "sha1"), symbolicRefs, objectFormat: "sha1" } as const;
  const plan = planSymbolicRef({ ...before, head: "refs/heads/main", protectedBranches: [] }, full(name), target && full(target));
  const short = (ref: string) => ref.replace("refs/heads/", "");
  if (!plan) return undefined;
  const leads = [...plan.symbolicRefs].map(([ref, to]) => `${short(ref)} ${short(to)}`);
  return [short(plan.head), plan.replaced ? short(plan.replaced.name) : "-", ...leads];
}

test.each([
  ["a new name", ["main 1"], "master", "main", ["main", "-", "master main"]],
  ["a target that does not exist", ["main 1"], "master", "dev", ["main", "-", "master dev"]],
  ["a branch with the target's value", ["main 1", "master 1"], "master", "main", ["main", "master", "master main"]],
  ["the target of a symbolic ref", ["main 1", "b main"], "a", "b", ["main", "-", "a main", "b main"]],
  ["another target", ["main 1", "dev 2", "c main", "a main"], "c", "dev", ["main", "-", "a main", "c dev"]],
  ["the branch of HEAD and of another symbolic ref", ["main 1", "dev 1", "z main"], "main", "dev", ["dev", "main", "main dev", "z dev"]],
  ["what it leads to already", ["main 1", "a main"], "a", "main", undefined],
  ["a remote's HEAD", ["main 1"], "refs/remotes/o/HEAD", "main", ["main", "-", "refs/remotes/o/HEAD main"]],
  ["a removal", ["main 1", "a main", "b main"], "a", undefined, ["main", "-", "b main"]],
])("a symbolic ref: %s", (_, refs, name, target, wanted) => {
  expect(planIn(refs, name, target)).toEqual(wanted);
});

test.each([
  ["to itself", ["main 1"], "main", "main", "invalid_argument"],
  ["in a loop", ["main 1", "a main"], "main", "a", "invalid_argument"],
  ["from a branch to a tag", ["main 1"], "a", "refs/tags/v1", "invalid_argument"],
  ["without a legal name", ["main 1"], "a..b", "main", "invalid_argument"],
  ["to no legal name", ["main 1"], "a", "b..c", "invalid_argument"],
  ["in the place of other commits", ["main 1", "a 2"], "a", "main", "failed_precondition"],
  ["in the place of a branch, to a missing one", ["main 1"], "main", "dev", "failed_precondition"],
  ["below a branch", ["main 1"], "main/a", "main", "failed_precondition"],
  ["above a branch", ["main 1", "a/b 1"], "a", "main", "failed_precondition"],
  ["below a symbolic ref", ["main 1", "a dev"], "a/b", "main", "failed_precondition"],
  ["that is to be removed and does not exist", ["main 1"], "main", undefined, "not_found"],
])("no symbolic ref %s", (_, refs, name, target, code) => {
  expect(() => planIn(refs, name, target)).toThrowError(expect.objectContaining({ code }));
});
