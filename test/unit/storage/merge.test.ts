import fc from "fast-check";
import { expect, test } from "vitest";
import { runSteps } from "../../../src/base/index.ts";
import { applyUpdates, emptyRefTable, type RefResult, type RefUpdate, type RefView, type SymbolicRefs } from "../../../src/refs/index.ts";
import { mergeGroup as mergeSteps } from "../../../src/storage/commit/group-commit.ts";

const mergeGroup = (...given: Parameters<typeof mergeSteps>) => runSteps(mergeSteps(...given));

const oid = (digit: string) => digit.repeat(40);
const table = (refs: Readonly<Record<string, string>>) =>
  applyUpdates(
    emptyRefTable("sha1"),
    Object.entries(refs).map(([ref, digit]) => ({ ref: `refs/heads/${ref}`, oldOid: oid("0"), newOid: oid(digit) })),
    "sha1",
  );
const branches = (pair: string) => pair.split(" ").map((name) => `refs/heads/${name}`) as [string, string];
const plain = (refs: RefView) => ({ refs, symbolicRefs: new Map(), objectFormat: "sha1" }) as const;
/** "a 0 1": refs/heads/a from 000… to 111…. */
const update = (text: string): RefUpdate => {
  const [ref, before = "", after = ""] = text.split(" ");
  return { ref: `refs/heads/${ref}`, oldOid: oid(before), newOid: oid(after) };
};
const push = (updates: readonly string[], options: { atomic?: boolean; disconnected?: readonly string[] } = {}) => ({
  updates: updates.map(update),
  atomic: options.atomic ?? false,
  disconnected: new Set(options.disconnected?.map((ref) => `refs/heads/${ref}`)),
});
const brief = (results: readonly RefResult[]) => results.map((result) => (result.status === "ok" ? "ok" : result.reason));
const merge = (refs: Readonly<Record<string, string>>, ...pushes: ReturnType<typeof push>[]) => {
  const merged = mergeGroup(plain(table(refs)), pushes);
  return {
    results: merged.pushes.map(({ results }) => brief(results)),
    changes: merged.changes.map(({ ref, newOid }) => `${ref.slice(11)} ${newOid[0]}`).sort(),
  };
};

test("create, change and delete from the expected old value are applied", () => {
  expect(merge({ a: "1", b: "2" }, push(["a 1 3", "b 2 0", "c 0 4"]))).toEqual({
    results: [["ok", "ok", "ok"]],
    changes: ["a 3", "b 0", "c 4"],
  });
});

test("a stale old value is refused with the advice to fetch, and does not stop the others", () => {
  const { results, changes } = merge({ a: "1" }, push(["a 2 3", "b 2 3", "c 0 1"]));
  expect(results).toEqual([
    [
      `failed to update ref: expected ${oid("2")} but is at ${oid("1")}; fetch first`,
      `failed to update ref: expected ${oid("2")} but it does not exist; fetch first`,
      "ok",
    ],
  ]);
  expect(changes).toEqual(["c 1"]);
  expect(merge({ a: "1" }, push(["a 0 3"])).results).toEqual([["failed to update ref: reference already exists; fetch first"]]);
});

test("the old value must be the current one, also where the ref already has its new value", () => {
  expect(merge({ a: "3" }, push(["a 1 3", "a2 0 3"]), push(["a 0 3"]))).toEqual({
    results: [
      [`failed to update ref: expected ${oid("1")} but is at ${oid("3")}; fetch first`, "ok"],
      ["failed to update ref: reference already exists; fetch first"],
    ],
    changes: ["a2 3"],
  });
});

test("deleting an absent ref with old value zero, and moving a ref to where it is, are done without a change", () => {
  expect(merge({ a: "3" }, push(["gone 0 0", "a 3 3"]))).toEqual({ results: [["ok", "ok"]], changes: [] });
  expect(merge({ a: "3" }, push(["gone 2 0", "a 0 0"]))).toEqual({
    results: [
      [
        `failed to update ref: expected ${oid("2")} but it does not exist; fetch first`,
        "failed to update ref: reference already exists; fetch first",
      ],
    ],
    changes: [],
  });
});

test("of two pushes in one group that create a ref with the same value, only the first is made", () => {
  expect(merge({}, push(["lock 0 1"]), push(["lock 0 1"]), push(["lock 0 1", "b 0 1"], { atomic: true }))).toMatchObject({
    results: [
      ["ok"],
      ["failed to update ref: reference already exists; fetch first"],
      ["failed to update ref: reference already exists; fetch first", "atomic push failure"],
    ],
    changes: ["lock 1"],
  });
});

test("a ref conflicts with one that it would be a directory of, and the other way round", () => {
  expect(merge({ a: "1" }, push(["a/b 0 2"])).results).toEqual([["directory/file conflict with refs/heads/a"]]);
  expect(merge({ "a/b/c": "1" }, push(["a 0 2", "a/b 0 2"])).results).toEqual([
    ["directory/file conflict with refs/heads/a/b/c", "directory/file conflict with refs/heads/a/b/c"],
  ]);
  expect(merge({ "a-b": "1", a0: "1" }, push(["a 0 2"])).results).toEqual([["ok"]]);
  expect(merge({}, push(["a 0 1", "a/b 0 1"])).results).toEqual([["ok", "directory/file conflict with refs/heads/a"]]);
  expect(merge({}, push(["a/b 0 1", "a 0 1"])).results).toEqual([["ok", "directory/file conflict with refs/heads/a/b"]]);
});

