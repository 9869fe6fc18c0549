import { expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import type { Generation } from "../../../src/storage/index.ts";
import { until } from "../../support/base/until.ts";
import { MemoryObjectStore } from "../../support/storage/memory-object-store.ts";
import { provenStorage, push, refsOf } from "../../support/storage/scratch-storage.ts";

test.each([
  ["a cold node", 0],
  ["a node that is behind", 1],
])("%s fetches all missing ref tables at once", async (_, knownTables) => {
  const store = new MemoryObjectStore();
  await using writer = provenStorage(store, { inlineRefTableBytes: 1 });
  const generations = [await writer.create("a.git", { objectFormat: "sha1", head: "refs/heads/main" }, neverAborted)];
  // Each table is much smaller than the one before, so that none are merged.
  for (const count of [1000, 50, 1]) {
    const updates = Array.from({ length: count }, (_, i) => `b${count}-${i} 0 1`);
    generations.push((await push(writer, generations.at(-1) as Generation, updates)).generation);
  }
  let [requested, expected] = [0, 0];
  const intercept = async (_op: string, key: string) => {
    if (!key.endsWith(".refs")) return undefined;
    requested++;
    await until("all tables are requested", () => requested >= expected);
    return undefined;
  };
  await using reader = provenStorage(new MemoryObjectStore({ intercept }, store.objects));
  await refsOf(reader, generations[knownTables] as Generation);
  [requested, expected] = [0, 3 - knownTables];
  expect(await refsOf(reader, (await reader.newest("a.git", neverAborted)) as Generation)).toHaveLength(1051);
  expect(requested).toBe(expected);
});
