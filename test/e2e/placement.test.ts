import { randomBytes } from "node:crypto";
import { expect, test } from "vitest";
import { GitalyClient } from "../../src/client/index.ts";
import type { RouteResponse__Output } from "../../src/proto/gen/gitaly_gossip/v1/RouteResponse.ts";
import { until } from "../support/base/until.ts";
import { ScratchCluster } from "../support/cluster/scratch-cluster.ts";
import { git } from "../support/git/stock-git.ts";
import { TempRepo } from "../support/git/temp-repo.ts";
import { GitalyCaller } from "../support/grpc/gitaly-scene.ts";
import { gitaly } from "../support/server/gitaly-process.ts";

test("what an operator sets for a repository counts on all nodes soon, and a clone through any node works", async () => {
  await using cluster = new ScratchCluster();
  const zones = new Map<string, string>();
  for (const [name, zone] of Object.entries({ n1: "eu", n2: "eu", n3: "us" })) {
    const node = await cluster.start(name, [], { GITALY_CLUSTER_ZONE: zone });
    zones.set(node.facts.node, zone);
  }
  await cluster.settled();
  const [first] = cluster.nodes;
  if (!first) throw new Error("no node");
  const addr = ["--addr", `http://${first.facts.grpc}`];
  const path = "placed.git";
  await gitaly(["repo", "create", path, ...addr], cluster);
  const set = async (...options: string[]) =>
    expect(await gitaly(["repo", "set", path, ...options, ...addr], cluster)).toMatchObject({ code: 0 });
  const clients = cluster.nodes.map(({ facts }) => new GitalyClient({ addresses: facts.grpc }));
  const repository = { storageName: "default", relativePath: path };
  const everywhere = async (expected: string) => {
    const routes = () => Promise.all(clients.map((client) => client.cluster.route({ repository })));
    const zonesOf = ({ owners }: RouteResponse__Output) => owners.map(({ name }) => zones.get(name) ?? "").sort();
    await until(`owners are in ${expected}`, async () => (await routes()).every((route) => zonesOf(route).join() === expected));
    expect(new Set((await routes()).map(({ owners }) => owners.map(({ name }) => name).join())).size).toBe(1);
  };
  // Of the three nodes, two are in one zone, but the owners are not.
  await set("--replicas", "2");
  await everywhere("eu,us");
  await set("--zone", "eu");
  await everywhere("eu,eu");
  await set("--replicas", "default", "--zone", "us");
  await everywhere("us");
  expect(await cluster.json(first, "repo", "info", path)).toMatchObject({ replicas: 1, zone: "us", zone_pinned: true });
  const dir = `${cluster.root}/work`;
  await git("init", "--quiet", "--initial-branch=main", dir);
  await git("-C", dir, "commit", "--quiet", "--allow-empty", "--message", "one");
  await git("-C", dir, "push", "--quiet", cluster.url(first, path), "main");
  for (const node of cluster.nodes) {
    const heads = await git("ls-remote", cluster.url(node, path), "main");
    expect(heads.split("\t")[0]).toBe((await git("-C", dir, "rev-parse", "main")).trim());
  }
  await set("--zone", "nowhere");
  await until("the setting is known", async () => (await clients[0]?.cluster.route({ repository }))?.zone === "nowhere");
  expect((await clients[0]?.cluster.route({ repository }))?.owners).toHaveLength(1);
  for (const client of clients) await client.close();
});

test("a repository that many calls read at once gets another owner, and all nodes know it", async () => {
  await using cluster = new ScratchCluster({ GITALY_CLUSTER_HOT_READS: "1" });
  const first = await cluster.start("n1");
  await cluster.start("n2");
  await cluster.settled();
  await using work = await TempRepo.create();
  await work.commit("large", randomBytes(16 * 1024 ** 2));
  const repository = await new GitalyCaller(first.facts).publish(work);
  const owner = new GitalyCaller(((await cluster.owner(repository.relativePath, first)) ?? first).facts);
  const request = { repository, oid: await work.git("rev-parse", "main:large"), limit: -1 };
  const cancels = await Promise.all(Array.from({ length: 6 }, () => owner.hold("gitaly.BlobService/GetBlob", request)));
  for (const { facts } of cluster.nodes) {
    await using client = new GitalyClient({ addresses: facts.grpc });
    await until("there are two owners", async () => (await client.cluster.route({ repository })).owners.length === 2, 90_000);
  }
  for (const cancel of cancels) cancel();
});
