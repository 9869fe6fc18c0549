import { beforeEach, expect, test } from "vitest";
import { neverAborted } from "../../../../src/base/index.ts";
import { artifactsOf, attachmentKey, type Generation, LfsObjects, lfsLocksPrefix, RecordChain } from "../../../../src/storage/index.ts";
import { forksPrefix } from "../../../../src/storage/lfs/lfs-keys.ts";
import { encodeGeneration } from "../../../../src/storage/records/generation-codec.ts";
import { artifactKey, encodeRepositoryPath, markerName, slotKey } from "../../../../src/storage/records/keys.ts";
import { deferred } from "../../../support/base/deferred.ts";
import { before, CopyScene, contentOf, packKey } from "../../../support/storage/copy-scene.ts";
import { overtake, provenStorage } from "../../../support/storage/scratch-storage.ts";

let scene: CopyScene;
let app: Generation;
beforeEach(async () => {
  scene = await CopyScene.create();
  app = await scene.create("app.git");
});

const slot = (n: number, path = "app.git") => slotKey(encodeRepositoryPath(path), n);
const newestIn = async (path = "app.git") => (await provenStorage(scene.target).newest(path, neverAborted)) as Generation;
const expectEqualStores = () => expect(contentOf(scene.target)).toEqual(contentOf(scene.source));
const collect = (generation: Generation) => {
  for (const { name } of artifactsOf(generation)) scene.source.objects.delete(artifactKey(generation.poolId, name));
};
const listsPool = (op: string, key: string) => op === "list" && key === `pools/${app.poolId}/`;
const writesOf = (requests: readonly { op: string; key: string }[]) =>
  requests.filter(({ op }) => op === "put" || op === "create").map(({ key }) => key);

/** A fork that shares its source's pack. */
async function fork(path: string): Promise<Generation> {
  const repoId = "f".repeat(32);
  for (const folder of ["m", "f"]) {
    scene.put(`pools/${app.poolId}/${folder}/${markerName({ repoId, n: 1, encodedPath: encodeRepositoryPath(path) })}`, path);
  }
  await new LfsObjects(scene.depsOn(scene.source)).inherit(app, repoId, neverAborted);
  const { bytes, generation } = encodeGeneration({ ...app, path, repoId, n: 1, parentDigest: "", lastDrop: 0, ancestors: [app.repoId] }, 6);
  scene.put(slot(1, path), bytes);
  return generation;
}

test("copies keys of every kind and of unknown kinds, but no probes, leases or nested stores", async () => {
  const unknown = ["new/a", "newer/a/b/c", "repos/x", "repos/p.app%2egit/x", `pools/${app.poolId}/x/y`];
  for (const key of [...unknown, "url-secret", "notices/n/1"]) scene.put(key, key);
  for (const key of ["markers-checked", "revoked-tokens/1.a", "ended/p/e", "purged/p/r"]) scene.put(key, "");
  await scene.addLfsObject(app, "large");
  await fork("fork.git");
  const expected = contentOf(scene.source);
  for (const key of ["probe/a/b", "leases/a", "inner/cluster-id", "inner/repos/a"]) scene.put(key, "");
  expect(await scene.copy()).toMatchObject({ damaged: 0, folders: 3, foldersDone: 3 });
  expect(contentOf(scene.target)).toEqual(expected);
});

test("writes a record after its markers, artifacts and inherited LFS objects, and records oldest first", async () => {
  const lfsKey = await scene.addLfsObject(app, "large");
  const forked = await fork("a-fork.git");
  for (let i = 0; i < 20; i++) app = scene.repack(app);
  // The fork must not rely on its source being copied first.
  const forkCopied = deferred<undefined>();
  const { targetRequests } = await scene.copy({
    onSource: (_, key) => (key === "repos/p.app%2egit/" ? forkCopied.promise : undefined),
    onTarget: (op, key) => void (op === "create" && key === slot(1, "a-fork.git") && forkCopied.resolve(undefined)),
  });
  const writes = writesOf(targetRequests);
  const slots = Array.from({ length: app.n }, (_, i) => slot(i + 1));
  expect(writes.filter((key) => slots.includes(key))).toEqual(slots);
  expect(writes.filter((key) => key === packKey(forked))).toHaveLength(1);
  const writtenBefore = (key: string) => writes.slice(0, writes.indexOf(key));
  const ownKeys = [...scene.source.objects.keys()].filter((key) => key.includes(forked.repoId));
  expect(ownKeys).toHaveLength(3);
  expect(writtenBefore(slot(1, "a-fork.git"))).toEqual(expect.arrayContaining([...ownKeys, packKey(forked), lfsKey]));
  expect(writtenBefore(slot(1))).toContainEqual(expect.stringContaining(`/m/${app.repoId}`));
  expect(writtenBefore(slot(app.n))).toContain(packKey(app));
});

