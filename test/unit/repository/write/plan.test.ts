import { expect, test } from "vitest";
import { Plan } from "../../../../src/repository/write/plan.ts";
import type { Origin } from "../../../../src/repository/write/write-request.ts";
import { refViewOf } from "../../../support/git/git-fixture.ts";

const zero = "0".repeat(40);
const one = "1".repeat(40);
const create = (ref: string) => ({ ref, oldOid: zero, newOid: one });
const remove = (ref: string, oldOid = one) => ({ ref, oldOid, newOid: zero });

function plan(commands: ReturnType<typeof create>[], { origin = "client" as Origin, atomic = false, head = "refs/heads/main" } = {}) {
  const refs = refViewOf([{ name: "refs/heads/main", oid: one }]);
  return Plan.of({ objectFormat: "sha1", head, symbolicRefs: new Map(), refs }, { origin, commands, atomic });
}

test.each([
  [false, undefined],
  [true, "atomic push failure"],
])("commands are refused if they are invalid without their objects; with atomic %s, the others get %s", async (atomic, others) => {
  const commands = [create("refs/heads/ok"), remove("refs/heads/main"), create("refs/x"), remove("refs/heads/absent", zero)];
  const planned = await plan(commands, { atomic });
  expect(planned.changes.map(({ isNoop }) => isNoop)).toEqual([false, false, false, true]);
  planned.spreadRefusals();
  const reasons = planned.changes.map(({ refusal }) => refusal?.reason);
  expect(reasons).toEqual([others, "deletion of the current branch prohibited", "funny refname", others]);
});

test("a missing ref can be deleted only by a client that knows that it is missing", async () => {
  const { pending } = await plan([remove("refs/heads/gone"), remove("refs/heads/never", zero)]);
  // The first one goes to the commit, which compares the old value. Otherwise two clients could both delete the same ref.
  expect(pending.map(({ ref }) => ref)).toEqual(["refs/heads/gone"]);
});

test.each([
  [false, "ok"],
  [true, "rejected"],
])("if the commit rejects a ref and atomic is %s, the deletion of a missing ref is %s", async (atomic, status) => {
  const planned = await plan([create("refs/heads/a"), remove("refs/heads/absent", zero)], { atomic });
  const { results } = planned.outcome([{ ref: "refs/heads/a", status: "rejected", problem: "exists", reason: "exists" }]);
  expect(results.map((result) => result.status)).toEqual(["rejected", status]);
});

test.each([
  ["client", false, true],
  ["bundle", false, false],
  ["api", true, true],
  ["operation", true, true],
  ["internal", true, true],
  ["import", true, false],
] as const)("the origin %s may delete HEAD's branch: %s, and may share a batch: %s", async (origin, deletesHead, mayBatch) => {
  expect((await plan([remove("refs/heads/main")], { origin })).pending.length === 1).toBe(deletesHead);
  expect((await plan([create("refs/heads/a")], { origin })).mayBatch).toBe(mayBatch);
});

test("a write shares no batch if it only deletes, is refused in part, is large, or could keep a first push from setting HEAD", async () => {
  const mayBatch = async (...args: Parameters<typeof plan>) => (await plan(...args)).mayBatch;
  const many = (length: number) => Array.from({ length }, (_, at) => create(`refs/heads/${at}`));
  const mixed = [create("refs/heads/a"), remove("refs/heads/b")];
  expect(await mayBatch([remove("refs/heads/b")])).toBe(false);
  expect(await mayBatch([create("refs/heads/a"), create("refs/x")])).toBe(false);
  expect([await mayBatch(many(100)), await mayBatch(many(101))]).toEqual([true, false]);
  expect([await mayBatch(mixed), await mayBatch(mixed, { origin: "operation" })]).toEqual([true, false]);
  const head = "refs/heads/unborn";
  expect([await mayBatch(many(1), { head }), await mayBatch(many(1), { head, origin: "operation" })]).toEqual([true, false]);
});
