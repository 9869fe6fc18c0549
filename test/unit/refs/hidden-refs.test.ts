import { expect, test } from "vitest";
import { hiddenRefMatcher, noSymbolicRefs, type RefView, withoutHidden } from "../../../src/refs/index.ts";

test.each([
  ["refs/a", "refs/a", true],
  ["refs/a/", "refs/a/b", true],
  ["refs/a", "refs/ab", false],
  ["^refs/a", "refs/a/b", true],
  ["!refs/a", "refs/a/b", false],
])("%s hides %s: %s", (value, ref, hidden) => {
  expect(hiddenRefMatcher([value])?.(ref)).toBe(hidden);
});

test("the last value that fits a ref decides", () => {
  const isHidden = hiddenRefMatcher(["refs", "!refs/heads"]);
  expect([isHidden?.("refs/heads/main"), isHidden?.("refs/tags/v1")]).toEqual([false, true]);
});

test("a hidden ref is not listed, and equal values give the same refs object", () => {
  const entries = ["refs/heads/main", "refs/tmp/x"].map((name) => ({ name, oid: "a".repeat(40) }));
  const refs: RefView = {
    size: 2,
    get: (name) => entries.find((entry) => entry.name === name),
    withPrefix: (prefix) => entries.filter(({ name }) => name.startsWith(prefix)),
  };
  const snapshot = { objectFormat: "sha1", head: "refs/heads/main", symbolicRefs: noSymbolicRefs, refs } as const;
  const shown = withoutHidden(snapshot, ["refs/tmp"]);
  expect([shown.refs.size, [...shown.refs.withPrefix("")]]).toEqual([1, [entries[0]]]);
  expect(withoutHidden(snapshot, ["refs/tmp"]).refs).toBe(shown.refs);
  expect(withoutHidden(snapshot).refs).toBe(refs);
});