test("a pass over an unchanged store reads and writes no object, and the next copies only what is new", async () => {
  await scene.addLfsObject(app, "large");
  scene.put(attachmentKey(app, "custom-hooks"), "hooks");
  await scene.copy();
  const { sourceRequests, targetRequests, copied } = await scene.copy();
  const others = [...sourceRequests, ...targetRequests].filter(({ op, key }) => op !== "list" && !/^(cluster-id|copy\/|probe\/)/.test(key));
  // The check of the target's layout opens one record.
  expect({ copied, others }).toEqual({ copied: 0, others: [{ op: "open", key: slot(2) }] });
  scene.repack(app);
  expect(await scene.copy()).toMatchObject({ copied: 3 });
  expectEqualStores();
});

test("an interrupted pass is resumed without copying anything twice", async () => {
  for (let i = 0; i < 5; i++) app = scene.repack(app);
  await expect(scene.copy({ onTarget: (_, key) => (key === slot(4) ? "dropped" : undefined) })).rejects.toThrow();
  const left = Object.keys(contentOf(scene.source)).length - Object.keys(contentOf(scene.target)).length;
  expect(await scene.copy()).toMatchObject({ copied: left });
  expect(left).toBe(4);
  expectEqualStores();
});

test("survives lost responses, and bodies that are cut off or changed in transit", async () => {
  const large = scene.repack(app, 3 * 1024 ** 2);
  const faults = { [packKey(app)]: ["flipped"], [packKey(large)]: ["short", "flipped"], [slot(2)]: ["dropped", "lostReply"] } as const;
  const remaining = structuredClone(faults) as unknown as Record<string, "short"[]>;
  const result = await scene.copy({
    onSource: (op, key) => (op === "open" ? remaining[key]?.shift() : undefined),
    onTarget: (op, key) => (op === "create" ? remaining[key]?.shift() : undefined),
  });
  expect([result.damage, Object.values(remaining).flat()]).toEqual([[], []]);
  expectEqualStores();
});

test("copies objects that were overwritten with the same size, also during the previous pass, and deletes what the source deleted", async () => {
  const hooks = attachmentKey(app, "custom-hooks");
  const deleted = [attachmentKey(app, "object-pool"), "notices/n/1", "revoked-tokens/1.a", "markers-checked"];
  for (const key of [hooks, "url-secret", ...deleted]) scene.put(key, "one");
  const isLast = (op: string, key: string) => op === "open" && key === "url-secret";
  await scene.copy({ onSource: before(isLast, () => scene.put(hooks, "two")) });
  scene.put("url-secret", "two");
  for (const key of deleted) scene.source.objects.delete(key);
  expect(await scene.copy()).toMatchObject({ copied: 2, deleted: 4 });
  expectEqualStores();
});

test("does not copy a markers-checked that appeared after the pass began", async () => {
  await scene.copy({ onSource: before(listsPool, () => scene.put("markers-checked", "")) });
  expect(scene.target.objects.has("markers-checked")).toBe(false);
});

test("follows a repository whose newest pack is collected between listing and copying", async () => {
  const opensPack = (op: string, key: string) => op === "open" && key === packKey(app);
  const { damage } = await scene.copy({ onSource: before(opensPack, () => [scene.repack(app), collect(app)]) });
  const newest = await newestIn();
  expect([damage, newest.n, scene.target.objects.has(packKey(newest))]).toEqual([[], 3, true]);
});