test("a delete makes room in the same push, wherever it stands; a refused delete does not", () => {
  expect(merge({ a: "1" }, push(["a/b 0 2", "a 1 0"])).results).toEqual([["ok", "ok"]]);
  expect(merge({ "a/b": "1" }, push(["a 0 2", "a/b 1 0"])).results).toEqual([["ok", "ok"]]);
  expect(merge({ a: "1" }, push(["a/b 0 2", "a 9 0"])).results[0]?.[0]).toBe("directory/file conflict with refs/heads/a");
});

test("a ref named twice in one push is refused each time", () => {
  expect(merge({}, push(["a 0 1", "b 0 1", "a 1 2"])).results).toEqual([
    ["multiple updates for this ref in one push", "ok", "multiple updates for this ref in one push"],
  ]);
});

test("an atomic push does all or nothing", () => {
  expect(merge({ a: "1" }, push(["a 1 2", "b 0 1"], { atomic: true }))).toEqual({
    results: [["ok", "ok"]],
    changes: ["a 2", "b 1"],
  });
  expect(merge({ a: "1" }, push(["b 0 1", "a 2 3", "c 0 1"], { atomic: true }), push(["b 0 2"]))).toMatchObject({
    results: [["atomic push failure", expect.stringContaining("fetch first"), "atomic push failure"], ["ok"]],
    changes: ["b 2"],
  });
});

test("a value that is not connected is refused, unless the ref has it already", () => {
  expect(merge({ b: "2" }, push(["a 0 1", "b 2 2"], { disconnected: ["a", "b"] })).results).toEqual([["missing necessary objects", "ok"]]);
});

test("names and ids that git refuses are refused", () => {
  const bad = (ref: string, oldOid = oid("0"), newOid = oid("1")) =>
    brief(
      mergeGroup(plain(table({})), [{ updates: [{ ref, oldOid, newOid }], atomic: false, disconnected: new Set() }]).pushes[0]?.results ??
        [],
    );
  for (const ref of [
    "HEAD",
    "refs/heads/a b",
    "refs/heads/a\nb",
    "refs/heads/a..b",
    "refs/heads/a.lock",
    "refs/heads//a",
    "refs/heads/.a",
  ]) {
    expect(bad(ref)).toEqual(["funny refname"]);
  }
  expect(bad("refs/heads/a", oid("0"), "xyz")).toEqual(["malformed object id"]);
  expect(bad("refs/heads/a", oid("0"), "1".repeat(64))).toEqual(["malformed object id"]);
});

test("pushes of a group are applied one after the other", () => {
  expect(merge({ a: "1" }, push(["a 1 2"]), push(["a 2 3"]), push(["a 1 4"]))).toMatchObject({
    results: [["ok"], ["ok"], [expect.stringContaining("fetch first")]],
    changes: ["a 3"],
  });
});

test("a push that deletes a symbolic ref keeps the others, and an atomic one that fails keeps all", () => {
  const symbolicRefs = new Map(["master main", "old main", "next/dev dev"].map((pair) => branches(pair)));
  const state = { refs: table({ main: "1", dev: "2" }), symbolicRefs, objectFormat: "sha1" } as const;
  const one = mergeGroup(state, [push(["old 1 0"]), push(["main 1 3", "master 1 3"])]);
  expect([...one.symbolicRefs]).toEqual([branches("master main"), branches("next/dev dev")]);
  expect(one).toMatchObject({ isEmpty: false, changes: [update("main 1 3")] });
  const none = mergeGroup(state, [push(["old 1 0", "master 1 3", "dev 1 4"], { atomic: true }), push(["old 1 1"])]);
  expect(none).toMatchObject({ isEmpty: true, symbolicRefs });
  expect(none.pushes.map(({ results }) => brief(results))).toEqual([
    ["atomic push failure", "atomic push failure", expect.stringContaining("fetch first")],
    ["ok"],
  ]);
  const clash = mergeGroup(state, [
    push(["next 0 1", "old/x 0 1", "main 1 3", "master 1 4"]),
    push(["old 1 5"], { disconnected: ["old"] }),
  ]);
  expect(clash.pushes.map(({ results }) => brief(results))).toEqual([
    [
      "directory/file conflict with refs/heads/next/dev",
      "directory/file conflict with refs/heads/old",
      "multiple updates for this ref in one push",
      "multiple updates for this ref in one push",
    ],
    ["missing necessary objects"],
  ]);
});

test("a merged group never holds a name twice, or a ref and a ref below it, whatever is pushed", () => {
  const ref = fc.constantFrom("a", "a/b", "a/b/c", "a/c", "b", "b/a", "c", "c/a");
  const value = fc.constantFrom("0", "1", "2");
  const one = fc.record({
    updates: fc.array(fc.tuple(ref, value, value), { minLength: 1, maxLength: 5 }).map((list) => list.map((parts) => parts.join(" "))),
    atomic: fc.boolean(),
  });
  fc.assert(
    fc.property(fc.array(one, { maxLength: 5 }), fc.array(one, { maxLength: 5 }), (first, second) => {
      let refs = table({});
      let symbolicRefs: SymbolicRefs = new Map([["refs/heads/c", "refs/heads/a"]]);
      for (const group of [first, second]) {
        const pushes = group.map(({ updates, atomic }) => push(updates, { atomic }));
        const merged = mergeGroup({ refs, symbolicRefs, objectFormat: "sha1" }, pushes);
        refs = applyUpdates(refs, merged.changes, "sha1") as typeof refs;
        symbolicRefs = merged.symbolicRefs;
      }
      const names = [...symbolicRefs.keys(), ...[...refs.withPrefix("")].map(({ name }) => name)];
      expect(new Set(names).size).toBe(names.length);
      for (const name of names) expect(names.some((other) => other.startsWith(`${name}/`))).toBe(false);
    }),
    { numRuns: 500 },
  );
});
