import { beforeEach, describe, expect, test } from "vitest";
import { neverAborted, sharedAbortController } from "../../../src/base/index.ts";
import { leaseChecks } from "../../../src/cluster/index.ts";
import { contentDigest, formatOf, type Generation } from "../../../src/storage/index.ts";
import { decodeGeneration } from "../../../src/storage/records/generation-codec.ts";
import { slotKey } from "../../../src/storage/records/keys.ts";
import { deferred } from "../../support/base/deferred.ts";
import { type LeaseNode, LeaseScene } from "../../support/storage/lease-scene.ts";
import { provenStorage, push } from "../../support/storage/scratch-storage.ts";

let scene: LeaseScene;
let holder: LeaseNode;
let writer: LeaseNode;
let first: Generation;

beforeEach(async () => {
  scene = new LeaseScene();
  holder = scene.start();
  writer = scene.start({ holdsLease: false });
  first = await scene.create(holder);
});

const marks = () => [...scene.objects.keys()].filter((key) => key.startsWith("leases/")).map((key) => key.split("/")[2]);
const slotRequests = ({ store }: LeaseNode) => store.requests.splice(0).filter(({ key }) => key.startsWith("repos/"));
const failLeaseReads: LeaseNode["intercept"] = (op, key) => (op === "get" && key.startsWith("leases/") ? "dropped" : undefined);

async function msOf(work: () => Promise<unknown>): Promise<number> {
  const startMs = scene.clock.monotonic();
  await work();
  return scene.clock.monotonic() - startMs;
}

async function readOften(node: LeaseNode, times = 12): Promise<void> {
  for (let i = 0; i < times; i++) await scene.read(node);
}

describe("a holder", () => {
  test("serves what it has written without a request, and renews three times a term", async () => {
    holder.store.requests.splice(0);
    for (let i = 0; i < 30; i++) {
      expect(await scene.read(holder)).toBe("1 from memory");
      await scene.clock.advance(100);
    }
    expect(holder.store.requests.map(({ key }) => key)).toEqual(Array(3).fill(`leases/${holder.leases.lease?.id}/revoked`));
  });

  test("stops renewing a minute after its last read, and resumes with the next", async () => {
    await scene.clock.advance(61_000);
    holder.store.requests.splice(0);
    await scene.clock.advance(3_600_000);
    expect(holder.store.requests).toEqual([]);
    expect([await scene.read(holder), await scene.read(holder)]).toEqual(["1 from the store", "1 from memory"]);
  });

  test("has a term that runs from when the renewal was sent, not from its response", async () => {
    let renewals = 0;
    holder.intercept = async (_op, key) => {
      if (!key.startsWith("leases/")) return undefined;
      return ++renewals === 1 ? await scene.clock.sleep(2000, neverAborted).then(() => undefined) : "dropped";
    };
    await scene.clock.advance(3999);
    expect(await scene.read(holder)).toBe("1 from memory");
    await scene.clock.advance(1);
    expect(await scene.read(holder)).toBe("1 from the store");
  });

  test("ends its term by the wall clock after its machine was suspended", async () => {
    holder.intercept = failLeaseReads;
    const wake = holder.clock.suspend(false);
    await scene.clock.advance(3000);
    wake();
    expect(await scene.read(holder)).toBe("1 from the store");
    expect(leaseChecks(holder.leases, formatOf.leases)[0]?.message).toMatch(/^the last renewal failed/);
  });

  test("confirms a generation in the background, and stops serving it a minute after the last confirmation", async () => {
    slotRequests(holder);
    for (let second = 0; second < 100; second++) {
      expect(await scene.read(holder)).toBe("1 from memory");
      await scene.clock.advance(1000);
    }
    expect(slotRequests(holder)).toHaveLength(3);
    holder.intercept = (_op, key) => (key.startsWith("repos/") ? "dropped" : undefined);
    await scene.clock.advance(50_000);
    expect(holder.storage.leased("a")).toBeDefined();
    await scene.clock.advance(4000);
    expect(holder.storage.leased("a")).toBeUndefined();
  });

  test("counts a leased read as a confirmation, for reads during an outage", async () => {
    await scene.clock.advance(20_000);
    await scene.read(holder);
    expect(holder.storage.lastKnown("a")?.ageMs).toBe(0);
  });

  test("does not serve from memory while its own write is in flight", async () => {
    const put = deferred();
    holder.intercept = (op) => (op === "create" ? put.promise.then(() => undefined) : undefined);
    const pushing = push(holder.storage, first, ["main 0 1"]);
    await scene.clock.advance(0);
    expect(await scene.read(holder)).toBe("1 from the store");
    put.resolve();
    await scene.run(pushing);
    expect(await scene.read(holder)).toBe("2 from memory");
  });

  test("gives a write the record that it has in flight as its base, without a probe, unless that is slow", async () => {
    const put = deferred();
    holder.intercept = (op) => (op === "create" ? put.promise.then(() => undefined) : undefined);
    const pushing = push(holder.storage, first, ["main 0 1"]);
    await scene.clock.advance(0);
    const queued = push(holder.storage, first, ["dev 0 1"]);
    expect(await scene.run(holder.storage.leasedToWrite("a", neverAborted))).toBeUndefined();
    const base = holder.storage.leasedToWrite("a", neverAborted);
    put.resolve();
    expect((await scene.run(base))?.generation.n).toBe(2);
    await scene.run(Promise.all([pushing, queued]));
  });

  test("does not get an evicted grant back from a record that names it", async () => {
    const small = scene.start({ maxGrants: 1 });
    const named = await scene.push(small, first);
    await scene.create(small, "b");
    expect(named.holders).toContainEqual(small.leases.lease);
    expect([await scene.read(small), await scene.read(small)]).toEqual(["2 from the store", "2 from the store"]);
  });

  test("gets no grant if its entry was evicted while its record was in flight", async () => {
    const small = scene.start({ maxGrants: 1 });
    const put = deferred();
    small.intercept = (op, key) => (op === "create" && key.includes("p.a/") ? put.promise.then(() => undefined) : undefined);
    const pushing = push(small.storage, first, ["main 0 1"]);
    await scene.clock.advance(0);
    await scene.create(small, "b");
    put.resolve();
    await scene.run(pushing);
    expect(await scene.read(small)).toBe("2 from the store");
  });
});

