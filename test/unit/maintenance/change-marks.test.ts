import { expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { ChangeTracker, changedRepositories, type Generation, lfsUploadsPrefix, trackedStore } from "../../../src/storage/index.ts";
import { artifactKey, artifactName } from "../../../src/storage/records/keys.ts";
import { deferred } from "../../support/base/deferred.ts";
import { settle } from "../../support/base/settle.ts";
import { SimClock } from "../../support/base/sim-clock.ts";
import { tempDir } from "../../support/base/temp-dir.ts";
import { dayMs, hourMs, SweepScene } from "../../support/maintenance/sweep-scene.ts";
import { localPack, provenStorage, push } from "../../support/storage/scratch-storage.ts";

const empty = new Uint8Array();
const poolsListed = (scene: SweepScene) => scene.requests.splice(0).filter(({ op, key }) => op === "list" && key.endsWith("/p/")).length;

/** A repository whose marks are gone. `node` has no shards, so it visits only marked pools. */
async function settledRepository() {
  const scene = new SweepScene();
  const node = scene.startNode({ isMine: (id) => id.length === 32 });
  const base = await node.create("a.git");
  await node.sweepDaily(1);
  expect(scene.keys("changed/")).toEqual([]);
  return { scene, node, base };
}

function strayKey(base: Generation): string {
  return artifactKey(base.poolId, artifactName({ ...base, sha256: "a".repeat(64), ext: "pack" }));
}

test("pushes send one mark per hour, and do not wait for it", async () => {
  const { scene, node, base } = await settledRepository();
  await using dir = await tempDir();
  const packs = [await localPack(dir.path, "p")];
  scene.intercept = (_, key) => (key.startsWith("changed/") ? new Promise(() => {}) : undefined);
  scene.requests.length = 0;
  const first = await push(node.storage, base, ["main 1 2"], { packs });
  const second = await push(node.storage, first.generation, ["main 2 3"], { packs });
  const marks = () => scene.requests.filter(({ key }) => key.startsWith("changed/"));
  expect(marks()).toEqual([scene.requests[0]]);
  scene.pass(hourMs);
  await push(node.storage, second.generation, ["main 3 4"]);
  expect(marks()).toHaveLength(2);
});

test("a mark that fails is sent again, once for all writes until then", async () => {
  const scene = new SweepScene();
  const clock = new SimClock();
  scene.intercept = () => "dropped";
  const tracker = new ChangeTracker({ ...scene.parts, clock, store: scene.openStore() });
  for (let hour = 0; hour < 3; hour++) {
    tracker.note({ poolId: "0".repeat(32) });
    await clock.advance(hourMs);
  }
  scene.intercept = undefined;
  await clock.advance(120_000);
  expect(scene.keys("changed/")).toHaveLength(1);
});

test("only so many failed marks are retried; the next write sends a further one again", async () => {
  const scene = new SweepScene();
  const clock = new SimClock();
  scene.intercept = () => "dropped";
  const tracker = new ChangeTracker({ ...scene.parts, clock, store: scene.openStore() });
  const poolIds = Array.from({ length: 10_001 }, (_, i) => `${i}`.padStart(32, "0"));
  for (const poolId of poolIds) tracker.note({ poolId });
  await clock.advance(0);
  expect(tracker.unconfirmedPools.size).toBe(10_000);
  scene.intercept = undefined;
  for (const poolId of poolIds) tracker.note({ poolId });
  await clock.advance(0);
  expect(scene.keys("changed/")).toEqual([expect.stringContaining(`${poolIds.at(-1)}.`)]);
});

test("an upload that outlasts its mark sends another, and its garbage is collected", async () => {
  const { scene, node, base } = await settledRepository();
  const arrival = deferred<undefined>();
  scene.intercept = (op, key) => (op === "put" && key === strayKey(base) ? arrival.promise : undefined);
  const upload = node.store.put(strayKey(base), empty, neverAborted);
  await node.sweepDaily(2);
  expect(scene.keys("changed/")).toEqual([]);
  arrival.resolve(undefined);
  await upload;
  await node.sweepDaily(5);
  expect([...scene.keys(strayKey(base)), ...scene.keys("changed/")]).toEqual([]);
});

test("a sweep keeps a young mark, which later writes rely on", async () => {
  const { scene, node, base } = await settledRepository();
  await push(node.storage, base, ["main 1 2"]);
  await node.sweep.sweep(neverAborted);
  await node.store.put(strayKey(base), empty, neverAborted);
  await node.sweepDaily(5);
  expect(scene.keys(strayKey(base))).toEqual([]);
});

test("a removed or expiring repository stays due, with one mark, until its pool is empty", async () => {
  for (const days of [0, 12]) {
    const { scene, node } = await settledRepository();
    if (days === 0) await node.storage.remove("a.git", neverAborted);
    else await node.storage.setExpiry("a.git", scene.clock.now() + days * dayMs, neverAborted);
    await node.sweepDaily(days + 4);
    expect(scene.keys("changed/")).toHaveLength(1);
    await node.sweepDaily(5);
    expect([...scene.keys("pools/"), ...scene.keys("changed/")]).toEqual([]);
  }
});

test("packs that compaction replaced keep the pool due through their retention", async () => {
  const { scene, node, base } = await settledRepository();
  await using dir = await tempDir();
  const { generation } = await push(node.storage, base, ["main 1 2"], { packs: [await localPack(dir.path, "old")] });
  await node.sweepDaily(1);
  const packs = [await localPack(dir.path, "new")];
  await node.storage.replacePacks({ base: generation, replaced: generation.packs, packs, prunes: false }, neverAborted);
  const files = () => scene.keys(`pools/${base.poolId}/p/`);
  await node.sweepDaily(6);
  expect(files()).toHaveLength(4);
  await node.sweepDaily(5);
  expect(files()).toHaveLength(2);
  expect(scene.keys("changed/")).toEqual([]);
});

test("a signed LFS upload that is abandoned is collected", async () => {
  const { scene, node, base } = await settledRepository();
  const signed = { url: "", headers: {} };
  const sign = async () => signed;
  const direct = { maxBytes: 1, signUpload: sign, signDownload: sign, checksContent: async () => false, copy: async () => false };
  const bucket = Object.assign(scene.openStore(), { direct });
  const key = `${lfsUploadsPrefix(base, "a".repeat(64))}1`;
  await trackedStore(bucket, node.changes).direct?.signUpload(key, { sizeBytes: 0 }, hourMs);
  await bucket.put(key, empty, neverAborted);
  await node.sweepDaily(8);
  expect([...scene.keys(key), ...scene.keys("changed/")]).toEqual([]);
});

test("the full pass finds garbage whose mark was lost, and keeps reporting unaccounted files", async () => {
  const scene = new SweepScene();
  const node = scene.startNode();
  const [a, b] = [await node.create("a.git"), await node.create("b.git")];
  await node.sweepDaily(2);
  for (const owner of [a, { ...b, repoId: "f".repeat(32) }]) await scene.openStore().put(strayKey(owner), empty, neverAborted);
  await node.sweepDaily(34);
  expect(scene.keys(strayKey(a))).toEqual([]);
  expect(await node.metrics.expose()).toContain("gitaly_storage_unaccounted_files 1\n");
});

test("daily restarts and changing owners visit each unchanged pool once per full pass", async () => {
  const scene = new SweepScene();
  const first = scene.startNode();
  for (let at = 0; at < 40; at++) await first.create(`r${at}.git`);
  await first.sweepDaily(2);
  scene.requests.length = 0;
  const perDay: number[] = [];
  for (let day = 0; day < 30; day++) {
    scene.pass(dayMs);
    for (const half of [0, 1]) {
      await scene.startNode({ isMine: (id) => (Number.parseInt(id, 16) + day) % 2 === half }).sweep.sweep(neverAborted);
    }
    perDay.push(poolsListed(scene));
  }
  expect(perDay.reduce((sum, count) => sum + count)).toBe(40);
  expect(Math.max(...perDay)).toBeLessThan(10);
  expect(scene.keys("full-pass/")).toHaveLength(256);
});

test("a full pass resumes after the last finished shard, and starts over in a restored backup", async () => {
  const scene = new SweepScene();
  const unmarked = provenStorage(scene.openStore(), {}, scene.parts);
  for (let at = 0; at < 20; at++) await unmarked.create(`r${at}.git`, { objectFormat: "sha1", head: "refs/heads/main" }, neverAborted);
  scene.intercept = (op, key) => (op === "list" && key === "pools/80" ? "dropped" : undefined);
  await expect(scene.startNode().sweep.sweep(neverAborted)).rejects.toMatchObject({ code: "store_unavailable" });
  const before = poolsListed(scene);
  scene.intercept = undefined;
  await scene.startNode().sweep.sweep(neverAborted);
  expect(before).toBeGreaterThan(0);
  expect(before + poolsListed(scene)).toBe(20);
  scene.pass(hourMs);
  for (const key of scene.keys("full-pass/")) await scene.openStore().put(key, empty, neverAborted);
  await scene.startNode().sweep.sweep(neverAborted);
  expect(poolsListed(scene)).toBe(20);
});

test("all pools are visited while a member leaves no marks, and once after it is gone", async () => {
  const scene = new SweepScene();
  const clock = new SimClock();
  let areComplete = true;
  const node = scene.startNode({ clock, areMarksComplete: () => areComplete });
  await node.create("a.git");
  await node.sweepDaily(2);
  const stop = new AbortController();
  const running = node.sweep.memberWatch.run(stop.signal);
  const visits = async () => {
    await clock.advance(20_000);
    scene.requests.length = 0;
    await node.sweep.sweep(neverAborted);
    return poolsListed(scene);
  };
  expect(await visits()).toBe(0);
  areComplete = false;
  expect([await visits(), await visits()]).toEqual([1, 1]);
  areComplete = true;
  expect([await visits(), await visits()]).toEqual([1, 0]);
  stop.abort();
  await running;
});

test("the changed repositories are those whose mark covers the period, unless marks of it may be gone", async () => {
  const { scene, node, base } = await settledRepository();
  await push(node.storage, base, ["main 1 2"]);
  await settle();
  scene.pass(5 * hourMs);
  expect(await changedRepositories(4 * hourMs, node, neverAborted)).toMatchObject([{ path: "a.git" }]);
  expect(await changedRepositories(3 * hourMs, node, neverAborted)).toEqual([]);
  expect(await changedRepositories(23 * hourMs, node, neverAborted)).toBeUndefined();
});
