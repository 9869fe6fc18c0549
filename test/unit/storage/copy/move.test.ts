import { beforeEach, describe, expect, test } from "vitest";
import { CodedError, neverAborted, systemRandom } from "../../../../src/base/index.ts";
import { silentLogger } from "../../../../src/observability/index.ts";
import { identifySource } from "../../../../src/storage/copy/claim-target.ts";
import { activate } from "../../../../src/storage/copy/move-source.ts";
import {
  admitCopy,
  claimStore,
  fencedStore,
  type Generation,
  readStoreIdentity,
  revocationOf,
  type SourceMemory,
  type UnservedCopy,
  WriteFence,
} from "../../../../src/storage/index.ts";
import { readRecordedId, writeMoveMark } from "../../../../src/storage/records/recorded-id.ts";
import { before as beforeRequest, CopyScene, contentOf, packKey } from "../../../support/storage/copy-scene.ts";
import type { MemoryObjectStore, MemoryObjectStoreOptions } from "../../../support/storage/memory-object-store.ts";
import { provenStorage } from "../../../support/storage/scratch-storage.ts";

const hourMs = 3_600_000;
const stranger: SourceMemory = { hasServed: false, servedAtMs: undefined };

let scene: CopyScene;
let app: Generation;
beforeEach(async () => {
  scene = await CopyScene.create();
  app = await scene.create("app.git");
});

/** A node's storage behind its fence. Its background check runs only when the test calls `check`. */
async function runNode(on: MemoryObjectStore, memory = stranger, intercept?: MemoryObjectStoreOptions["intercept"]) {
  const store = scene.newStore(intercept, on.objects);
  const deps = { store, clock: scene.clock, random: systemRandom, logger: silentLogger };
  const fence = new WriteFence(deps);
  const admit = (copy: UnservedCopy) => admitCopy(copy, memory, deps, neverAborted);
  await fence.begin(await claimStore({ ...deps, admit }, neverAborted), neverAborted);
  const fenced = fencedStore(store, fence);
  const storage = provenStorage(fenced);
  const write = (head = "next") => storage.setHead("app.git", `refs/heads/${head}`, neverAborted);
  return { store, fenced, fence, storage, write, check: () => fence.task.runOnce(neverAborted) };
}

const headIn = async (store: MemoryObjectStore) => (await provenStorage(store).newest("app.git", neverAborted))?.head;
const activateStore = (store: MemoryObjectStore) => activate(scene.depsOn(store), neverAborted);
const writesRecord = (op: string, key: string) => op === "create" && key.startsWith("repos/");