describe("a writer", () => {
  test("recalls the holder without a wait, and keeps it", async () => {
    expect(await msOf(() => scene.push(writer, first))).toBe(0);
    expect([await scene.read(holder), await scene.read(holder)]).toEqual(["2 from the store", "2 from memory"]);
    expect(marks()).toEqual([]);
  });

  test("recalls a generation that the holder has not seen yet", async () => {
    await scene.push(writer, await scene.push(writer, first));
    expect(await scene.read(holder)).toBe("3 from the store");
  });

  test.each([
    ["removal", ({ storage }: LeaseNode) => storage.remove("a", neverAborted)],
    ["change of HEAD", ({ storage }: LeaseNode) => storage.setHead("a", "refs/heads/dev", neverAborted)],
  ])("recalls before a %s too", async (_name, change) => {
    const { state, holders } = await scene.run(change(writer));
    expect(holder.storage.leased("a")).toBeUndefined();
    expect(holders).toHaveLength(state === "live" ? 1 : 0);
  });

  test("drops a holder that no longer owns the repository, and adds itself only as an owner", async () => {
    const other = scene.start();
    holder.isOwner = false;
    other.isOwner = false;
    expect((await scene.push(other, first)).holders).toEqual([]);
    expect([await scene.read(holder), await scene.read(holder)]).toEqual(["2 from the store", "2 from the store"]);
  });

  test.each([
    ["refused", 3750],
    ["lost", 4750],
  ] as const)("revokes a holder whose recall is %s, and waits %i ms once for all repositories and writers", async (recalls, waitMs) => {
    const [b, c] = [await scene.create(holder, "b"), await scene.create(holder, "c")];
    holder.recalls = recalls;
    holder.intercept = failLeaseReads;
    expect(await msOf(() => scene.push(writer, first))).toBe(waitMs);
    expect(await scene.read(holder, "b")).toBe("1 from the store");
    expect(marks()).toEqual(["revoked", "ended"]);
    expect(await msOf(() => scene.push(writer, b))).toBe(0);
    holder.recalls = "refused";
    expect(await msOf(() => scene.push(scene.start(), c))).toBe(0);
  });

  test("outlasts a holder whose clock is a tenth slower", async () => {
    holder.clock.setFaults({ rate: 0.9 });
    // Only the monotonic clock is to end the term.
    holder.clock.now = () => 0;
    await scene.clock.advance(1000);
    holder.recalls = "refused";
    holder.intercept = failLeaseReads;
    await scene.push(writer, first);
    expect(await scene.read(holder)).toBe("2 from the store");
  });

  test("writes nothing while it cannot revoke", async () => {
    holder.recalls = "refused";
    writer.intercept = (_op, key) => (key.startsWith("leases/") ? "dropped" : undefined);
    await expect(scene.push(writer, first)).rejects.toMatchObject({ code: "store_unavailable" });
    expect(await scene.read(holder)).toBe("1 from memory");
  });

  test("revokes nobody because its own caller gives up", async () => {
    holder.recalls = "lost";
    const caller = sharedAbortController();
    scene.clock.timer(100, () => caller.abort(new Error("gone")));
    await expect(scene.run(writer.storage.setHead("a", "refs/heads/dev", caller.signal))).rejects.toThrow("gone");
    await scene.clock.advance(10_000);
    expect(marks()).toEqual([]);
  });

  test("does not wait for a holder that has drained", async () => {
    await scene.run(holder.leases.release());
    holder.recalls = "refused";
    expect(await scene.read(holder)).toBe("1 from the store");
    expect(await msOf(() => scene.push(writer, first))).toBe(0);
  });

  test("outside a cluster revokes every holder", async () => {
    const storage = provenStorage(writer.store, {}, { clock: scene.clock });
    expect(await msOf(() => scene.run(push(storage, first, ["main 0 1"])))).toBe(3750);
    expect(await scene.read(holder)).toBe("2 from the store");
  });

  test.each(["restore", "remove"])(
    "recalls every member before a %s past a damaged record, and waits 75 s for unknown holders",
    async (kind) => {
      // Only the damaged record names this node.
      const latest = scene.start();
      await scene.push(latest, first);
      scene.objects.set(slotKey("p.a", 2), { bytes: Buffer.from("damaged"), lastModifiedMs: 0 });
      const { storage } = writer;
      const change = () =>
        kind === "remove"
          ? storage.remove("a", neverAborted)
          : storage.restore({ path: "a", earlier: first, copies: async () => [] }, neverAborted).then(({ generation }) => generation);
      const changing = change();
      await scene.clock.advance(0);
      expect([holder, latest].map((node) => node.storage.leased("a"))).toEqual([undefined, undefined]);
      expect(await msOf(() => scene.run(changing))).toBe(75_000);
    },
  );
});

