import { expect, test } from "vitest";
import { CodedError, neverAborted } from "../../../src/base/index.ts";
import { decodeGeneration } from "../../../src/storage/records/generation-codec.ts";
import { slotKey } from "../../../src/storage/records/keys.ts";
import { MemoryObjectStore } from "../../support/storage/memory-object-store.ts";
import { provenStorage, push, refsOf } from "../../support/storage/scratch-storage.ts";

const settings = { objectFormat: "sha1", head: "refs/heads/main" } as const;

function outcomeOf(bytes: Uint8Array): string {
  try {
    return `format ${decodeGeneration(bytes, { n: 2, path: "a" }).format}`;
  } catch (error) {
    return CodedError.is(error) ? error.code : String(error);
  }
}

test("every flipped bit and every truncation of a record is corrupt, never an older or a newer format", async () => {
  const store = new MemoryObjectStore();
  await using storage = provenStorage(store);
  await push(storage, await storage.create("a", settings, neverAborted), ["main 0 1"]);
  const record = store.objects.get(slotKey("p.a", 2))?.bytes as Uint8Array;
  expect(outcomeOf(record)).toBe("format 5");
  const outcomes = new Set<string>();
  for (let at = 0; at < record.length; at++) {
    outcomes.add(outcomeOf(record.subarray(0, at)));
    for (let bit = 0; bit < 8; bit++) outcomes.add(outcomeOf(Uint8Array.from(record, (byte, i) => (i === at ? byte ^ (1 << bit) : byte))));
  }
  expect([...outcomes]).toEqual(["corrupt"]);
});

test("a checksum is written once every node reads it, and from then on", async () => {
  let shared = 4;
  await using storage = provenStorage(new MemoryObjectStore(), {}, { sharedRecordFormat: () => shared });
  let generation = await storage.create("a", settings, neverAborted);
  const formats = [generation.format];
  for (const [i, format] of [5, 4].entries()) {
    shared = format;
    ({ generation } = await push(storage, generation, [`branch-${i} 0 1`]));
    formats.push(generation.format);
  }
  expect(formats).toEqual([2, 5, 5]);
});

test("an idle repository gets one record with a checksum, unless a member or the pin forbids it, or it is removed", async () => {
  const store = new MemoryObjectStore();
  await using pinned = provenStorage(store, { maxRecordFormat: 4 });
  await using mixed = provenStorage(store, {}, { sharedRecordFormat: () => 4 });
  await using upgraded = provenStorage(store);
  const { generation: source } = await push(pinned, await pinned.create("a", settings, neverAborted), ["main 0 1"]);
  for (const path of ["fork", "removed"]) await pinned.fork({ path, source }, neverAborted);
  await pinned.remove("removed", neverAborted);
  const added: number[] = [];
  for (const storage of [pinned, mixed, upgraded, upgraded]) added.push(await storage.addChecksums(source.poolId, neverAborted));
  expect(added).toEqual([0, 0, 2, 0]);
  const newest = await pinned.newest("a", neverAborted);
  expect(newest).toMatchObject({ n: 3, format: 5, change: { kind: "add checksum" } });
  expect(await refsOf(pinned, newest ?? source)).toEqual(["main 1"]);
});
