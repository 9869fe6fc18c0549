import { join } from "node:path";
import { expect, test } from "vitest";
import { until } from "../support/base/until.ts";
import { ScratchCluster } from "../support/cluster/scratch-cluster.ts";
import { makeHistory } from "../support/git/history.ts";
import { createRefs } from "../support/git/raw-push.ts";
import { git, runGit } from "../support/git/stock-git.ts";
import { gitaly, startGitaly } from "../support/server/gitaly-process.ts";

const path = "crash/app.git";

test("no acknowledged push is lost if the owner is killed twice while pushes run through two nodes", async () => {
  await using cluster = new ScratchCluster();
  for (const name of ["n1", "n2", "n3"]) await cluster.start(name);
  await cluster.settled();
  const [entry] = cluster.nodes as [(typeof cluster.nodes)[0]];
  await gitaly(["repo", "create", path, "--addr", `http://${entry.facts.grpc}`]);
  const source = join(cluster.root, "source");
  makeHistory(source, 60);
  const oids = (await git("-C", source, "rev-list", "main")).trim().split("\n");

  const acknowledged = new Map<string, string>();
  const unclear = new Set<string>();
  let over = false;
  const push = async (worker: number) => {
    for (let i = 0; !over && i < 200; i++) {
      const ref = `refs/heads/w${worker}/${i}`;
      const oid = oids[(worker * 31 + i) % oids.length] as string;
      const alive = cluster.nodes.filter((node) => node.child.exitCode === null && node.child.signalCode === null);
      const node = alive[(worker + i) % alive.length] as (typeof alive)[0];
      const result = await runGit(["-C", source, "push", "--quiet", cluster.url(node, path), `${oid}:${ref}`]);
      if (result.code === 0) acknowledged.set(ref, oid);
      else unclear.add(ref);
    }
  };
  const pushers = [push(0), push(1)];
  for (const count of [5, 10]) {
    // The crash depends on the number of finished pushes, not on a clock.
    await until("enough pushes are acknowledged", () => acknowledged.size >= count);
    const alive = cluster.nodes.filter((node) => node.child.exitCode === null && node.child.signalCode === null);
    const owner = (await cluster.owner(path, alive[0] as (typeof alive)[0])) ?? (alive[0] as (typeof alive)[0]);
    if (alive.includes(owner) && alive.length > 1) await owner.stop("SIGKILL");
  }
  const before = acknowledged.size;
  const survivor = cluster.nodes.find(
    (node) => node.child.exitCode === null && node.child.signalCode === null,
  ) as (typeof cluster.nodes)[0];
  await until("five more pushes are acknowledged", () => acknowledged.size >= before + 5);
  over = true;
  await Promise.all(pushers);

  const listed = new Map(
    (await git("ls-remote", cluster.url(survivor, path)))
      .trim()
      .split("\n")
      .map((line) => line.split("\t").reverse() as [string, string]),
  );
  for (const [ref, oid] of acknowledged) expect(listed.get(ref), ref).toBe(oid);
  for (const ref of listed.keys()) expect(ref === "HEAD" || acknowledged.has(ref) || unclear.has(ref), ref).toBe(true);
  const clone = join(cluster.root, "clone");
  await git("clone", "--quiet", "--mirror", cluster.url(survivor, path), clone);
  expect((await runGit(["-C", clone, "fsck", "--full", "--strict"])).code).toBe(0);
});

test("no acknowledged push is lost if a node is killed while it serves many together", async () => {
  await using cluster = new ScratchCluster();
  const node = await cluster.start("n1");
  await gitaly(["repo", "create", path, "--addr", `http://${node.facts.grpc}`]);
  const source = join(cluster.root, "source");
  makeHistory(source, 40);
  const oids = (await git("-C", source, "rev-list", "main")).trim().split("\n");
  const acknowledged = new Map<string, string>();
  const pushUntilKilled = async (worker: number) => {
    for (let i = 0; ; i++) {
      const ref = `refs/heads/w${worker}/${i}`;
      const oid = oids[(worker * 7 + i) % oids.length] as string;
      // Each sends the whole history, so that the pushes of a group have objects in common.
      await createRefs(cluster.url(node, path), source, [ref], oid);
      acknowledged.set(ref, oid);
      // The crash depends on the number of finished pushes, not on a clock.
      if (acknowledged.size === 60) await node.stop("SIGKILL");
    }
  };
  await Promise.allSettled(Array.from({ length: 20 }, (_, worker) => pushUntilKilled(worker)));
  expect(acknowledged.size).toBeGreaterThanOrEqual(60);

  const again = await cluster.adopt(startGitaly(join(cluster.root, "n1")));
  const clone = join(cluster.root, "clone");
  await git("clone", "--quiet", "--mirror", cluster.url(again, path), clone);
  const refs = (await git("-C", clone, "for-each-ref", "--format=%(refname) %(objectname)")).trim().split("\n");
  expect(refs).toEqual(expect.arrayContaining([...acknowledged].map((entry) => entry.join(" "))));
  expect((await runGit(["-C", clone, "fsck", "--full", "--strict"])).code).toBe(0);
});
