import { expect, test } from "vitest";
import { neverAborted, toByteString } from "../../../src/base/index.ts";
import { PackingScene } from "../../support/maintenance/packing-scene.ts";

const main = "refs/heads/main";

/** The sum of a Trace2 counter. */
function counted(trace: string, name: string): number {
  const values = trace.matchAll(new RegExp(`"${name}"(?::|,"value":")(\\d+)`, "g"));
  return Array.from(values).reduce((sum, [, value]) => sum + Number(value), 0);
}

/** Has the node count the commits that change a path. `filtered` is the number of commits for which git consulted a Bloom filter. */
async function history(scene: PackingScene, relativePath: string, path: string): Promise<{ commits: number; filtered: number }> {
  await using version = await scene.node.deps.repositories().open({ storageName: "default", relativePath }, neverAborted);
  const revisions = [version.refs.get(main)?.oid as string];
  let output = "";
  const trace = await scene.trace(async () => {
    const command = { command: "rev-list", flags: ["--count"], revisions, paths: [toByteString(path)] } as const;
    for await (const chunk of version.output(command, neverAborted)) output += Buffer.from(chunk).toString();
  });
  return { commits: Number(output), filtered: counted(trace, "maybe") + counted(trace, "definitely_not") };
}

/** 21 commits, with enough objects for a commit-graph. */
async function largeHistory(scene: PackingScene): Promise<void> {
  await scene.commit(main, { count: 20, files: 110 });
  await scene.commit(main, { from: main, path: "größe" });
  await scene.push();
}

/** Older versions of git consult no filter for the root commit. */
const all = (commits: number) => expect.toBeOneOf([commits - 1, commits]);

const update = (scene: PackingScene) => scene.node.upkeep.updateCommitGraph("a.git", neverAborted);
const computedFilters = async (scene: PackingScene, work: () => Promise<unknown>) => counted(await scene.trace(work), "filter-computed");

test("the commit-graph follows pushes, and no filter is computed twice", async () => {
  await using scene = await PackingScene.start();
  await largeHistory(scene);
  await scene.packAsEarlierVersion();
  expect(await scene.plan()).toBe("graph");
  expect(await computedFilters(scene, () => update(scene))).toBe(21);
  expect(await history(scene, "a.git", "d1")).toEqual({ commits: 4, filtered: all(21) });

  await scene.commit(main, { from: main, count: 30, path: "new" });
  await scene.push();
  expect(await scene.plan()).toBeUndefined();
  await scene.commit(main, { from: main, count: 5, path: "new" });
  await scene.push();
  expect(await scene.plan()).toBe("graph");
  const { packs } = await scene.newest();
  expect(await computedFilters(scene, () => update(scene))).toBe(35);
  expect([await scene.plan(), (await scene.newest()).packs]).toEqual([undefined, packs]);
  expect(await history(scene, "a.git", "new")).toEqual({ commits: 35, filtered: all(56) });

  await scene.commit(main, { from: main });
  await scene.push();
  expect(await computedFilters(scene, () => scene.repack())).toBe(1);
  expect(await scene.plan()).toBeUndefined();
  expect(await history(scene, "a.git", "größe")).toEqual({ commits: 1, filtered: 0 });
});

test("a fork shares the commit-graph only if it has all its commits, and otherwise takes over the filters", async () => {
  await using scene = await PackingScene.start();
  await largeHistory(scene);
  await scene.repack();
  await scene.commit("refs/keep-around/1", { from: main });
  await scene.push();
  expect((await scene.fork("before.git")).fork.commitGraph).toEqual((await scene.newest()).commitGraph);

  await update(scene);
  expect(await computedFilters(scene, () => scene.fork("after.git"))).toBe(0);
  const fork = await scene.newest("after.git");
  expect(fork.commitGraph?.name).toContain(fork.repoId);
  await scene.inspect("after.git", ["commit-graph", "verify"]);
  expect([await history(scene, "after.git", "d1"), await scene.plan("after.git")]).toEqual([{ commits: 4, filtered: all(21) }, undefined]);
});

test("a commit-graph is discarded if a prune has dropped one of its commits meanwhile", async () => {
  await using scene = await PackingScene.start();
  await scene.commit(main);
  await scene.commit("refs/heads/gone", { from: main });
  await scene.push();
  const upkeep = scene.node.upkeepWith(async () => {
    await scene.push(":refs/heads/gone");
    await scene.node.upkeep.prune("a.git", neverAborted);
  });
  expect(await upkeep.updateCommitGraph("a.git", neverAborted)).toBeUndefined();
  expect((await scene.newest()).commitGraph).toBeUndefined();
});

test("an inherited commit-graph with foreign commits is not passed on and is rewritten, and a sound one stays shared", async () => {
  await using scene = await PackingScene.start();
  const { storage, upkeep, deps } = scene.node;
  await largeHistory(scene);
  await scene.repack();
  const sound = (await scene.fork("sound.git")).fork;
  await scene.commit("refs/keep-around/1", { from: main });
  await scene.push();
  await scene.repack();
  await scene.push(":refs/keep-around/1");
  // As an earlier version forks: the packs from the bitmap on, and the graph unchecked.
  const source = await scene.newest();
  await storage.fork({ path: "old.git", source: { ...source, packs: source.packs.slice(-1) } }, neverAborted);
  const named = (relativePath: string) => ({ storageName: "default", relativePath });
  await deps.repositories().fork(named("old.git"), named("next.git"), {}, neverAborted);
  await scene.inspect("next.git", ["commit-graph", "verify"]);

  for (const path of ["old.git", "sound.git"]) {
    expect(await scene.plan(path)).toBe("graph");
    await upkeep.updateCommitGraph(path, neverAborted);
    expect(await scene.plan(path)).toBeUndefined();
    await scene.inspect(path, ["commit-graph", "verify"]);
  }
  expect((await scene.newest("sound.git")).commitGraph).toEqual(sound.commitGraph);
});

test("no commit-graph is planned for a repository without refs until its next generation", async () => {
  await using scene = await PackingScene.start();
  await scene.commit("refs/tags/gone", { files: 2000 });
  await scene.push();
  await scene.packAsEarlierVersion();
  await scene.push(":refs/tags/gone");
  expect(await scene.plan()).toBe("graph");
  expect(await update(scene)).toMatchObject({ isRepackPostponed: true });
  expect(await scene.plan()).toBeUndefined();
  await scene.commit(main);
  await scene.push(main);
  expect(await scene.plan()).toBe("graph");
});