test("keeps what its newest record needs when the source moves on during the pass, and deletes it in the next", async () => {
  const lfsKey = await scene.addLfsObject(app, "large");
  const marker = [...scene.source.objects.keys()].find((key) => key.includes("/m/")) as string;
  const releaseLease = marker.replace(/^pools\/(\w+)\/m/, "ended/$1");
  const removeAndCollect = async () => {
    await scene.storage.remove("app.git", neverAborted);
    for (const key of scene.source.objects.keys()) if (key.startsWith("pools/")) scene.source.objects.delete(key);
    scene.put(releaseLease, "");
  };
  await scene.copy({ onSource: before(listsPool, removeAndCollect) });
  expect([...scene.target.objects.keys()]).toEqual(expect.arrayContaining([packKey(app), lfsKey, marker]));
  await scene.copy();
  expectEqualStores();
});

test("deletes a marker only once it has the tombstone", async () => {
  await scene.copy();
  await scene.storage.remove("app.git", neverAborted);
  const marker = [...scene.source.objects.keys()].find((key) => key.includes("/m/")) as string;
  scene.source.objects.delete(marker);
  expect(await scene.copy()).toMatchObject({ deleted: 0 });
  const releaseLease = marker.replace(/^pools\/(\w+)\/m/, "ended/$1");
  scene.put(releaseLease, "");
  const { targetRequests } = await scene.copy();
  const changes = targetRequests.filter(({ op, key }) => (op === "put" || op === "delete") && !key.startsWith("copy/"));
  expect(changes.map(({ key }) => key)).toEqual([releaseLease, marker]);
});

test("deletes purged packs and LFS objects, and dates the purge time before later records", async () => {
  const lfsKey = await scene.addLfsObject(app, "secret");
  await scene.copy();
  const pruned = scene.repack(app);
  const mark = `purged/${app.poolId}/${app.repoId}`;
  scene.put(mark, "");
  collect(app);
  for (const key of scene.source.objects.keys()) if (key.startsWith(lfsKey)) scene.source.objects.delete(key);
  scene.repack(pruned);
  expect(await scene.copy()).toMatchObject({ deleted: 4 });
  expectEqualStores();
  const dateOf = (key: string) => scene.target.objects.get(key)?.lastModifiedMs ?? Number.NaN;
  expect(dateOf(slot(4)) - dateOf(mark)).toBeGreaterThanOrEqual(1000);
  scene.nowMs += 1000;
  scene.put(mark, "");
  expect(await scene.copy()).toMatchObject({ copied: 0 });
});

test("keeps the only copy of what the source lost or damaged", async () => {
  const lfsKey = await scene.addLfsObject(app, "large");
  scene.put("ended/p/e", "");
  app = overtake(scene.source, app);
  await scene.copy();
  const intact = contentOf(scene.target);
  for (const key of [packKey(app), lfsKey, slot(1), "ended/p/e"]) scene.source.objects.delete(key);
  scene.put(slot(2), "damaged");
  expect(await scene.copy()).toMatchObject({ deleted: 0, damage: [`${slot(2)}: the record is damaged`] });
  expect(contentOf(scene.target)).toEqual(intact);
});

test("keeps the last intact generation while the newest one lacks a file", async () => {
  await scene.copy();
  const repacked = scene.repack(app);
  scene.put(packKey(repacked), Buffer.alloc(20));
  await scene.copy();
  collect(app);
  expect(await scene.copy()).toMatchObject({ deleted: 0, damaged: 1 });
  expect(scene.target.objects.has(packKey(app))).toBe(true);
});

test("keeps the only copy of an LFS object that a fork inherited from a removed repository", async () => {
  const lfsKey = await scene.addLfsObject(app, "large");
  await fork("a-fork.git");
  await scene.storage.remove("app.git", neverAborted);
  await scene.copy();
  for (const key of scene.source.objects.keys()) if (key.startsWith(lfsKey)) scene.source.objects.delete(key);
  await scene.copy();
  expect(String(Buffer.from(scene.target.objects.get(lfsKey)?.bytes ?? []))).toBe("large");
});

test("does not take an LFS object that the source lost for purged because of an old purge", async () => {
  const lfsKey = await scene.addLfsObject(app, "large");
  scene.put(`purged/${app.poolId}/${app.repoId}`, "");
  scene.nowMs += 24 * 3_600_000;
  await scene.copy();
  for (const key of scene.source.objects.keys()) if (key.startsWith(lfsKey)) scene.source.objects.delete(key);
  expect(await scene.copy()).toMatchObject({ deleted: 0 });
});

