import { existsSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { until } from "../support/base/until.ts";
import { type ClusterNode, ScratchCluster } from "../support/cluster/scratch-cluster.ts";
import { makeHistory } from "../support/git/history.ts";
import { git } from "../support/git/stock-git.ts";
import { gitaly, nodePids, type ReadyFacts, startGitaly } from "../support/server/gitaly-process.ts";

interface Member {
  readonly name: string;
  readonly status: string;
  readonly http: string;
}

const three = ["--processes", "3"];
const quick = { GITALY_DRAIN_LINGER: "100ms" };

function isAlive(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch {
    return false;
  }
}

/** Waits until the node sees `count` members that are ready. */
async function readyMembers(cluster: ScratchCluster, node: ClusterNode, count: number): Promise<readonly Member[]> {
  let members: readonly Member[] = [];
  const areReady = async () => {
    members = await cluster.json<Member[]>(node, "members");
    return members.filter(({ status }) => status === "ready").length === count;
  };
  await until(`${count} members are ready`, areReady, 60_000, () => members);
  return members;
}

/** Pushes a new branch through each member and reads it through all others. */
async function useThroughEach(cluster: ScratchCluster, members: readonly Member[], name: string): Promise<void> {
  const source = join(cluster.root, "source");
  if (!existsSync(source)) makeHistory(source, 20);
  for (const [i, { http }] of members.entries()) {
    await git("-C", source, "push", "--quiet", `${http}/a.git`, `HEAD:refs/heads/${name}-${i}`);
    const clone = join(cluster.root, `clone-${name}-${i}`);
    await git("clone", "--quiet", `${http}/a.git`, clone);
  }
  for (const { http } of members) {
    const branches = (await git("ls-remote", `${http}/a.git`, `refs/heads/${name}-*`)).split("\n").filter(Boolean);
    expect(branches).toHaveLength(members.length);
  }
}

test("one command runs several nodes of one cluster; a killed one comes back, and a drain ends them all", async () => {
  await using cluster = new ScratchCluster();
  const node = await cluster.start("n", three, quick);
  // Readiness covers all processes, so nothing waits here. Gossip tells the first one a moment later.
  const joined = await cluster.json<Member[]>(node, "members");
  expect(await Promise.all(joined.map(async ({ http }) => (await fetch(`${http}/-/ready`)).status))).toEqual([200, 200, 200]);
  const members = await readyMembers(cluster, node, 3);
  expect((await gitaly(["repo", "create", "a.git", "--addr", `http://${node.facts.grpc}`])).code).toBe(0);
  await useThroughEach(cluster, members, "before");

  const pids = nodePids(node.dataDir);
  expect(new Set(pids).size).toBe(3);
  process.kill(pids[1] as number, "SIGKILL");
  await until("the node logs the restart", () => node.output.stderr.includes("is being restarted"));
  await until("the second process has a new id", () => nodePids(node.dataDir)[1] !== pids[1]);
  const again = await readyMembers(cluster, node, 3);
  // It has its name and its place in the ring again.
  expect(again.map(({ name, http }) => [name, http])).toEqual(members.map(({ name, http }) => [name, http]));
  await useThroughEach(cluster, again, "after");

  const running = nodePids(node.dataDir);
  expect(await node.stop()).toBe(0);
  expect(running.filter(isAlive)).toEqual([]);
  expect(node.output.stderr).not.toContain('"level":60');
});

test("no process outlives the first one, and a new start finds everything again", async () => {
  await using cluster = new ScratchCluster();
  const node = await cluster.start("n", three, quick);
  const names = (await cluster.json<Member[]>(node, "members")).map(({ name }) => name);
  expect((await gitaly(["repo", "create", "a.git", "--addr", `http://${node.facts.grpc}`])).code).toBe(0);
  const pids = nodePids(node.dataDir);
  await node.stop("SIGKILL");
  // At once: the others may still have their directories when the new ones start.
  await using started = startGitaly(node.dataDir, three, quick);
  const back = await cluster.adopt(started);
  expect(pids.filter(isAlive)).toEqual([]);
  const members = await readyMembers(cluster, back, 3);
  expect(members.map(({ name }) => name)).toEqual(names);
  await useThroughEach(cluster, members, "back");
  expect(await back.stop("SIGINT")).toBe(0);
});

test("several processes join a cluster, and its other members see each of them", async () => {
  await using cluster = new ScratchCluster();
  const founder = await cluster.start("founder", [], quick);
  const joiner = await cluster.start("joiner", three, quick);
  expect(await readyMembers(cluster, founder, 4)).toHaveLength(4);
  const facts: ReadyFacts = joiner.facts;
  expect(facts.pid).toBe(joiner.child.pid);
});
