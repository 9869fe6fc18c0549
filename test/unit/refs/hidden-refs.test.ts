import fc from "fast-check";
import { expect, test } from "vitest";
import { hiddenRefMatcher, noSymbolicRefs, type RefView, visibleRefs, withoutHidden } from "../../../src/refs/index.ts";
import { refTableOf } from "../../support/refs/ref-tables.ts";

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
  const refs = refTableOf(entries);
  const snapshot = { objectFormat: "sha1", head: "refs/heads/main", symbolicRefs: noSymbolicRefs, refs } as const;
  const shown = withoutHidden(snapshot, ["refs/tmp"]);
  expect([...shown.refs.withPrefix("")]).toEqual([entries[0]]);
  expect(withoutHidden(snapshot, ["refs/tmp"]).refs).toBe(shown.refs);
  expect(withoutHidden(snapshot).refs).toBe(refs);
});

const tableOf = (names: readonly string[]) => refTableOf(names.map((name) => ({ name, oid: "a".repeat(40) })));
const namesIn = (refs: RefView, prefix = "") => Array.from(refs.withPrefix(prefix), ({ name }) => name);

test("a listing visits one ref of each hidden prefix", () => {
  const hidden = ["refs/keep-around", "refs/merge-requests"];
  const visible = ["refs/heads/main", "refs/merge-requests/500", "refs/tags/v1"];
  const refs = tableOf([...hidden.flatMap((prefix) => Array.from({ length: 500 }, (_, i) => `${prefix}/${i}`)), ...visible]);
  let visited = 0;
  const counting: RefView = {
    get: (name) => refs.get(name),
    *withPrefix(prefix, from) {
      for (const entry of refs.withPrefix(prefix, from)) {
        visited++;
        yield entry;
      }
    },
  };
  expect(namesIn(visibleRefs(counting, [...hidden, "!refs/merge-requests/500"]))).toEqual(visible);
  expect(visited).toBe(visible.length + 3);
});

test("seeking lists exactly the refs that the matcher leaves visible", () => {
  const name = fc.array(fc.constantFrom("a", "a-b", "a0", "b"), { maxLength: 3 }).map((parts) => ["refs", ...parts].join("/"));
  const value = fc.tuple(fc.constantFrom("", "!"), name).map((parts) => parts.join(""));
  const names = fc.uniqueArray(
    name.filter((ref) => ref !== "refs"),
    { size: "large", maxLength: 60 },
  );
  fc.assert(
    fc.property(names, fc.array(value, { minLength: 1, maxLength: 5 }), name, (all, values, prefix) => {
      const refs = tableOf(all);
      const isHidden = hiddenRefMatcher(values);
      expect(namesIn(visibleRefs(refs, values), prefix)).toEqual(namesIn(refs, prefix).filter((ref) => !isHidden?.(ref)));
    }),
    { numRuns: 500 },
  );
});
