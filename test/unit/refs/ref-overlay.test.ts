import fc from "fast-check";
import { expect, test } from "vitest";
import { runSteps } from "../../../src/base/index.ts";
import { applyUpdates, emptyRefTable, mergeUpdates, RefOverlay, type RefView } from "../../../src/refs/index.ts";
import { SortedNames } from "../../../src/refs/sorted-names.ts";
import { simRandom } from "../../support/base/sim-random.ts";
import { sized, testSeed } from "../../support/project/soak.ts";

const [zero, oid] = ["0".repeat(40), "1".repeat(40)];
const conflict = (a: string, b: string) => a.startsWith(`${b}/`) || b.startsWith(`${a}/`);

test("a conflict is found exactly if one name is a directory of the other", () => {
  // "-" sorts before the slash, and "0" after it.
  const name = fc.array(fc.constantFrom("a", "a-", "a0"), { minLength: 1, maxLength: 3 }).map((parts) => `refs/heads/${parts.join("/")}`);
  fc.assert(
    fc.property(fc.array(name), fc.array(name, { size: "medium" }), (stored, toggled) => {
      const existing = new Set<string>();
      for (const ref of stored) if (![...existing].some((other) => conflict(ref, other))) existing.add(ref);
      const table = applyUpdates(
        emptyRefTable("sha1"),
        [...existing].map((ref) => ({ ref, oldOid: zero, newOid: oid })),
        "sha1",
      );
      const overlay = new RefOverlay(table, zero, new Map());
      for (const ref of toggled) {
        if (existing.delete(ref)) {
          overlay.set({ ref, oldOid: oid, newOid: zero });
          continue;
        }
        const conflicts = [...existing].filter((other) => conflict(ref, other));
        expect(conflicts.length > 0 ? conflicts : [undefined]).toContain(overlay.conflictWith(ref));
        if (conflicts.length > 0) continue;
        existing.add(ref);
        overlay.set({ ref, oldOid: zero, newOid: oid });
      }
    }),
    { seed: testSeed(), numRuns: sized({ ci: 100, soak: 2000 }) },
  );
});

test("creating refs in one directory costs one lookup for each, and one for each parent", () => {
  const looked: string[] = [];
  const table: RefView = { get: (name) => void looked.push(name), withPrefix: () => [] };
  const updates = Array.from({ length: 100 }, (_, at) => ({ ref: `refs/heads/a/b/${at}`, oldOid: zero, newOid: oid }));
  const overlay = new RefOverlay(table, zero, new Map());
  runSteps(mergeUpdates(overlay, "sha1", { updates, atomic: true, disconnected: new Set() }));
  expect(runSteps(overlay.changes())).toEqual(updates);
  expect(looked).toHaveLength(100 + ["heads", "a", "b"].length);
});

test("a parent whose deletion is undone conflicts again", () => {
  const table = applyUpdates(emptyRefTable("sha1"), [{ ref: "refs/heads/a", oldOid: zero, newOid: oid }], "sha1");
  const overlay = new RefOverlay(table, zero, new Map());
  const undo = overlay.set({ ref: "refs/heads/a", oldOid: oid, newOid: zero });
  expect(overlay.conflictWith("refs/heads/a/b")).toBeUndefined();
  undo();
  expect(overlay.conflictWith("refs/heads/a/c")).toBe("refs/heads/a");
});

test("sorted names know their neighbours while runs are split and emptied", () => {
  const random = simRandom(testSeed());
  const names = new SortedNames();
  const added = [...new Set(Array.from({ length: 5000 }, () => `${random.int(1e9)}`))];
  for (const name of added) names.add(name);
  for (const name of added) if (name > "2" && name < "7") names.delete(name);
  const left = added.filter((name) => name <= "2" || name >= "7").sort();
  expect(left.map((name) => names.around(name))).toEqual(left.map((name, at) => [left[at - 1], name]));
  expect(names.around("a")).toEqual([left.at(-1), undefined]);
});
