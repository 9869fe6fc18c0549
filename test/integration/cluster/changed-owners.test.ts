import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { beforeAll, expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { GitalyClient } from "../../../src/client/index.ts";
import { until } from "../../support/base/until.ts";
import { startPostgresCluster } from "../../support/db/postgres-cluster.ts";
import { git } from "../../support/git/stock-git.ts";
import { ServerFixture, type ServerNode } from "../../support/server/server-fixture.ts";

// Each node is in the zone of its own name, and each repository has one owner.
const names = ["n1", "n2", "n3"];
const nodes = new Map<string, ServerNode>();
let fixture: ServerFixture;
let client: GitalyClient;

const node = (name: string) => nodes.get(name) as ServerNode;
const urlAt = (name: string, path: string) => `http://${node(name).server.info.http}/${path}`;
const clientOf = (name: string) => new GitalyClient({ addresses: `grpc://${node(name).server.info.grpc}` });
const packsAt = async (name: string) =>
  (await readdir(join(node(name).dataDir, "cache/artifacts"), { recursive: true })).filter((path) => path.endsWith(".pack"));

beforeAll(async () => {
  const database = await startPostgresCluster({ replicas: 0 });
  fixture = await ServerFixture.open();
  for (const name of names) {
    const flags = { "node-name": name, ...(name !== "n1" && { "join-addr": `http://${node("n1").server.info.grpc}` }) };
    nodes.set(name, await fixture.start(name, flags, { env: { GITALY_DATABASE_URL: database.primary.url, GITALY_CLUSTER_ZONE: name } }));
    await node(name).server.whenReady(neverAborted);
  }
  for (const name of names) {
    await using each = clientOf(name);
    await until("the ring has every node", async () => (await each.cluster.status({})).siteCount === names.length);
  }
  client = clientOf("n1");
  return async () => {
    await client[Symbol.asyncDispose]();
    await fixture[Symbol.asyncDispose]();
    await database[Symbol.asyncDispose]();
  };
});

/** Creates a repository with one pack, which only its owner has. */
async function pushed(relativePath: string) {
  const repository = { storageName: "default", relativePath };
  const owner = (await client.cluster.route({ repository })).owners[0]?.name ?? "";
  const before = await packsAt(owner);
  const work = join(fixture.root, relativePath);
  await client.repository.createRepository({ repository });
  await git("init", "-q", "-b", "main", work);
  await git("-C", work, "commit", "-q", "--allow-empty", "-m", relativePath);
  await git("-C", work, "push", "-q", urlAt(owner, relativePath), "main");
  await fixture.idle();
  const [pack = ""] = (await packsAt(owner)).filter((path) => !before.includes(path));
  const holders = async () => (await Promise.all(names.map(async (name) => ((await packsAt(name)).includes(pack) ? [name] : [])))).flat();
  expect(await holders()).toEqual([owner]);
  return { repository, owner, others: names.filter((name) => name !== owner) as [string, string], holders };
}

test("the owners under a new zone or number of replicas have the repository when the call returns", async () => {
  const { repository, owner, others, holders } = await pushed("set.git");
  const moved = await client.cluster.setPlacement({ repository, zone: { name: others[0], pinned: false } });
  expect(moved.owners).toEqual([{ node: others[0], problem: "" }]);
  expect(await holders()).toEqual([owner, others[0]].sort());
  const { owners } = await client.cluster.setPlacement({ repository, replicas: 3 });
  expect(owners.map(({ problem }) => problem)).toEqual(["", "", ""]);
  expect(owners[0]?.node).toBe(others[0]);
  expect(await holders()).toEqual(names);
});

test("a node prefetches a repository that a restore has placed on it", async () => {
  const { repository, others, holders } = await pushed("restored.git");
  await client.cluster.setPlacement({ repository, zone: { name: others[0], pinned: true } });
  const generation = (await client.cluster.getRepository({ repository })).repository?.generation ?? 0;
  await client.repository.removeRepository({ repository });
  await fixture.idle();
  for (const name of names) await node(name).runTask("catalog_writer");
  await node(others[0]).runTask("placements");
  const prefetches = async () => (await node(others[0]).metrics()).match(/^gitaly_cluster_warmed_total.*/gm)?.join();
  const before = await prefetches();
  await client.cluster.restoreRepository({ repository, generation });
  await fixture.idle();
  for (const name of names) await node(name).runTask("catalog_writer");
  await node(others[0]).runTask("placements");
  expect(await prefetches()).not.toBe(before);
  expect(await holders()).toContain(others[0]);
});

test("Git, LFS and the JSON API take the routing headers of gRPC", async () => {
  const { owner, others } = await pushed("headers.git");
  const [entry, near] = others;
  const servedBy = async (tail: string, headers: Record<string, string>) =>
    (await fetch(urlAt(entry, `headers.git/${tail}`), { headers })).headers.get("Gitaly-Node");
  for (const tail of ["info/refs?service=git-upload-pack", "-/api/branches"]) {
    expect(await servedBy(tail, {})).toBe(owner);
    expect(await servedBy(tail, { "Gitaly-Zone": near })).toBe(near);
    expect(await servedBy(tail, { "Gitaly-Zone": "nowhere" })).toBe(owner);
    expect(await servedBy(tail, { "Gitaly-Replicas": "3" })).toBe(entry);
  }
  expect(await servedBy("info/refs?service=git-receive-pack", { "Gitaly-Zone": near })).toBe(owner);
  for (const tail of ["info/refs?service=git-upload-pack", "-/api/branches", "info/lfs/locks"]) {
    const response = await fetch(urlAt(owner, `headers.git/${tail}`), { headers: { "Gitaly-Replicas": "0" } });
    expect([response.status, await response.text()]).toEqual([
      400,
      expect.stringContaining("header gitaly-replicas is not a number from 1"),
    ]);
  }
  await git("-c", `http.extraHeader=Gitaly-Zone: ${near}`, "clone", "-q", urlAt(entry, "headers.git"), join(fixture.root, "clone"));
  expect(await git("-C", join(fixture.root, "clone"), "log", "--format=%s")).toContain("headers.git");
});

test("after the only owner has crashed, the next one fetches the repository without a request", async () => {
  const { repository, owner, others, holders } = await pushed("crash.git");
  await node(owner).runTask("catalog_writer");
  await node(owner).server.destroy();
  await until("another node has the repository", async () => (await holders()).some((name) => name !== owner), 60_000);
  await using survivor = clientOf(others[0]);
  await until("the ring has shrunk", async () => (await survivor.cluster.status({})).siteCount === 2);
  const next = (await survivor.cluster.route({ repository })).owners[0]?.name;
  expect((await holders()).filter((name) => name !== owner)).toEqual([next]);
});
