import { expect, test } from "vitest";
import { checkSameTargets, noSymbolicRefs } from "../../../src/refs/index.ts";

const updates = [{ ref: "refs/heads/master", oldOid: "0", newOid: "1" }];
const aliasOf = (target: string) => new Map([["refs/heads/master", `refs/heads/${target}`]]);

test.each([
  ["appeared", noSymbolicRefs, aliasOf("main")],
  ["changed", aliasOf("main"), aliasOf("other")],
  ["was removed", aliasOf("main"), noSymbolicRefs],
])("an update conflicts if its symbolic ref %s after the hooks saw it", (_, seen, now) => {
  expect(() => checkSameTargets(updates, seen, now)).toThrow("a symbolic ref changed during the push");
  expect(() => checkSameTargets(updates, now, now)).not.toThrow();
});