describe("--move", () => {
  test("an outage does not fail the background check, but a write once the last check is too old", async () => {
    let isDown = false;
    const node = await runNode(scene.source, stranger, () =>
      isDown ? Promise.reject(new CodedError("store_unavailable", "the store is down")) : undefined,
    );
    isDown = true;
    await node.check();
    scene.nowMs += 5000;
    await expect(node.fence.verify(neverAborted)).rejects.toMatchObject({ code: "store_unavailable" });
  });

  test("the stored form of the mark is frozen", async () => {
    const [id, clusterId] = ["a".repeat(32), "b".repeat(32)];
    const stored = `moved ${id} to ${clusterId} file:///caf%C3%A9 two\n`;
    await writeMoveMark(scene.source, id, { clusterId, description: "file:///café two" }, neverAborted);
    expect(String(Buffer.from((await scene.source.get("cluster-id", 1024, neverAborted)) ?? []))).toBe(stored);
    expect(await readRecordedId(scene.source, neverAborted)).toEqual({ id, movedTo: { clusterId, description: "file:///caf%C3%A9 two" } });
  });

  test("a write costs no request to the fence while the background check is on time", async () => {
    const node = await runNode(scene.source);
    node.store.requests.length = 0;
    scene.nowMs += 4999;
    await node.write();
    expect(node.store.requests.filter(({ key }) => key === "cluster-id")).toEqual([]);
  });

  test("the last write that a node acknowledges after the mark is in the target", async () => {
    const node = await runNode(scene.source);
    scene.onSleep = async (delayMs) => {
      expect(delayMs).toBeGreaterThan(5000);
      scene.nowMs += 4999;
      await node.write("late");
    };
    await scene.copy({ move: true, onSource: beforeRequest((op, key) => op === "put" && key === "cluster-id", node.check) });
    expect(await headIn(scene.target)).toBe("refs/heads/late");
    expect(contentOf(scene.target)).toEqual(contentOf(scene.source));
    await expect(node.write()).rejects.toMatchObject({ code: "store_refuses_writes", message: expect.stringContaining("was moved") });
    expect(contentOf(scene.target)).toEqual(contentOf(scene.source));
    expect(await node.storage.newest("app.git", neverAborted)).toBeDefined();
  });

  test.each([undefined, "lostReply"] as const)("a record that lands after the move is not acknowledged (%s)", async (fault) => {
    const moveFirst = beforeRequest(writesRecord, () => scene.copy({ move: true }));
    const node = await runNode(
      scene.source,
      stranger,
      async (op, key) => (await moveFirst(op, key)) ?? (writesRecord(op, key) ? fault : undefined),
    );
    await expect(node.write()).rejects.toMatchObject({ code: "outcome_unknown" });
    expect([await headIn(scene.source), await headIn(scene.target)]).toEqual(["refs/heads/next", "refs/heads/main"]);
  });

  test("an object that lands after the move is not acknowledged", async () => {
    const { key } = revocationOf("a".repeat(64), scene.nowMs);
    const moveFirst = beforeRequest(
      (op) => op === "put",
      () => scene.copy({ move: true }),
    );
    const { fenced } = await runNode(scene.source, stranger, moveFirst);
    await expect(fenced.put(key, new Uint8Array(), neverAborted)).rejects.toMatchObject({ code: "store_refuses_writes" });
  });

  test("nodes refuse the marked store, which stays a source, until the move is undone", async () => {
    const node = await runNode(scene.source);
    const identity = await scene.startNode(scene.source);
    await scene.copy({ move: true });
    await expect(scene.startNode(scene.source)).rejects.toThrow("gitaly store activate");
    await expect(readStoreIdentity(scene.depsOn(scene.source), neverAborted)).rejects.toThrow("was moved to memory");
    const pair = { ...scene.depsOn(scene.source), source: scene.source, target: scene.target };
    expect(await identifySource(pair, neverAborted)).toEqual(identity);
    await expect(scene.copy({ move: true, to: scene.newStore() })).rejects.toThrow("the source was moved to");
    await node.check();
    const mark = scene.source.objects.get("cluster-id")?.bytes ?? "";
    scene.source.objects.delete("cluster-id");
    await node.check();
    expect(node.fence.refusal).toContain("was moved");
    scene.put("cluster-id", mark);

    expect([await activateStore(scene.source), await activateStore(scene.source)]).toEqual(["move_undone", "unchanged"]);
    await node.check();
    await node.write();
    expect(await scene.startNode(scene.source)).toEqual(identity);
    await scene.copy();
    expect((await runNode(scene.target)).fence.isProvisional).toBe(true);
  });

  test("a move that was interrupted after the mark can be repeated, and no node starts on its target before", async () => {
    scene.onSleep = () => Promise.reject(new Error("killed"));
    await expect(scene.copy({ move: true })).rejects.toThrow("killed");
    await expect(scene.startNode()).rejects.toThrow("unfinished copy");
    scene.onSleep = () => scene.repack(app);
    await scene.copy({ move: true });
    expect(contentOf(scene.target)).toEqual(contentOf(scene.source));
    expect((await runNode(scene.target)).fence.allowsCollection).toBe(true);
  });

  test("fails if the mark is removed meanwhile", async () => {
    scene.onSleep = () => activateStore(scene.source);
    await expect(scene.copy({ move: true })).rejects.toThrow("was removed during the move");
  });

  test("marks neither a damaged store nor a backup", async () => {
    await scene.copy();
    await expect(scene.copy({ move: true, from: scene.target, to: scene.newStore() })).rejects.toThrow("without --move");
    scene.source.objects.delete(packKey(app));
    expect(await scene.copy({ move: true, to: scene.newStore() })).toMatchObject({ damaged: 1 });
    await scene.startNode(scene.source);
  });
});

