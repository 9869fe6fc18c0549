import fc from "fast-check";
import { expect, test } from "vitest";
import { runSteps } from "../../../../../src/base/index.ts";
import { applyUpdates, emptyRefTable, mergeUpdates, RefOverlay, type SymbolicRefs, zeroOid } from "../../../../../src/refs/index.ts";
import { planBatch } from "../../../../../src/repository/clustered/write/plan-batch.ts";

const oid = (digit: string) => digit.repeat(40);
const zero = zeroOid("sha1");
/** "a 0 1": refs/heads/a from 000… to 111…. */
const command = (text: string) => {
  const [ref, before = "", after = ""] = text.split(" ");
  return { ref: `refs/heads/${ref}`, oldOid: oid(before), newOid: oid(after) };
};
const table = (...refs: readonly string[]) => applyUpdates(emptyRefTable("sha1"), refs.map(command), "sha1");
const pack = { objectCount: 0, entries: new Uint8Array() };
const member = (commands: readonly string[], atomic = false) => ({ commands, request: { commands: commands.map(command), atomic, pack } });

/** "c b": refs/heads/c leads to refs/heads/b. */
const symbolic = (...refs: readonly string[]): SymbolicRefs =>
  new Map(refs.map((text) => text.split(" ").map((name) => `refs/heads/${name}`) as [string, string]));

function arrange(refs: ReturnType<typeof table>, members: readonly ReturnType<typeof member>[], symbolicRefs = symbolic()) {
  const { together, later, refused, alone } = planBatch({ refs, symbolicRefs, objectFormat: "sha1" }, members);
  const names = (some: Iterable<ReturnType<typeof member>>) => [...some].map(({ commands }) => commands.join());
  return { together: names(together), later: names(later), refused: names(refused.keys()), alone: names(alone) };
}

test("pushes are served together if each can succeed beside the others", () => {
  const pushes = [["a 1 2"], ["b 0 1", "c 0 1"], ["a 1 3"], ["a/x 0 1"], ["b/x 0 1"], ["d 5 1"], ["e 0 1", "a 9 1"], ["e 0 2"]];
  expect(
    arrange(
      table("a 0 1"),
      pushes.map((commands) => member(commands)),
    ),
  ).toEqual({
    together: ["a 1 2", "b 0 1,c 0 1", "e 0 2"],
    later: ["a 1 3", "b/x 0 1"],
    refused: ["a/x 0 1", "d 5 1"],
    alone: ["e 0 1,a 9 1"],
  });
  expect(arrange(table("a 0 1"), [member(["e 0 1", "a 9 1"], true)]).refused).toEqual(["e 0 1,a 9 1"]);
});

test("two pushes to one branch wait for each other, also if one of them uses a symbolic ref", () => {
  const members = [member(["main 1 2"]), member(["master 2 3"]), member(["other 0 1"])];
  expect(arrange(table("main 0 1"), members, symbolic("master main"))).toMatchObject({
    together: ["main 1 2", "other 0 1"],
    refused: ["master 2 3"],
  });
  const chained = [member(["master 1 1", "other 0 1"]), member(["main 1 2"])];
  expect(arrange(table("main 0 1"), chained, symbolic("master main"))).toMatchObject({ later: ["main 1 2"] });
});

const commandOf = fc
  .tuple(fc.constantFrom("a", "a/b", "a/c", "b", "c", "d"), fc.constantFrom("0", "1", "2"), fc.constantFrom("0", "1", "2"))
  .map((words) => words.join(" "));
const pushOf = fc
  .tuple(fc.array(commandOf, { minLength: 1, maxLength: 3 }), fc.boolean())
  .map(([commands, atomic]) => member(commands, atomic));

test("every push gets a place, and the chosen ones succeed as one atomic push", () => {
  const refsOf = fc.constantFrom(table(), table("a 0 1"), table("a/b 0 1", "b 0 2"), table("b 0 1", "c 0 2"));
  const symbolicRefsOf = fc.constantFrom(symbolic(), symbolic("d b"), symbolic("d a", "e a"));
  fc.assert(
    fc.property(refsOf, symbolicRefsOf, fc.array(pushOf, { minLength: 1, maxLength: 8 }), (refs, symbolicRefs, members) => {
      const { together, later, refused, alone } = planBatch({ refs, symbolicRefs, objectFormat: "sha1" }, members);
      expect(new Set([...together, ...later, ...refused.keys(), ...alone])).toEqual(new Set(members));
      expect(together.length + later.length + refused.size + alone.length).toBe(members.length);
      // Otherwise a group could wait for ever.
      if (later.length > 0) expect(together.length).toBeGreaterThan(0);
      const updates = together.flatMap(({ request }) => request.commands);
      const { results } = runSteps(
        mergeUpdates(new RefOverlay(refs, zero, symbolicRefs), "sha1", {
          updates,
          atomic: true,
          disconnected: new Set(),
        }),
      );
      expect(results.filter(({ status }) => status !== "ok")).toEqual([]);
    }),
  );
});
