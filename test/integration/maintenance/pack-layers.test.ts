import { expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { git } from "../../support/git/stock-git.ts";
import { PackingScene } from "../../support/maintenance/packing-scene.ts";

const main = "refs/heads/main";

/** A large default branch with a tag, two topic branches, a merge request and a keep-around ref. */
async function forge(scene: PackingScene, bytes = 100_000): Promise<void> {
  await scene.commit(main, { count: 5, bytes });
  await scene.commit("refs/tags/v1", { from: `${main}~2` });
  for (const ref of ["heads/open", "heads/squashed", "merge-requests/1/head", "keep-around/1"]) {
    await scene.commit(`refs/${ref}`, { from: main, count: 2 });
  }
  await scene.push();
}

/** The repository has the history of its refs and no other object, and its commit-graph names no other commit. */
async function expectExact(scene: PackingScene, path: string): Promise<void> {
  const sorted = async (...args: string[]) => (await scene.inspect(path, args)).split("\n").sort();
  const reachable = await sorted("rev-list", "--objects", "--no-object-names", "--all");
  expect(await sorted("cat-file", "--batch-all-objects", "--batch-check=%(objectname)")).toEqual(reachable);
  await scene.inspect(path, ["fsck", "--full", "--strict"]);
}

test.each(["sha1", "sha256"] as const)("a fork of a %s repository with internal refs shares what its branches reach", async (format) => {
  await using scene = await PackingScene.start(format);
  await forge(scene);
  await scene.repack();
  expect(await scene.roles()).toBe("internal topics base");
  expect((await scene.fork("whole.git")).uploadedShare).toBe(0);
  await expectExact(scene, "whole.git");

  await scene.commit(main, { from: main, bytes: 100_000 });
  await scene.push(main);
  await scene.commit("refs/keep-around/2", { from: main });
  await scene.push("refs/keep-around/2");
  await scene.push(":refs/heads/squashed");
  const { fork, uploadedShare } = await scene.fork("later.git");
  const { packs } = await scene.newest();
  expect(fork.packs.slice(1)).toEqual([packs[2], packs[3]]);
  expect(uploadedShare).toBeLessThan(0.01);
  expect([await scene.roles("later.git"), await scene.plan("later.git")]).toEqual(["topics base added", undefined]);
  await expectExact(scene, "later.git");
});

test("a fork's large remainder counts towards a full repack", async () => {
  await using scene = await PackingScene.start();
  await scene.commit(main);
  await scene.push();
  await scene.repack();
  await scene.commit(main, { from: main, files: 400 });
  await scene.commit("refs/keep-around/1", { from: main });
  await scene.push();
  await scene.fork("fork.git");
  expect([await scene.roles("fork.git"), await scene.plan("fork.git")]).toEqual(["base added", "repack"]);
  await expectExact(scene, "fork.git");
});

test("a fork shares the large pack of a repository that was never repacked", async () => {
  await using scene = await PackingScene.start();
  await scene.commit(main, { count: 3, bytes: 100_000 });
  await scene.push();
  await scene.commit(main, { from: main });
  await scene.commit("refs/keep-around/1", { from: main });
  await scene.push();
  expect((await scene.fork("fork.git")).uploadedShare).toBeLessThan(0.01);
  await expectExact(scene, "fork.git");
});

test("a fork copies a base pack that has objects outside its history, and needs no repack afterwards", async () => {
  await using scene = await PackingScene.start();
  await forge(scene, 300_000);
  await scene.repack();
  // The topic branches have more objects than the tag, so the size of the history does not show that it is gone.
  await scene.push(":refs/tags/v1");
  const { fork } = await scene.fork("fork.git");
  expect(fork.packs.every(({ pack }) => pack.name.startsWith(fork.repoId))).toBe(true);
  expect([await scene.roles("fork.git"), await scene.plan("fork.git")]).toEqual(["topics base", undefined]);
  await expectExact(scene, "fork.git");
  await scene.fork("single.git", "refs/heads/open");
  await expectExact(scene, "single.git");
});

test.each([
  ["many commits", { count: 100 }],
  ["many objects", { files: 400 }],
])("a branch with %s joins the base pack, so that no clone walks it", async (_, size) => {
  await using scene = await PackingScene.start();
  await scene.commit(main);
  await scene.commit("refs/heads/stable", { from: main, ...size });
  await scene.commit("refs/heads/topic", { from: main });
  await scene.push();
  await scene.repack();
  expect([await scene.roles(), (await scene.newest()).packs[0]?.objectCount]).toEqual(["topics base", 4]);
});

test.each([
  ["no default branch", ["refs/heads/a", "refs/heads/b"]],
  ["only internal refs", ["refs/keep-around/1", "refs/notes/commits"]],
])("a repository with %s gets one pack with a bitmap", async (_, refs) => {
  await using scene = await PackingScene.start();
  await scene.node.storage.setHead("a.git", "refs/heads/unborn", neverAborted);
  for (const ref of refs) await scene.commit(ref);
  await scene.push();
  await scene.repack();
  expect(await scene.roles()).toBe("base");
});

test("a full repack keeps the base pack until its refs reach other objects", async () => {
  await using scene = await PackingScene.start();
  await forge(scene);
  await scene.repack();
  const basePack = async () => (await scene.newest()).packs.at(-1);
  const first = await basePack();
  await scene.commit("refs/keep-around/2", { from: main });
  await scene.push();
  await scene.push(":refs/heads/squashed");
  await scene.repack();
  expect([await scene.roles(), await basePack()]).toEqual(["unreachable internal topics base", first]);
  await scene.node.upkeep.prune("a.git", neverAborted);
  expect([await scene.roles(), await basePack()]).toEqual(["internal topics base", first]);
  await expectExact(scene, "a.git");

  // As many objects as before, but other ones.
  await scene.commit("refs/tags/v1", { from: `${main}~2` });
  await scene.push("refs/tags/v1");
  await scene.repack();
  const second = await basePack();
  expect([second?.objectCount, second?.pack.name === first?.pack.name]).toEqual([first?.objectCount, false]);
  await scene.push(":refs/tags/v1");
  await scene.node.upkeep.prune("a.git", neverAborted);
  await expectExact(scene, "a.git");
});

test("a large first push is stored in layers, so that no repack uploads it again", async () => {
  await using scene = await PackingScene.start();
  await scene.commit("refs/tags/many", { files: 400 });
  await forge(scene, 900_000);
  expect([await scene.roles(), await scene.plan()]).toEqual(["internal topics base", undefined]);
  const refs = await git("-C", scene.work, "for-each-ref");
  expect(await scene.inspect("a.git", ["for-each-ref"])).toBe(refs);
  await expectExact(scene, "a.git");
  expect((await scene.fork("fork.git")).uploadedShare).toBe(0);
});

test("a repository that an earlier version packed gets layers, and its forks go on sharing the old pack", async () => {
  await using scene = await PackingScene.start();
  await scene.commit(main, { count: 2, bytes: 600_000 });
  await scene.push();
  await scene.packAsEarlierVersion();
  await scene.fork("old.git");
  expect([await scene.plan(), await scene.plan("old.git")]).toEqual(["repack", undefined]);
  await scene.repack();
  expect(await scene.plan()).toBeUndefined();
});
