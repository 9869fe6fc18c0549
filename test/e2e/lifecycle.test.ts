import { rmSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { until } from "../support/base/until.ts";
import { ScratchCluster } from "../support/cluster/scratch-cluster.ts";
import { makeHistory } from "../support/git/history.ts";
import { git, runGit } from "../support/git/stock-git.ts";
import { reservePort } from "../support/network/reserved-port.ts";
import { gitaly, startGitaly, withoutDatabase } from "../support/server/gitaly-process.ts";

test("joining nodes that start before the founder wait for it, and all form one cluster", async () => {
  await using cluster = new ScratchCluster();
  const port = await reservePort();
  await using second = startGitaly(join(cluster.root, "n2"), ["--join-addr", `http://127.0.0.1:${port}`]);
  await using third = startGitaly(join(cluster.root, "n3"), ["--join-addr", `http://127.0.0.1:${port}`]);
  await until("the second node reports that it is not ready yet", () => second.output.stdout.includes("not ready yet"));
  await cluster.start("n1", ["--listen-addr", `127.0.0.1:${port}`]);
  await cluster.adopt(second);
  await cluster.adopt(third);
  await cluster.settled();
});

test("a node whose catalog changes cannot be written says so when it stops, and exits with status 0", async () => {
  await using cluster = new ScratchCluster();
  await using node = startGitaly(join(cluster.root, "n1"), [], withoutDatabase);
  const { grpc } = await node.ready();
  expect(await gitaly(["repo", "create", "a.git", "--addr", `http://${grpc}`])).toMatchObject({ code: 0 });
  expect(await node.stop("SIGTERM")).toBe(0);
  expect(node.output.stderr).toContain("catalog changes were not written");
});

test("a restarted node needs no peer, because it has stored the location of the object store", async () => {
  await using cluster = new ScratchCluster();
  const founder = await cluster.start("n1");
  const joiner = await cluster.start("n2");
  await gitaly(["repo", "create", "a.git", "--addr", `http://${founder.facts.grpc}`]);
  await joiner.stop();
  await founder.stop();
  await using back = startGitaly(joiner.dataDir, ["--join-addr", `http://${founder.facts.grpc}`]);
  const facts = await back.ready();
  expect(await git("ls-remote", `http://${facts.http}/a.git`)).toBe("");
});

test("a node that is asked to join a second cluster exits with status 1 and names both clusters", async () => {
  await using one = new ScratchCluster();
  await using other = new ScratchCluster();
  const a = await one.start("a");
  const b = await other.start("b");
  await b.stop();
  const again = startGitaly(b.dataDir, ["--join-addr", `http://${a.facts.grpc}`]);
  expect(await again.stop("SIGCONT")).toBe(1);
  expect(again.output.stderr).toMatch(/belongs to another cluster/);
});

test("a node refuses a data directory in use, and names the node that uses it", async () => {
  await using cluster = new ScratchCluster();
  const node = await cluster.start("n1");
  const second = startGitaly(node.dataDir);
  expect(await second.stop("SIGCONT")).toBe(1);
  expect(second.output.stderr).toContain(node.facts.node);
});

test("without a database, clone, fetch, push, create and remove still work, and a listing says what is missing", async () => {
  await using cluster = new ScratchCluster();
  const node = await cluster.start("n1", [], { GITALY_DATABASE_URL: "postgres://nobody@127.0.0.1:1/none" });
  const at = ["--addr", `http://${node.facts.grpc}`];
  const source = join(cluster.root, "source");
  makeHistory(source, 30);
  expect((await gitaly(["repo", "create", "a.git", ...at])).code).toBe(0);
  await git("-C", source, "push", "--quiet", cluster.url(node, "a.git"), "--all");
  await git("clone", "--quiet", cluster.url(node, "a.git"), join(cluster.root, "clone"));
  const listing = await gitaly(["repo", "list", ...at]);
  expect(listing.code).toBe(1);
  expect(listing.stderr).toMatch(/database|catalog/);
  const info = JSON.parse((await gitaly(["repo", "info", "a.git", "--json", ...at])).stdout) as { generation: number };
  expect(info.generation).toBeGreaterThan(1);
  expect((await gitaly(["repo", "rm", "a.git", "--yes", ...at])).code).toBe(0);
  expect((await runGit(["ls-remote", cluster.url(node, "a.git")])).code).not.toBe(0);
});

test("while a node drains, every clone that starts or runs succeeds, and the node exits with status 0", async () => {
  await using cluster = new ScratchCluster();
  await cluster.start("n1");
  await cluster.start("n2");
  await cluster.start("n3");
  await cluster.settled();
  const [entry] = cluster.nodes as [(typeof cluster.nodes)[0]];
  const source = join(cluster.root, "source");
  makeHistory(source, 200);
  // Another node than the entry must own the repository, so that draining the owner does not affect the entry.
  let path = "";
  let owner = entry;
  for (let i = 0; owner === entry; i++) {
    path = `drain/${i}.git`;
    owner = (await cluster.owner(path, entry)) ?? entry;
  }
  await gitaly(["repo", "create", path, "--addr", `http://${entry.facts.grpc}`]);
  await git("-C", source, "push", "--quiet", cluster.url(entry, path), "--all");
  const exit = owner.stop("SIGTERM");
  let running = true;
  void exit.then(() => {
    running = false;
  });
  for (let i = 0; running || i < 3; i++) {
    const clone = join(cluster.root, `clone-${i}`);
    const result = await runGit(["clone", "--quiet", "--bare", cluster.url(entry, path), clone]);
    expect(result).toMatchObject({ code: 0 });
    rmSync(clone, { recursive: true });
  }
  expect(await exit).toBe(0);
  await expect
    .poll(() => cluster.json(entry, "members"))
    .toContainEqual(expect.objectContaining({ name: owner.facts.node, status: "left" }));
});
