import { expect, test } from "vitest";
import { neverAborted, systemClock } from "../../../src/base/index.ts";
import { MemoryObjectStore } from "../../support/storage/memory-object-store.ts";
import { provenStorage, push, refsOf } from "../../support/storage/scratch-storage.ts";

const dayMs = 24 * 3_600_000;

test("nodes whose clocks differ by months see each other's pushes in the order in which they were made", async () => {
  const store = new MemoryObjectStore();
  const node = (writer: string, days: number) =>
    provenStorage(store, { writer }, { clock: { ...systemClock, now: () => systemClock.now() + days * dayMs } });
  const late = node("late", -90);
  const early = node("early", 90);
  let generation = await early.create("a", { objectFormat: "sha1", head: "refs/heads/main" }, neverAborted);
  for (const [i, writer] of [late, early, late, late, early].entries()) {
    const pushed = await push(writer, generation, [`main ${i} ${i + 1}`, `own-${i} 0 1`]);
    expect(pushed.results).toMatchObject([{ status: "ok" }, { status: "ok" }]);
    generation = pushed.generation;
  }
  for (const reader of [late, early]) {
    expect((await reader.newest("a", neverAborted))?.n).toBe(6);
    expect(await refsOf(reader, generation)).toEqual(["main 5", "own-0 1", "own-1 1", "own-2 1", "own-3 1", "own-4 1"]);
  }
});