describe("a node on a copy", () => {
  async function backUpForDays() {
    for (let day = 0; day < 3; day++) {
      scene.nowMs += 24 * hourMs;
      await scene.copy();
    }
  }

  test("is refused on a regular backup, unless it stopped on the source before the last pass", async () => {
    await backUpForDays();
    const unchanged = new Map(scene.target.objects);
    await expect(runNode(scene.target)).rejects.toThrow("looks like a backup");
    await expect(runNode(scene.target, { hasServed: true, servedAtMs: scene.nowMs + hourMs })).rejects.toThrow("looks like a backup");
    expect(scene.target.objects).toEqual(unchanged);
    expect((await runNode(scene.target, { hasServed: true, servedAtMs: scene.nowMs - 1000 })).fence.isProvisional).toBe(true);
  });

  test("serves a regular backup after each of the refusal's remedies", async () => {
    await backUpForDays();
    const restored = scene.newStore();
    await scene.copy({ from: scene.target, to: restored });
    expect((await runNode(restored)).fence.allowsCollection).toBe(true);
    const twin = scene.newStore(undefined, new Map(scene.target.objects));
    expect(await activateStore(twin)).toBe("copy_served");
    expect((await runNode(twin)).fence.allowsCollection).toBe(true);
    await scene.copy({ move: true });
    expect((await runNode(scene.target)).fence.allowsCollection).toBe(true);
  });

  test("is refused on a regular backup of a backup", async () => {
    await scene.copy();
    const offsite = scene.newStore();
    for (let day = 0; day < 3; day++) {
      scene.nowMs += 24 * hourMs;
      await scene.copy({ from: scene.target, to: offsite });
    }
    await expect(runNode(offsite)).rejects.toThrow("looks like a backup");
  });

  test("keeps passes away while it runs, and leaves the copy updatable", async () => {
    await scene.copy();
    const node = await runNode(scene.target);
    expect([node.fence.isProvisional, node.fence.allowsMaintenance]).toEqual([true, false]);
    await node.fenced.put("full-pass/00.1", new Uint8Array(), neverAborted);
    scene.onSleep = node.check;
    await expect(scene.copy()).rejects.toThrow("nodes serve the target");
    await node.fence[Symbol.asyncDispose]();
    scene.onSleep = () => expect.unreachable("no heartbeat is left");
    scene.repack(app);
    await scene.copy();
    expect(await headIn(scene.target)).toBe("refs/heads/main");
  });

  test("keeps passes away after another node on the copy has stopped", async () => {
    await scene.copy();
    const [stopped, running] = [await runNode(scene.target), await runNode(scene.target)];
    await stopped.fence[Symbol.asyncDispose]();
    scene.onSleep = running.check;
    await expect(scene.copy()).rejects.toThrow("nodes serve the target");
  });

  test("takes no writes once a pass has taken the copy back", async () => {
    await scene.copy();
    const paused = await runNode(scene.target);
    await scene.copy();
    expect(contentOf(scene.target)).toEqual(contentOf(scene.source));
    await (await runNode(scene.target)).write("other");
    await expect(paused.write()).rejects.toThrow("has updated this copy");
    expect(await headIn(scene.target)).toBe("refs/heads/other");
  });

  test("a pass that claims the copy just before the first write wins", async () => {
    await scene.copy();
    let isArmed = false;
    const claimFirst = beforeRequest(
      (op, key) => isArmed && op === "create" && key.startsWith("copy/"),
      () => scene.copy(),
    );
    const node = await runNode(scene.target, stranger, claimFirst);
    isArmed = true;
    await expect(node.write()).rejects.toThrow("has updated this copy");
    expect(contentOf(scene.target)).toEqual(contentOf(scene.source));
  });

  test("the first write ends the backup for all nodes, and garbage stays for a day", async () => {
    await scene.copy();
    const [first, second] = [await runNode(scene.target), await runNode(scene.target)];
    await first.write();
    await second.write("other");
    // Earlier releases know a served store only by its id.
    expect((await readRecordedId(scene.target, neverAborted))?.id).toMatch(/^[0-9a-f]{32}$/);
    await expect(scene.copy()).rejects.toThrow("have served it");
    const restarted = await runNode(scene.target);
    const allowed = () => [first, second, restarted].flatMap(({ fence }) => [fence.allowsMaintenance, fence.allowsCollection]);
    expect(allowed()).toEqual([true, false, true, false, true, false]);
    scene.nowMs += 24 * hourMs;
    expect(allowed()).not.toContain(false);
  });
});

test("a copy keeps a revocation that the source has lost, until nodes would delete it", async () => {
  const { key, keptUntilMs } = revocationOf("a".repeat(64), scene.nowMs + 24 * hourMs);
  scene.put(key, "");
  await scene.copy();
  scene.source.objects.delete(key);
  await scene.copy();
  expect(scene.target.objects.has(key)).toBe(true);
  scene.nowMs = keptUntilMs;
  await scene.copy();
  expect(scene.target.objects.has(key)).toBe(false);
});
