import { readdirSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { emptyRefTable, zeroOid } from "../../../src/refs/index.ts";
import { deferred } from "../../support/base/deferred.ts";
import { until } from "../../support/base/until.ts";
import { packOf, writeObject } from "../../support/git/git-fixture-push.ts";
import { type ClientPush, JointScene } from "../../support/repository/joint-scene.ts";
import type { MemoryFault, StoreOp } from "../../support/storage/memory-object-store.ts";
import { overtake, provenStorage } from "../../support/storage/scratch-storage.ts";

/** Pushes at the same moment. Returns the status of each ref, "alone" for a push that is to be served alone, or its error. */
async function push(scene: JointScene, ...pushes: ClientPush[]): Promise<string[]> {
  const results = await scene.push(await scene.newest(), ...pushes);
  return results.map((own) =>
    own.status === "rejected" ? String(own.reason) : (own.value?.map(({ status }) => status).join() ?? "alone"),
  );
}

/** A commit on top of `main` that changes one file. */
async function commitOn(scene: JointScene, name: string, content: string): Promise<string> {
  await scene.work.git("checkout", "-q", "--detach", "main");
  return await scene.work.commit(name, content, `${name} ${content}`);
}

async function expectSound(scene: JointScene, generations: number): Promise<void> {
  expect((await scene.newest()).n).toBe(generations);
  await scene.check();
  await scene.joint[Symbol.asyncDispose]();
  expect(readdirSync(join(scene.cacheDir, "quarantine"))).toEqual([]);
}

test.each(["sha1", "sha256"] as const)(
  "pushes that wait together get one record and one pack, also if they have objects in common (%s)",
  async (format) => {
    await using scene = await JointScene.create({ format });
    const base = await scene.newest();
    const tips = [
      await commitOn(scene, "b.txt", "same\n"),
      await commitOn(scene, "c.txt", "same\n"),
      await commitOn(scene, "a.txt", "two\n"),
    ];
    await scene.work.git("tag", "-m", "one", "v1", "main");
    const tag = await scene.work.git("rev-parse", "v1");
    const [b, c, a] = tips as [string, string, string];
    const results = await push(
      scene,
      { refs: { "refs/heads/b": b }, actor: "ann" },
      { refs: { "refs/heads/c": c }, actor: "bob" },
      { refs: { "refs/heads/main": a }, actor: "ann" },
      { refs: { "refs/tags/v1": tag, "refs/heads/old": b }, atomic: true },
    );
    expect(results).toEqual(["ok", "ok", "ok", "ok,ok"]);
    const newest = await scene.newest();
    expect([newest.packs.length, newest.change?.actor]).toEqual([base.packs.length + 1, "ann, bob"]);
    expect(scene.committed).toEqual([base.n, base.n + 1]);
    expect((await scene.git("show-ref", "-d", "--tags")).trim().split("\n")).toHaveLength(2);
    await expectSound(scene, base.n + 1);
  },
);

test("pushes without objects and deletions are served with the others", async () => {
  await using scene = await JointScene.create();
  const main = await scene.work.git("rev-parse", "main");
  expect(await push(scene, { refs: { "refs/heads/x": main } }, { refs: { "refs/heads/y": main } })).toEqual(["ok", "ok"]);
  const tip = await commitOn(scene, "b.txt", "b\n");
  expect(await push(scene, { refs: { "refs/heads/x": "", "refs/heads/x/1": tip } }, { refs: { "refs/heads/y": tip } })).toEqual([
    "ok,ok",
    "ok",
  ]);
  expect((await scene.git("for-each-ref", "--format=%(refname:short)")).trim().split("\n")).toEqual(["main", "x/1", "y"]);
  await expectSound(scene, 4);
});

test("of pushes to one ref, only one succeeds, and the objects of the others never reach the store", async () => {
  await using scene = await JointScene.create();
  const tips: string[] = [];
  for (const name of ["b", "c", "d", "e"]) tips.push(await commitOn(scene, name, `${name}\n`));
  const results = await push(scene, ...tips.map((tip) => ({ refs: { "refs/heads/main": tip } })));
  expect(results).toEqual(["ok", "rejected", "rejected", "rejected"]);
  expect(tips.map((tip) => scene.stores(tip))).toEqual([true, false, false, false]);
  await expectSound(scene, 3);
});

test("a push that git refuses harms no other, pays for itself, and its objects never reach the store", async () => {
  await using scene = await JointScene.create();
  const tree = await scene.work.git("rev-parse", "main^{tree}");
  const badAuthor = await writeObject(scene.work, "commit", `tree ${tree}\nauthor nobody\ncommitter nobody\n\nbad\n`);
  const tips: string[] = [];
  for (const name of ["b", "c", "d", "e", "f", "g"]) tips.push(await commitOn(scene, name, `${name}\n`));
  const good = tips.map((tip, i) => ({ refs: { [`refs/heads/b${i}`]: tip } }));
  const broken = scene.packOf([tips[0] as string], []);
  const cut = { ...broken, entries: broken.entries.subarray(0, broken.entries.length - 10) };
  const results = await push(
    scene,
    ...good.slice(0, 2),
    { refs: { "refs/heads/bad": badAuthor }, pack: scene.whole(await packOf(scene.work, badAuthor)) },
    ...good.slice(2),
    { refs: { "refs/heads/cut": tips[0] as string }, pack: cut },
  );
  expect([results[2], results.at(-1)]).toEqual(["alone", "alone"]);
  // The neighbours of a bad push may be served alone after some attempts.
  expect(results.filter((result) => result === "ok").length).toBeGreaterThanOrEqual(4);
  expect(scene.stores(badAuthor)).toBe(false);
  await scene.check();
});

test("a push whose parent came only with a refused neighbour is checked without it", async () => {
  await using scene = await JointScene.create();
  const parent = await commitOn(scene, "b.txt", "b\n");
  const child = await scene.work.commit("b.txt", "c\n");
  const tree = await scene.work.git("rev-parse", `${parent}^{tree}`);
  const other = await commitOn(scene, "d.txt", "d\n");
  const childOnly = { refs: { "refs/heads/child": child }, pack: scene.packOf([child], [parent]) };
  const withParent = scene.packOf([parent], [await scene.work.git("rev-parse", "main")]);

  // A branch must not point at a tree.
  const results = await push(scene, { refs: { "refs/heads/tree": tree }, pack: withParent }, childOnly, {
    refs: { "refs/heads/d": other },
  });
  expect(results).toEqual(["alone", "alone", "ok"]);
  expect([parent, child, other].map((tip) => scene.stores(tip))).toEqual([false, false, true]);

  expect(await push(scene, { refs: { "refs/heads/parent": parent }, pack: withParent }, childOnly)).toEqual(["ok", "ok"]);
  await expectSound(scene, 4);
});

/** A scene in which `meanwhile` runs once, just before the next record is written. */
async function racingScene(): Promise<{ scene: JointScene; meanwhile: (work: () => Promise<void>) => void }> {
  let work = async () => {};
  const scene = await JointScene.create({
    intercept: async (op, key) => {
      if (op !== "create" || !key.includes("/g/")) return undefined;
      const once = work;
      work = async () => {};
      await once();
      return undefined;
    },
  });
  return {
    scene,
    meanwhile: (next) => {
      work = next;
    },
  };
}

test("if another node moves the ref of one push meanwhile, the others are committed without its objects", async () => {
  const { scene, meanwhile } = await racingScene();
  await using _scene = scene;
  const [a, b] = [await commitOn(scene, "a.txt", "a\n"), await commitOn(scene, "b.txt", "b\n")];
  const main = await scene.work.git("rev-parse", "main");
  const base = await scene.newest();
  await using other = provenStorage(scene.store);
  meanwhile(async () => {
    const updates = [{ ref: "refs/heads/a", oldOid: zeroOid("sha1"), newOid: main }];
    const request = { path: base.path, base, updates, atomic: false, packs: [], disconnected: async () => [] };
    expect((await other.publish(request, neverAborted)).results).toMatchObject([{ status: "ok" }]);
  });
  expect(await push(scene, { refs: { "refs/heads/a": a } }, { refs: { "refs/heads/b": b } })).toEqual(["rejected", "ok"]);
  await expect(scene.git("cat-file", "-e", a)).rejects.toThrow("failed with 1:");
  await expectSound(scene, base.n + 2);
});

test("HEAD stays at a change that is no push, also if every branch vanishes meanwhile", async () => {
  const { scene, meanwhile } = await racingScene();
  await using _scene = scene;
  const tip = await commitOn(scene, "b.txt", "b\n");
  const main = await scene.work.git("rev-parse", "main");
  const base = await scene.newest();
  await using other = provenStorage(scene.store);
  meanwhile(async () => {
    const updates = [{ ref: "refs/heads/main", oldOid: main, newOid: zeroOid("sha1") }];
    await other.publish({ path: base.path, base, updates, atomic: false, packs: [], disconnected: async () => [] }, neverAborted);
  });
  expect(await push(scene, { refs: { "refs/heads/b": tip }, origin: "operation" })).toEqual(["ok"]);
  expect((await scene.newest()).head).toBe("refs/heads/main");
  await expectSound(scene, base.n + 2);
});

test("if the repository loses objects meanwhile, only pushes that do without them are committed", async () => {
  const { scene, meanwhile } = await racingScene();
  await using _scene = scene;
  const onMain = await commitOn(scene, "b.txt", "b\n");
  await scene.work.git("checkout", "-q", "--orphan", "own");
  const ownRoot = await scene.work.commit("c.txt", "c\n");
  const base = await scene.newest();
  const inlineRefTable = emptyRefTable("sha1").toPackedRefs();
  meanwhile(async () => void overtake(scene.store, base, { packs: [], inlineRefTable }));
  const results = await push(
    scene,
    { refs: { "refs/heads/b": onMain } },
    { refs: { "refs/heads/own": ownRoot }, pack: scene.packOf([ownRoot], []) },
  );
  expect(results).toEqual(["alone", "ok"]);
});

test("a client that leaves while its push is served takes no other with it", async () => {
  const left = new AbortController();
  let leave = () => {};
  await using scene = await JointScene.create({
    intercept: (op, key) => {
      if (op === "put" && key.endsWith(".pack")) leave();
      return undefined;
    },
  });
  const [a, b] = [await commitOn(scene, "a.txt", "a\n"), await commitOn(scene, "b.txt", "b\n")];
  leave = () => left.abort(new Error("client left"));
  const results = await push(scene, { refs: { "refs/heads/a": a }, signal: left.signal }, { refs: { "refs/heads/b": b } });
  expect(results).toEqual(["Error: client left", "ok"]);
  await expectSound(scene, 3);
});

test("a push whose client left before its turn changes nothing", async () => {
  await using scene = await JointScene.create();
  const [a, b] = [await commitOn(scene, "a.txt", "a\n"), await commitOn(scene, "b.txt", "b\n")];
  const signal = AbortSignal.abort(new Error("client left"));
  expect(await push(scene, { refs: { "refs/heads/a": a }, signal }, { refs: { "refs/heads/b": b } })).toEqual(["Error: client left", "ok"]);
  expect(scene.stores(a)).toBe(false);
  await expectSound(scene, 3);
});

test("if the store does not answer, each push hears of it", async () => {
  let fault: (op: StoreOp, key: string) => MemoryFault | undefined = () => undefined;
  await using scene = await JointScene.create({ intercept: (op, key) => fault(op, key) });
  const [a, b] = [await commitOn(scene, "a.txt", "a\n"), await commitOn(scene, "b.txt", "b\n")];
  const both = [{ refs: { "refs/heads/a": a } }, { refs: { "refs/heads/b": b } }];
  const base = await scene.newest();
  fault = (op) => (op === "put" ? "dropped" : undefined);
  const failed = await scene.push(base, ...both);
  expect(failed).toMatchObject([{ reason: { code: "store_unavailable" } }, { reason: { code: "store_unavailable" } }]);

  // The node stops while nobody knows whether the record was written.
  fault = (op, key) => {
    if (op !== "create" || !key.includes("/g/")) return undefined;
    void scene.storage[Symbol.asyncDispose]();
    return "late";
  };
  expect(await scene.push(base, ...both)).toMatchObject([{ value: [{ status: "unknown" }] }, { value: [{ status: "unknown" }] }]);
});

test("a push to a repository that was removed and created again meanwhile changes nothing", async () => {
  await using scene = await JointScene.create();
  const base = await scene.newest();
  const tip = await commitOn(scene, "b.txt", "b\n");
  await scene.storage.remove(base.path, neverAborted);
  await scene.storage.create(base.path, { objectFormat: "sha1", head: "refs/heads/main" }, neverAborted);
  expect(await scene.push(base, { refs: { "refs/heads/b": tip } })).toMatchObject([{ reason: { code: "repository_not_found" } }]);
  expect(await (await scene.storage.refTable(await scene.newest(), neverAborted)).refs.count()).toBe(0);
});

test("pushes are served alone where they would need too much memory or time together", async () => {
  await using scene = await JointScene.create();
  const [a, b] = [await commitOn(scene, "a.txt", "a\n"), await commitOn(scene, "b.txt", "b\n")];
  const both = [{ refs: { "refs/heads/a": a } }, { refs: { "refs/heads/b": b } }] as const;
  const sizes = [a, b].map((tip) => scene.packOf([tip], ["main"]).entries.length);
  await scene.limit({ maxHeldBytes: (sizes[0] as number) + (sizes[1] as number) - 1 });
  expect(await push(scene, ...both)).toEqual(["ok", "alone"]);
  expect(await push(scene, both[1])).toEqual(["ok"]);
  await scene.limit({ checkTimeoutMs: 0 });
  expect(await push(scene, { refs: { "refs/heads/a": b } })).toEqual(["alone"]);
});

test("approved pushes share one pack and record, without the objects of a stale or an unchecked push", async () => {
  await using scene = await JointScene.create();
  const base = await scene.newest();
  const [b, c, stale, moved, unchecked] = [
    await commitOn(scene, "b.txt", "same\n"),
    await commitOn(scene, "c.txt", "same\n"),
    await commitOn(scene, "a.txt", "stale\n"),
    await commitOn(scene, "a.txt", "moved\n"),
    await commitOn(scene, "d.txt", "d\n"),
  ];
  await push(scene, { refs: { "refs/heads/main": moved } });
  const results = await scene.push(
    base,
    { refs: { "refs/heads/b": b }, isApproved: true, actor: "ann" },
    { refs: { "refs/heads/main": stale }, isApproved: true, actor: "eve" },
    { refs: { "refs/heads/d": unchecked } },
    { refs: { "refs/heads/c": c }, isApproved: true, actor: "bob" },
  );
  expect(results).toMatchObject(["ok", "rejected", "ok", "ok"].map((status) => ({ value: [{ status }] })));
  const { n, packs } = await scene.newest();
  // Two commits, their trees and one blob.
  expect(
    packs
      .slice(2)
      .map(({ objectCount }) => objectCount)
      .sort(),
  ).toEqual([3, 5]);
  expect(scene.stores(stale)).toBe(false);
  await expectSound(scene, n);
});

test("an approved push is served alone after a prune, or if its ref has become an alias", async () => {
  await using scene = await JointScene.create();
  const base = await scene.newest();
  const tip = await commitOn(scene, "b.txt", "b\n");
  const approved = (ref: string) => ({ refs: { [ref]: tip }, isApproved: true });
  await scene.storage.setSymbolicRef(base.path, "refs/heads/alias", "refs/heads/target", neverAborted);
  const results = await scene.push(base, approved("refs/heads/alias"), approved("refs/heads/b"));
  expect(results).toMatchObject([{ value: undefined }, { value: [{ status: "ok" }] }]);
  overtake(scene.store, await scene.newest(), { symbolicRefs: new Map(), pruneEpoch: base.pruneEpoch + 1 });
  await scene.newest();
  expect(await scene.push(base, approved("refs/heads/c"))).toEqual([{ status: "fulfilled", value: undefined }]);
});

test("no record is sent before the prerequisites of a batch, and one that fails does not fail the other pushes", async () => {
  await using scene = await JointScene.create();
  const { n } = await scene.newest();
  const [b, c] = [await commitOn(scene, "b.txt", "b\n"), await commitOn(scene, "c.txt", "c\n")];
  const prerequisite = until("the pack is stored", () => scene.stores(b)).then(() => Promise.reject(new Error("no outbox")));
  expect(await push(scene, { refs: { "refs/heads/b": b } }, { refs: { "refs/heads/c": c }, prerequisite })).toEqual(["alone", "alone"]);
  expect(await push(scene, { refs: { "refs/heads/c": c }, prerequisite })).toEqual(["Error: no outbox"]);
  await expectSound(scene, n);
});

test("a push that hooks only listen to is served alone if its ref has become an alias", async () => {
  await using scene = await JointScene.create();
  const base = await scene.newest();
  const tip = await commitOn(scene, "b.txt", "b\n");
  const notified = (ref: string) => ({ refs: { [ref]: tip }, prerequisite: Promise.resolve() });
  await scene.storage.setSymbolicRef(base.path, "refs/heads/alias", "refs/heads/target", neverAborted);
  const results = await scene.push(base, notified("refs/heads/alias"), notified("refs/heads/b"));
  expect(results).toMatchObject([{ value: undefined }, { value: [{ status: "ok" }] }]);
  scene.beforeCheck = async () => void (await scene.storage.setSymbolicRef(base.path, "refs/heads/late", "refs/heads/c", neverAborted));
  expect(await scene.push(await scene.newest(), notified("refs/heads/late"))).toMatchObject([{ reason: { code: "conflict" } }]);
});

test("on a fast store, the pushes that arrive during a commit wait for it, and share the next one", async () => {
  let commit: Promise<undefined> | undefined;
  await using scene = await JointScene.create({ intercept: (op) => (op === "create" ? commit : undefined) });
  const [b, c, d] = [await commitOn(scene, "b.txt", "b\n"), await commitOn(scene, "c.txt", "c\n"), await commitOn(scene, "d.txt", "d\n")];
  const base = await scene.newest();
  const gate = deferred<undefined>();
  commit = gate.promise;
  const pushes = [scene.push(base, { refs: { "refs/heads/b": b } })];
  await until("the first batch is uploaded", () => scene.stores(b));
  for (const [ref, oid] of Object.entries({ "refs/heads/c": c, "refs/heads/d": d })) {
    pushes.push(scene.push(base, { refs: { [ref]: oid } }));
    await scene.read();
  }
  gate.resolve(undefined);
  expect((await Promise.all(pushes)).flat()).toMatchObject(Array(3).fill({ value: [{ status: "ok" }] }));
  await expectSound(scene, base.n + 2);
});

test("on a slow store, a batch is checked and uploaded while the one before commits, unless they move the same ref", async () => {
  let commit: Promise<undefined> | undefined;
  await using scene = await JointScene.create({ intercept: (op) => (op === "create" ? commit : undefined) });
  const [b, c, rival] = [
    await commitOn(scene, "b.txt", "b\n"),
    await commitOn(scene, "c.txt", "c\n"),
    await commitOn(scene, "d.txt", "d\n"),
  ];
  scene.latency.latencyMs = 20;
  const base = await scene.newest();
  const gate = deferred<undefined>();
  commit = gate.promise;
  const first = scene.push(base, { refs: { "refs/heads/b": b } });
  await until("the first batch is uploaded", () => scene.stores(b));
  const second = scene.push(base, { refs: { "refs/heads/c": c } });
  await until("the second batch is uploaded", () => scene.stores(c));
  const third = scene.push(base, { refs: { "refs/heads/b": rival } });
  await scene.read();
  gate.resolve(undefined);
  expect((await Promise.all([first, second, third])).flat()).toMatchObject(
    ["ok", "ok", "rejected"].map((status) => ({ value: [{ status }] })),
  );
  expect(scene.stores(rival)).toBe(false);
  await expectSound(scene, base.n + 2);
});
