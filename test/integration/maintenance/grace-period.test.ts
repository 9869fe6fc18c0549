import { expect, test } from "vitest";
import { git, runGit } from "../../support/git/stock-git.ts";
import { ModelNodes } from "../../support/server/model/nodes.ts";
import { type Action, runStep } from "../../support/server/model/operations.ts";
import { repositoryAt, World } from "../../support/server/model/world.ts";

const hour = 3_600_000;

async function openScene() {
  const nodes = await ModelNodes.open(false);
  const world = new World(nodes);
  const { client, urlOf } = await nodes.get("n1");
  const run = async (...actions: Action[]) => {
    for (const action of actions) expect(await runStep(world, ["n1", "a.git", ...action]), action[0]).toBe(true);
  };
  await run(["create"], ["push", "main", 0, 0]);
  const life = world.lives.get("a.git");
  let fetches = 0;
  return {
    nodes,
    run,
    tipOf: (branch: string) => life?.refs.get(`refs/heads/${branch}`) as string,
    repeatedSquash: () => life?.squashed.at(-1) as string,
    squash: async (startSha: string, endSha: string) => {
      const user = { glId: "user-1", name: Buffer.from("Jo"), email: Buffer.from("jo@example.com") };
      const request = { repository: repositoryAt("a.git"), user, author: user, commitMessage: Buffer.from("squash"), startSha, endSha };
      return (await client.operation.userSquash(request)).squashSha;
    },
    pruneUnreachable: () => client.repository.pruneUnreachableObjects({ repository: repositoryAt("a.git") }),
    /** Whether a fetch by id gets the commit with its whole history. */
    isServed: async (oid: string) => {
      const dir = `${nodes.root}/fetch-${fetches++}`;
      await git("init", "-q", "--bare", dir);
      return (await runGit(["-C", dir, "fetch", "-q", urlOf("a.git"), oid])).code === 0;
    },
    [Symbol.asyncDispose]: () => nodes[Symbol.asyncDispose](),
  };
}

test("large garbage is pruned a day after a repack found it, however many repacks follow, and a fresh squash stays", async () => {
  await using scene = await openScene();
  const { nodes, run, tipOf, squash, isServed } = scene;
  await run(["pushLargeFile", "bulk"], ["push", "old", 1, 1], ["push", "topic", 2, 1]);
  const [garbage, old] = [tipOf("bulk"), tipOf("old")];
  const early = await squash(tipOf("main"), tipOf("topic"));
  await run(["squash", "topic"], ["deleteRef", "refs/heads/bulk"], ["deleteRef", "refs/heads/old"], ["repack"]);
  await nodes.ageStore(23 * hour);
  // Its parent is in the pack that is about to be dropped.
  const late = await squash(old, tipOf("topic"));
  // The same request gives the same commit, whose grace period starts again.
  await run(["squash", "topic"], ["repack"]);
  expect([await isServed(garbage), await isServed(early)]).toEqual([true, true]);
  await nodes.ageStore(2 * hour);
  await run(["repack"]);
  expect([await isServed(garbage), await isServed(early), await isServed(late)]).toEqual([false, false, true]);
  expect(await isServed(scene.repeatedSquash())).toBe(true);
  await run(["prune"]);
  expect(await isServed(late)).toBe(false);
});

test("a repository without refs keeps its objects for a day, and then ends up without them", async () => {
  await using scene = await openScene();
  const { nodes, run, tipOf, isServed } = scene;
  const tip = tipOf("main");
  await run(["deleteRef", "refs/heads/main"], ["repack"]);
  expect(await isServed(tip)).toBe(true);
  await nodes.ageStore(25 * hour);
  await run(["repack"]);
  expect(await isServed(tip)).toBe(false);
  await run(["push", "main", 0, 0]);
  expect(await isServed(tip)).toBe(true);
});

test("PruneUnreachableObjects drops small garbage too, but nothing of the last 30 minutes", async () => {
  await using scene = await openScene();
  const { nodes, run, tipOf, squash, isServed, pruneUnreachable } = scene;
  await run(["push", "old", 1, 1], ["push", "topic", 2, 1]);
  const old = tipOf("old");
  await run(["deleteRef", "refs/heads/old"]);
  await pruneUnreachable();
  expect(await isServed(old)).toBe(true);
  await nodes.ageStore(hour);
  const recent = await squash(tipOf("main"), tipOf("topic"));
  await pruneUnreachable();
  expect([await isServed(old), await isServed(recent), await isServed(tipOf("topic"))]).toEqual([false, true, true]);
});

test("a PruneUnreachableObjects that drops nothing does not restart the 30 minutes, although the base pack is old", async () => {
  await using scene = await openScene();
  const { nodes, run, tipOf, isServed, pruneUnreachable } = scene;
  await run(["repack"], ["push", "old", 1, 1]);
  const old = tipOf("old");
  await nodes.ageStore(hour);
  await run(["deleteRef", "refs/heads/old"], ["repack"]);
  await nodes.ageStore(hour / 3);
  await pruneUnreachable();
  expect(await isServed(old)).toBe(true);
  await nodes.ageStore(hour / 4);
  await pruneUnreachable();
  expect(await isServed(old)).toBe(false);
});
