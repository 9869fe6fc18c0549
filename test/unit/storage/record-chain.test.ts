import { expect, test } from "vitest";
import { CodedError, neverAborted, systemClock, systemRandom } from "../../../src/base/index.ts";
import { RecordChain } from "../../../src/storage/records/record-chain.ts";
import { type MemoryFault, MemoryObjectStore, type StoreOp } from "../../support/storage/memory-object-store.ts";

const never = neverAborted;

function chainOn(store: MemoryObjectStore, clock = systemClock): RecordChain {
  return new RecordChain("some/chain/", { store, clock, random: systemRandom });
}

test("the newest record is the state, and each follows the one before", async () => {
  const chain = chainOn(new MemoryObjectStore());
  expect(await chain.newest(never)).toBeUndefined();
  const first = await chain.append(undefined, "one", never);
  const second = await chain.append(first, "two", never);
  expect(second).toMatchObject({ n: 2, body: "two" });
  expect(await chain.newest(never)).toEqual(second);
});

test("of writers that build on one record, exactly one wins", async () => {
  const store = new MemoryObjectStore();
  const first = await chainOn(store).append(undefined, "one", never);
  const results = await Promise.all(Array.from({ length: 8 }, (_, i) => chainOn(store).append(first, `writer ${i}`, never)));
  const winners = results.filter((result) => result !== undefined);
  expect(winners).toHaveLength(1);
  expect(await chainOn(store).newest(never)).toEqual(winners[0]);
});

test.each(["lostReply", "dropped"] satisfies MemoryFault[])(
  "a writer whose answer was lost (%s) still learns that it won",
  async (fault) => {
    const faults: (MemoryFault | undefined)[] = [fault];
    const store = new MemoryObjectStore({ intercept: (op) => (op === "create" ? faults.shift() : undefined) });
    expect(await chainOn(store).append(undefined, "one", never)).toMatchObject({ n: 1 });
    expect(store.objects.size).toBe(1);
  },
);

test("after an attempt that may have landed, a writer outlasts a store that refuses connections", async () => {
  let creates = 0;
  const intercept = (op: StoreOp) => {
    if (op === "create" && ++creates === 2) throw new CodedError("store_unavailable", "refused");
    return op === "create" && creates === 1 ? "dropped" : undefined;
  };
  expect(await chainOn(new MemoryObjectStore({ intercept })).append(undefined, "one", never)).toMatchObject({ n: 1 });
  expect(creates).toBe(3);
});

test("a long record is emptied once it is outdated, and its writer still recognises it", async () => {
  const store = new MemoryObjectStore();
  const long = "x".repeat(10_000);
  const chain = chainOn(store);
  const first = await chain.append(undefined, long, never);
  // The writer of record 1 hears nothing until record 2 is there.
  const faults: (MemoryFault | undefined)[] = ["lostReply"];
  let overtaken = false;
  const slow = new MemoryObjectStore(
    {
      intercept: async (op: StoreOp) => {
        if (op === "create") return faults.shift();
        if (op === "get" && !overtaken) {
          overtaken = true;
          const second = await chain.newest(never);
          expect(await chain.append(second, long, never)).toMatchObject({ n: 3 });
        }
        return undefined;
      },
    },
    store.objects,
  );
  expect(await chainOn(slow).append(first, long, never)).toMatchObject({ n: 2 });
  const sizes = [...store.objects.values()].map(({ bytes }) => bytes.length);
  expect(sizes).toEqual([33, 33, 10_033]);
  expect((await chain.newest(never))?.body).toBe(long);
});

test("without an answer in time, the outcome is called unknown", async () => {
  const store = new MemoryObjectStore({ intercept: (op) => (op === "create" ? "dropped" : undefined) });
  const stop = new AbortController();
  const appended = chainOn(store).append(undefined, "one", stop.signal);
  stop.abort(new Error("the client left"));
  await expect(appended).rejects.toMatchObject({ code: "outcome_unknown" });
});
