import { beforeEach, expect, test } from "vitest";
import { neverAborted } from "../../../../src/base/index.ts";
import { type Generation, readClusterId, readStoreIdentity } from "../../../../src/storage/index.ts";
import { before, CopyScene, contentOf } from "../../../support/storage/copy-scene.ts";
import { damage, kindOf } from "../../../support/storage/damage/key-kinds.ts";
import type { MemoryObjectStore } from "../../../support/storage/memory-object-store.ts";
import { overtake } from "../../../support/storage/scratch-storage.ts";

let scene: CopyScene;
let app: Generation;
beforeEach(async () => {
  scene = await CopyScene.create();
  app = await scene.create("app.git");
});

const writesRecord = (op: string, key: string) => op === "create" && key.startsWith("repos/");
const interrupted = { onTarget: (op: string, key: string) => (op === "put" && key.endsWith(".pack") ? ("dropped" as const) : undefined) };

async function expectRefusal(message: string, how: { from?: MemoryObjectStore; to?: MemoryObjectStore } = {}) {
  const { objects } = how.to ?? scene.target;
  const unchanged = new Map(objects);
  await expect(scene.copy(how)).rejects.toThrow(message);
  expect(objects).toEqual(unchanged);
}

test("each copy has its own cluster id, and the origin of the first store", async () => {
  const { clusterId } = await scene.startNode(scene.source);
  await scene.copy();
  const third = scene.newStore();
  await scene.copy({ from: scene.target, to: third });
  const announced = await readStoreIdentity(scene.depsOn(third), neverAborted);
  const identities = [await scene.startNode(), await scene.startNode(third)];
  expect(identities.map(({ originId }) => originId)).toEqual([clusterId, clusterId]);
  expect(new Set([clusterId, ...identities.map((identity) => identity.clusterId)]).size).toBe(3);
  expect([await scene.startNode(third), identities[1]]).toEqual([announced, announced]);
  expect(await readClusterId(third, neverAborted)).toBe(announced?.clusterId);
});

test("until a node has opened a copy, its cluster-id is no id, so that earlier releases refuse it", async () => {
  await scene.copy();
  expect(Buffer.from(scene.target.objects.get("cluster-id")?.bytes ?? []).toString()).toBe("unopened copy\n");
});

test("no node starts during a pass or after an interrupted one", async () => {
  const refused = () => expect(scene.startNode()).rejects.toThrow("unfinished copy; let gitaly store copy finish, or run it again");
  await expect(scene.copy(interrupted)).rejects.toThrow("injected");
  await refused();
  await expectRefusal("the source is an unfinished copy", { from: scene.target, to: scene.newStore() });
  await scene.copy({ onTarget: before(writesRecord, refused) });
  scene.repack(app);
  await scene.copy({ onTarget: before(writesRecord, refused) });
  await scene.startNode();
});

test("a backup whose later pass was interrupted can be restored", async () => {
  await scene.copy();
  const backedUp = contentOf(scene.target);
  scene.repack(app);
  await expect(scene.copy(interrupted)).rejects.toThrow("injected");
  await expect(scene.startNode()).rejects.toThrow("If its source is lost, copy this store to an empty one");
  const restored = scene.newStore();
  expect(await scene.copy({ from: scene.target, to: restored })).toMatchObject({ damaged: 0 });
  await scene.startNode(restored);
  expect(contentOf(restored)).toMatchObject(backedUp);
});

test("a node that starts just before a pass claims the target wins", async () => {
  const claims = (op: string, key: string) => op === "create" && /^(cluster-id|copy\/)/.test(key);
  const empty = scene.newStore();
  await expect(scene.copy({ to: empty, onTarget: before(claims, () => scene.startNode(empty)) })).rejects.toThrow("taken over");
  expect([...empty.objects.keys()]).toEqual(["cluster-id"]);
  await scene.copy();
  await expect(scene.copy({ onTarget: before(claims, () => scene.startNode()) })).rejects.toThrow("taken over");
});

test("a pass stops writing once a later one has taken over", async () => {
  const overtaken = async () => {
    await scene.copy();
    await scene.startNode();
    scene.put("notices/n/1", "of a node on the target", scene.target);
  };
  await expect(scene.copy({ onTarget: before(writesRecord, overtaken) })).rejects.toThrow("taken over");
  expect(scene.target.objects.has("notices/n/1")).toBe(true);
});

test("refuses a target that nodes have served, that belongs to another cluster or that holds other data", async () => {
  await scene.copy();
  const other = await CopyScene.create();
  await expectRefusal("belongs to another cluster", { from: other.source });
  await expectRefusal("belongs to another cluster", { to: other.source });
  await expectRefusal("the source itself", { to: scene.source });
  await expectRefusal("have served it", { from: scene.target, to: scene.source });
  await expectRefusal("holds no cluster", { from: scene.newStore() });
  await scene.startNode();
  await expectRefusal("have served it");
  const foreign = scene.newStore();
  scene.put("photos/a.jpg", "", foreign);
  await expectRefusal("not empty", { to: foreign });
});

test("refuses a target without create-only writes", async () => {
  await expect(scene.copy({ onTarget: () => "ignoreCondition" })).rejects.toThrow("cannot hold repositories");
});

test("refuses a target that is ahead of the source or has another record in a slot", async () => {
  await scene.copy();
  overtake(scene.target, app);
  await expectRefusal("has diverged");
  overtake(scene.source, app);
  for (const [key, { bytes }] of scene.source.objects) scene.put(key, bytes);
  await expectRefusal("has diverged");
});

test("a backup continues from the store that the cluster moved to, but not from an older restore", async () => {
  const [moved, older] = [scene.newStore(), scene.newStore()];
  await scene.copy({ to: older });
  scene.repack(app);
  scene.put("url-secret", "one");
  await scene.copy({ to: moved });
  await scene.startNode(moved);
  scene.put("url-secret", "two", moved);
  await scene.copy();
  await expectRefusal("has diverged", { from: older });
  expect(await scene.copy({ from: moved })).toMatchObject({ copied: 1 });
  expect(contentOf(scene.target)).toEqual(contentOf(moved));
});

test.each(["truncate", "flip"] as const)(
  "a damaged state (%s) names its remedy, and does not stop nodes that served the copy",
  async (how) => {
    const damageState = (store: MemoryObjectStore) =>
      damage(store, [...store.objects.keys()].filter((key) => kindOf(key) === "copy state").sort()[0] ?? "", how);
    await scene.copy();
    await damageState(scene.target);
    await expect(scene.startNode()).rejects.toThrow("delete its cluster-id and copy it to an empty store");
    scene.target.objects.delete("cluster-id");
    const restored = scene.newStore();
    await scene.copy({ from: scene.target, to: restored });
    expect(contentOf(restored)).toEqual(contentOf(scene.source));
    const { clusterId } = await scene.startNode(restored);
    await damageState(restored);
    expect(await scene.startNode(restored)).toMatchObject({ clusterId });
  },
);