test("a node that was revoked while alive takes a new id, after a pause that grows", async () => {
  const revokeAndRecover = async () => {
    const { lease } = holder.leases;
    holder.recalls = "refused";
    await scene.push(writer, first);
    holder.recalls = "confirmed";
    expect(holder.leases.lease?.id).not.toBe(lease?.id);
    return await msOf(async () => {
      while (!(await scene.read(holder)).endsWith("memory")) await scene.clock.advance(50);
    });
  };
  expect(await revokeAndRecover()).toSatisfy((ms) => ms > 2000 && ms < 10_000);
  await revokeAndRecover();
  expect(await revokeAndRecover()).toBeGreaterThan(15_000);
  expect(holder.leases.counters.counts.revocationsReceived).toBe(3);
});

describe("a lease record", () => {
  test("follows twelve misses at an owner, and changes only the holders", async () => {
    const reader = scene.start();
    await scene.clock.advance(5000);
    await readOften(reader);
    expect(await scene.read(reader)).toBe("1 from the store");
    expect(await scene.read(reader)).toBe("2 from memory");
    const record = reader.storage.lastKnown("a")?.generation as Generation;
    expect(record).toMatchObject({
      writtenAtMs: first.writtenAtMs,
      holders: [holder.leases.lease, reader.leases.lease],
      sameAs: first.digest,
    });
    expect(contentDigest(await scene.push(writer, record))).not.toBe(first.digest);
    const history = await scene.run(writer.storage.history("a", { limit: 2, skipsLeaseRecords: true }, neverAborted));
    expect(history.map(({ generation }) => generation.n)).toEqual([3, 1]);
  });

  test("is not written for rare reads, by a node that is no owner, or before every node reads its format", async () => {
    const [rare, stranger, early, pinned] = [
      scene.start(),
      scene.start(),
      scene.start({ sharedFormat: 6 }),
      scene.start({ maxRecordFormat: 6 }),
    ];
    stranger.isOwner = false;
    for (const node of [stranger, early, pinned]) await readOften(node, 30);
    for (let i = 0; i < 30; i++) {
      await scene.read(rare);
      await scene.clock.advance(6000);
    }
    expect(await scene.read(writer)).toBe("1 from the store");
    expect((await scene.create(early, "b")).format).toBeLessThan(formatOf.leases);
  });

  test("is rare even if another node drops this one from each", async () => {
    let records = 0;
    for (let second = 0; second < 3600; second += 2) {
      await readOften(holder, 2);
      const known = holder.storage.lastKnown("a")?.generation as Generation;
      if (known.sameAs !== undefined) records++;
      holder.isOwner = false;
      if (known.holders.length > 0) await scene.push(writer, known);
      holder.isOwner = true;
      await scene.clock.advance(2000);
    }
    expect(records).toSatisfy((count) => count >= 5 && count <= 12);
  });

  test("ends a recall whose writer died", async () => {
    holder.leases.confirmRecall({ leaseId: holder.leases.lease?.id ?? "", path: "a", n: 1 });
    await readOften(holder, 30);
    expect(await scene.read(holder)).toBe("1 from the store");
    await scene.clock.advance(5000);
    await readOften(holder);
    expect(await scene.read(holder)).toBe("2 from memory");
  });
});

