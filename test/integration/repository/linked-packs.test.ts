import { randomBytes } from "node:crypto";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { Readable } from "node:stream";
import { expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { joinPacks } from "../../../src/git/push/join-packs.ts";
import { zeroOid } from "../../../src/refs/index.ts";
import type { Generation } from "../../../src/storage/index.ts";
import { tempDir } from "../../support/base/temp-dir.ts";
import { packOf } from "../../support/git/git-fixture-push.ts";
import { TempRepo } from "../../support/git/temp-repo.ts";
import { startServicesNode } from "../../support/grpc/services-node.ts";
import { type ClientPush, JointScene } from "../../support/repository/joint-scene.ts";

async function push(scene: JointScene, ...pushes: ClientPush[]): Promise<string[]> {
  const results = await scene.push(await scene.newest(), ...pushes);
  return results.map((own) => (own.status === "fulfilled" && own.value?.map(({ status }) => status).join()) || "alone");
}

async function areLinked(scene: JointScene): Promise<boolean> {
  const newest = await scene.newest();
  return scene.linkedPacks.hasAll(newest, newest.packs);
}

/** A commit on top of `main` with one more file, and its parts. */
async function commitOn(scene: JointScene, name: string, content: string) {
  await scene.work.git("checkout", "-q", "--detach", "main");
  const commit = await scene.work.commit(name, content, name);
  return {
    commit,
    tree: await scene.work.git("rev-parse", `${commit}^{tree}`),
    blob: await scene.work.git("rev-parse", `${commit}:${name}`),
  };
}

test("a repository that got all its packs in pushes is known to need no walk", async () => {
  await using scene = await JointScene.create();
  const [b, c, d] = [await commitOn(scene, "b", "b\n"), await commitOn(scene, "c", "c\n"), await commitOn(scene, "d", "b\n")];
  expect(await push(scene, { refs: { "refs/heads/b": b.commit } }, { refs: { "refs/heads/c": c.commit } })).toEqual(["ok", "ok"]);
  expect(await areLinked(scene)).toBe(true);
  // Both bring the same file, and git follows links only if no object comes twice.
  const e = await commitOn(scene, "e", "same\n");
  const f = await commitOn(scene, "f", "same\n");
  expect(await push(scene, { refs: { "refs/heads/e": e.commit } }, { refs: { "refs/heads/f": f.commit } })).toEqual(["ok", "ok"]);
  expect(await areLinked(scene)).toBe(false);
  expect(await push(scene, { refs: { "refs/heads/d": d.commit } })).toEqual(["ok"]);
  await scene.check();
});

test("a push that lacks an object is refused, whichever object it is", async () => {
  await using scene = await JointScene.create();
  expect(await areLinked(scene)).toBe(true);
  const { commit, tree, blob } = await commitOn(scene, "b", "b\n");
  const refs = { "refs/heads/b": commit };
  for (const parts of [[commit], [commit, tree], [commit, blob], [tree, blob]]) {
    expect(await push(scene, { refs, pack: scene.whole(await packOf(scene.work, ...parts)) })).toEqual(["alone"]);
  }
  expect(scene.stores(commit)).toBe(false);
  expect(await push(scene, { refs, pack: scene.whole(await packOf(scene.work, commit, tree, blob)) })).toEqual(["ok"]);
  await scene.check();
});

/** Commits a pack that has only this commit, without its tree, as git allows while no ref needs the commit. */
async function addLone(scene: JointScene, commit: string): Promise<void> {
  await writeFile(join(scene.work.dir, "lone.pack"), await packOf(scene.work, commit));
  await scene.work.git("index-pack", "lone.pack");
  const files = { packFile: join(scene.work.dir, "lone.pack"), indexFile: join(scene.work.dir, "lone.idx") };
  const base = await scene.newest();
  const main = await scene.work.git("rev-parse", "main");
  await scene.storage.publish(
    {
      ...{ path: base.path, base, packs: [{ ...files, objectCount: 1 }], atomic: false, disconnected: async () => [] },
      updates: [{ ref: "refs/heads/x", oldOid: zeroOid("sha1"), newOid: main }],
    },
    neverAborted,
  );
}

test("an object that came without its history opens no way around the check", async () => {
  await using scene = await JointScene.create();
  const { commit } = await commitOn(scene, "b", "b\n");
  await addLone(scene, commit);
  expect(scene.stores(commit)).toBe(true);
  const empty = { objectCount: 0, entries: new Uint8Array() };
  expect(await push(scene, { refs: { "refs/heads/b": commit }, pack: empty })).toEqual(["alone"]);
  await scene.work.git("checkout", "-q", "--detach", commit);
  const child = await scene.work.commit("c", "c\n");
  expect(await push(scene, { refs: { "refs/heads/c": child }, pack: scene.packOf([child], [commit]) })).toEqual(["alone"]);
  await scene.check();
});

test("nor does one that comes while a push is checked", async () => {
  await using scene = await JointScene.create();
  const { commit } = await commitOn(scene, "b", "b\n");
  await scene.work.git("rm", "-q", "b");
  const child = await scene.work.commit("c", "c\n");
  scene.beforeCheck = async () => {
    await addLone(scene, commit);
    await scene.read();
  };
  expect(await push(scene, { refs: { "refs/heads/c": child }, pack: scene.packOf([child], [commit]) })).toEqual(["alone"]);
  await scene.check();
});

test("a pack that has an object twice is stored without the second one", async () => {
  await using scene = await JointScene.create();
  const { commit } = await commitOn(scene, "b", "b\n");
  const own = scene.packOf([commit], [await scene.work.git("rev-parse", "main")]);
  const twice = scene.whole(Buffer.from(joinPacks([own, own], "sha1")));
  expect(await push(scene, { refs: { "refs/heads/b": commit }, pack: twice })).toEqual(["ok"]);
  await scene.check();
});

test("a small push that changes a large file does not bring the file into memory", async () => {
  await using scene = await JointScene.create();
  const large = randomBytes(3 * 1024 ** 2);
  await scene.work.git("checkout", "-q", "--detach", "main");
  const one = await scene.work.commit("large", large);
  expect(await push(scene, { refs: { "refs/heads/large": one } })).toEqual(["ok"]);
  large[5] = (large[5] as number) ^ 1;
  const two = await scene.work.commit("large", large);
  const pack = scene.packOf([two], [one]);
  expect(pack.entries.length).toBeLessThan(10_000);
  expect(await push(scene, { refs: { "refs/heads/large": two }, pack })).toEqual(["ok"]);
  expect([scene.checked?.pack?.objectCount, scene.checked?.pack?.content]).toEqual([4, undefined]);
  await scene.check();
});

test("a push of a tag needs only one place among the children of git at a time", async () => {
  await using scene = await JointScene.create({ git: { maxChildren: 1 } });
  await addLone(scene, (await commitOn(scene, "b", "b\n")).commit);
  await scene.work.git("tag", "-m", "one", "v1", "main");
  expect(await push(scene, { refs: { "refs/tags/v1": await scene.work.git("rev-parse", "v1") } })).toEqual(["ok"]);
});

/** A push with this file is served alone. */
const large = randomBytes(200 * 1024);

/** A node with an empty repository, and what stock git pushes to it. `walks` counts the walks through a history. */
async function pushTo(dir: string, work: TempRepo) {
  const [program, log] = [join(dir, "git"), join(dir, "commands")];
  await writeFile(program, `#!/bin/sh\necho "$*" >>${log}\nexec git "$@"\n`, { mode: 0o755 });
  const node = await startServicesNode(dir, "n1", { git: { binPath: program } });
  await node.storage.create("a.git", { objectFormat: "sha1", head: "refs/heads/main" }, neverAborted);
  return {
    node,
    push: (...args: string[]) => work.git("push", "-q", `${node.url}/a.git`, ...args),
    walks: async () => (await readFile(log, "latin1")).split("\n").filter((line) => line.startsWith("rev-list ")).length,
    isKnown: async () => {
      const newest = (await node.storage.newest("a.git", neverAborted)) as Generation;
      return node.linkedPacks.hasAll(newest, newest.packs);
    },
  };
}

test("large pushes to a repository that lacks nothing need no walk, and it stays known", async () => {
  await using dir = await tempDir();
  await using work = await TempRepo.create();
  const { node, push, walks, isKnown } = await pushTo(dir.path, work);
  await using _node = node;
  for (const name of ["one", "two"]) {
    await work.commit(name, Buffer.concat([large, Buffer.from(name)]));
    await push("main");
    expect([await isKnown(), await walks()]).toEqual([true, 0]);
  }
});

test("a large push on a commit that came without its files is refused", async () => {
  await using dir = await tempDir();
  await using work = await TempRepo.create();
  const { node, push, walks, isKnown } = await pushTo(dir.path, work);
  await using _node = node;
  await work.commit("one", "one\n");
  await push("main");
  const lone = await work.commit("two", "two\n");
  const repository = { storageName: "default", relativePath: "a.git" };
  const pack = await packOf(work, lone);
  const keep = async () => {
    await using write = await node.deps.repositories().write(repository, neverAborted);
    await write.keep(Readable.from([pack]), neverAborted);
  };
  await keep();
  expect(await isKnown()).toBe(false);
  await work.git("rm", "-q", "two");
  const child = await work.commit("large", large);
  const updates = [{ ref: "refs/heads/x", oldOid: zeroOid("sha1"), newOid: child }];
  const objects = Readable.from([await packOf(work, ...(await newIn(work, child)))]);
  const before = await walks();
  await using write = await node.deps.repositories().write(repository, neverAborted);
  expect(await write.push({ origin: "api", commands: updates, atomic: true, pack: objects }, neverAborted)).toMatchObject([
    { status: "rejected", problem: "missing object" },
  ]);
  expect(await walks()).toBeGreaterThan(before);
});

/** The objects that only the last commit has. */
async function newIn(work: TempRepo, commit: string): Promise<readonly string[]> {
  const listed = await work.git("rev-list", "--objects", commit, `^${commit}~1`);
  return listed.split("\n").map((line) => line.slice(0, 40));
}

test("a node that has started anew learns from a compaction that the repository needs no walk", async () => {
  await using dir = await tempDir();
  await using work = await TempRepo.create();
  for (const round of ["first", "second"]) {
    await using node = await startServicesNode(dir.path, round);
    const isKnown = async () => {
      const newest = await node.storage.newest("a.git", neverAborted);
      return newest !== undefined && node.linkedPacks.hasAll(newest, newest.packs);
    };
    if (round === "first") await node.storage.create("a.git", { objectFormat: "sha1", head: "refs/heads/main" }, neverAborted);
    else expect(await isKnown()).toBe(false);
    await work.commit(round, round);
    await work.git("push", "-q", `${node.url}/a.git`, "main");
    expect(await isKnown()).toBe(round === "first");
    await node.upkeep.repack("a.git", { prune: "never" }, neverAborted);
    expect(await isKnown()).toBe(true);
  }
});
