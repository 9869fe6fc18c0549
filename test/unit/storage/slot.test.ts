import { expect, test } from "vitest";
import { type Clock, neverAborted, systemClock, systemRandom } from "../../../src/base/index.ts";
import { encodeGeneration } from "../../../src/storage/records/generation-codec.ts";
import { GenerationReader } from "../../../src/storage/records/generation-reader.ts";
import { slotKey } from "../../../src/storage/records/keys.ts";
import { fillSlot } from "../../../src/storage/records/slot.ts";
import { successor } from "../../../src/storage/records/successor.ts";
import { type MemoryFault, MemoryObjectStore } from "../../support/storage/memory-object-store.ts";
import { provenStorage } from "../../support/storage/scratch-storage.ts";

/** What fills the second slot of a repository in `store`. */
async function nextSlot(store: MemoryObjectStore, clock: Clock = systemClock) {
  await using storage = provenStorage(store);
  const base = await storage.create("a", { objectFormat: "sha1", head: "refs/heads/main" }, neverAborted);
  const by = { txid: "e".repeat(32), writer: "node-a", writtenAtMs: 0, change: { kind: "push", actor: "" } };
  const reader = new GenerationReader({ knownGenerations: 10, knownGenerationsBytes: 100_000 }, { store, clock });
  const random = { ...systemRandom, float: () => 0.5 };
  store.requests.splice(0);
  const leases = { clearHolders: async () => {}, expectGrant: () => () => {} };
  return { record: { ...encodeGeneration(successor(base, by), 1), baseHolders: [] }, deps: { store, reader, leases, clock, random } };
}

test.each(["create", "get"])(
  "pauses double up to a second while each %s fails, and are longer if the store asks for it",
  async (failing) => {
    const caller = new AbortController();
    const pauses: number[] = [];
    const clock = {
      ...systemClock,
      sleep: async (ms: number, signal: AbortSignal) => {
        if (pauses.push(ms) === 7) caller.abort(new Error("time is up"));
        signal.throwIfAborted();
      },
    };
    let fault: MemoryFault | undefined;
    const store = new MemoryObjectStore({ intercept: (op) => (op === failing ? fault : undefined) });
    const { record, deps } = await nextSlot(store, clock);
    fault = "dropped";
    const create = store.createIfAbsent.bind(store);
    store.createIfAbsent = async (...request) => {
      const result = await create(...request);
      return result.outcome === "unknown" && pauses.length === 1 ? { ...result, pauseMs: 3000 } : result;
    };
    // After the first answer, the record is in the slot if only reads fail.
    if (failing === "get") store.objects.set(slotKey("p.a", 2), { bytes: record.bytes, lastModifiedMs: 0 });
    expect(await fillSlot(deps, record, caller.signal)).toEqual({ outcome: "unresolved", error: new Error("time is up") });
    expect(pauses).toEqual([50, failing === "create" ? 3100 : 100, 200, 400, 800, 1000, 1000]);
  },
);

test("a damaged record in the slot leaves the outcome open, and is not read again", async () => {
  const store = new MemoryObjectStore();
  const { record, deps } = await nextSlot(store);
  store.objects.set(slotKey("p.a", 2), { bytes: Buffer.from("not a record"), lastModifiedMs: 0 });
  expect(await fillSlot(deps, record, neverAborted)).toMatchObject({ outcome: "unresolved", error: { code: "corrupt" } });
  expect(store.requests.map(({ op }) => op)).toEqual(["create", "get"]);
});