test("an earlier release refuses a record with holders", () => {
  const { bytes = new Uint8Array() } = scene.objects.get(slotKey("p.a", 1)) ?? {};
  expect(() => decodeGeneration(bytes, { n: 1 }, formatOf.leases - 1)).toThrow("upgrade this node");
});

test("only the process that has the id confirms a recall", () => {
  const recall = { leaseId: holder.leases.lease?.id ?? "", path: "unknown", n: 1 };
  expect([holder, writer, scene.start()].map(({ leases }) => leases.confirmRecall(recall))).toEqual([true, false, false]);
});

describe("a write that ends without a slot", () => {
  test("has the store verify its base, which a recalled write since does not invalidate", async () => {
    const leased = holder.storage.leased("a");
    await scene.push(writer, first);
    slotRequests(holder);
    await expect(scene.run(leased?.verify(neverAborted) ?? Promise.reject())).resolves.toBeUndefined();
    expect(slotRequests(holder)).not.toEqual([]);
  });

  test("fails if both clocks stood still while the lease was revoked", async () => {
    holder.recalls = "refused";
    holder.intercept = failLeaseReads;
    const wake = holder.clock.suspend(true);
    await scene.push(writer, first);
    wake();
    const stale = holder.storage.leased("a");
    holder.intercept = () => undefined;
    expect(stale?.generation.n).toBe(1);
    await expect(scene.run(stale?.verify(neverAborted) ?? Promise.resolve())).rejects.toMatchObject({ code: "conflict" });
  });
});

test("metrics count hits, recalls and revocations", async () => {
  await scene.read(holder);
  const second = await scene.push(writer, first);
  await scene.read(holder);
  holder.recalls = "refused";
  await scene.push(writer, second);
  const lines = async ({ metrics }: LeaseNode) =>
    (await metrics.expose()).split("\n").filter((line) => line.startsWith("gitaly_storage_lease"));
  expect(await lines(holder)).toEqual([
    'gitaly_storage_lease_reads_total{result="hit"} 1',
    'gitaly_storage_lease_reads_total{result="miss"} 1',
    'gitaly_storage_lease_recalls_total{result="received"} 1',
    'gitaly_storage_lease_revocations_total{direction="received"} 1',
  ]);
  expect(await lines(writer)).toEqual([
    'gitaly_storage_lease_recalls_total{result="confirmed"} 1',
    'gitaly_storage_lease_recalls_total{result="unconfirmed"} 1',
    'gitaly_storage_lease_revocations_total{direction="sent"} 1',
  ]);
});