test("reports damage in every pass until the source is repaired, and copies everything else", async () => {
  const lfsKey = await scene.addLfsObject(app, "large");
  const other = await scene.create("other.git");
  const intact = new Map(scene.source.objects);
  scene.put(packKey(app), "x".repeat(20));
  scene.put(lfsKey, "LARGE");
  scene.source.objects.delete(packKey(other));
  scene.source.objects.delete(slot(1, "other.git"));
  const expected = [packKey(app), lfsKey, packKey(other), slot(1, "other.git")].sort();
  for (const _pass of [1, 2]) expect((await scene.copy()).damage.map((line) => line.split(":")[0]).sort()).toEqual(expected);
  expect([...scene.target.objects.keys()].filter((key) => key === packKey(app) || key.startsWith(lfsKey))).toEqual([]);
  for (const [key, object] of intact) scene.source.objects.set(key, object);
  expect(await scene.copy()).toMatchObject({ damaged: 0 });
  expectEqualStores();
});

test("copies a placeholder, and later the record that replaces it", async () => {
  const record = scene.source.objects.get(slot(1))?.bytes as Uint8Array;
  scene.put(slot(1), "\x07lost record\n");
  expect(await scene.copy()).toMatchObject({ damaged: 0 });
  expectEqualStores();
  scene.put(slot(1), record);
  await scene.copy();
  expectEqualStores();
});

test("reports a record that does not continue the chain", async () => {
  await scene.copy();
  overtake(scene.source, app, { parentDigest: "0".repeat(64) });
  expect((await scene.copy()).damage).toEqual([`${slot(3)}: the record does not continue the one before it`]);
});

test("does not report a damaged record that a removal has settled", async () => {
  await scene.copy();
  scene.put(slot(2), "damaged");
  await provenStorage(scene.source).remove("app.git", neverAborted);
  for (const _pass of [1, 2]) expect((await scene.copy()).damage).toEqual([]);
  expect(scene.target.objects.has(slot(3))).toBe(true);
});

test("never leaves an emptied record of locks as the newest", async () => {
  const locksIn = (store: typeof scene.source) => new RecordChain(lfsLocksPrefix(app), scene.depsOn(store));
  const first = await locksIn(scene.source).append(undefined, "a".repeat(300), neverAborted);
  const readsLocks = (op: string, key: string) => op !== "list" && key.includes("/locks/");
  const onSource = before(readsLocks, () => locksIn(scene.source).append(first, "b", neverAborted));
  const failAfterRecords = (op: string, key: string) => (listsPool(op, key) ? "dropped" : undefined);
  await expect(scene.copy({ onSource, onTarget: failAfterRecords })).rejects.toThrow("injected");
  expect(await locksIn(scene.target).newest(neverAborted)).toMatchObject({ n: 2, body: "b" });
});

test("an LFS receipt brings the object and the count of forks that the listing missed", async () => {
  await scene.copy();
  await new RecordChain(forksPrefix(app), scene.depsOn(scene.source)).appendAfter(0, "fork", neverAborted);
  const lfsKey = await scene.addLfsObject(app, "large");
  const hidden = [...scene.source.objects].filter(([key]) => key === lfsKey || key.includes("/forks/"));
  for (const [key] of hidden) scene.source.objects.delete(key);
  const reveal = () => hidden.map(([key, object]) => scene.source.objects.set(key, object));
  await scene.copy({ onSource: before((_, key) => key === forksPrefix(app), reveal) });
  expectEqualStores();
});

test("runs requests in parallel, but works on a bounded number of repositories at a time", async () => {
  for (let i = 0; i < 60; i++) await scene.create(`r${i}.git`);
  const open = new Set<string>();
  let most = 0;
  await scene.copy({
    onSource: (op, key) => void (op === "list" && /^repos\/[^/]+\/$/.test(key) && open.add(key)),
    onTarget: (op, key) => {
      if (op === "create" && key.startsWith("repos/")) most = Math.max(most, open.size);
      if (op === "create" && key.endsWith("d")) open.delete(key.slice(0, key.indexOf("g/1f")));
      return undefined;
    },
  });
  expect(most).toBe(16);
});

test("copies a source that refuses writes", async () => {
  await scene.copy({ onSource: (op) => (op === "put" ? "dropped" : undefined) });
  expectEqualStores();
});
