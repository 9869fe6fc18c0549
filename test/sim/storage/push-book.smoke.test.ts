import { expect, test } from "vitest";
import type { Generation } from "../../../src/storage/index.ts";
import { zero } from "./objects.ts";
import { type Push, unreportedMovers } from "./push-book.ts";

const [ref, newOid] = ["refs/heads/main", "1".repeat(zero.length)];
const entry = { generation: { change: { kind: "push", actor: "a, b" } } as Generation, refs: new Map([[ref, newOid]]) };
const pushes = ["a", "b"].map((actor) => ({ actor, updates: [{ ref, oldOid: zero, newOid }], answer: "open" }) as unknown as Push);

test.each([
  { reported: [], missing: ["a", "b"] },
  { reported: ["a"], missing: [] },
  { reported: ["b"], missing: [] },
])("of two pushes that could each have moved a ref, one must be reported: $reported", ({ reported, missing }) => {
  expect(unreportedMovers(new Map(), entry, pushes, new Set(reported)).map(({ actor }) => actor)).toEqual(missing);
});
