import { beforeEach, expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { GitalyClient } from "../../../src/client/index.ts";
import { SimClock } from "../../support/base/sim-clock.ts";
import { git } from "../../support/git/stock-git.ts";
import { reserveAddress, reservePort } from "../../support/network/reserved-port.ts";
import { gitaly } from "../../support/server/gitaly-process.ts";
import { ServerFixture, type ServerNode } from "../../support/server/server-fixture.ts";
import { whileTimePasses } from "../../support/server/step-node.ts";

/** Several rounds of gossip, each of which reaches all nodes of so small a cluster. */
const gossipMs = 1000;

let nodes: ServerFixture;
let clock: SimClock;
beforeEach(async () => {
  clock = new SimClock();
  nodes = await ServerFixture.open();
  return () => nodes[Symbol.asyncDispose]();
});

async function start(name: string, flags: Record<string, string> = {}, env: Record<string, string> = {}): Promise<ServerNode> {
  const node = await nodes.start(name, { "node-name": name, "object-storage": `file://${nodes.root}/store`, ...flags }, { env, clock });
  await node.server.whenReady(neverAborted);
  return node;
}

async function viewOf({ server }: ServerNode) {
  await using client = new GitalyClient({ addresses: `http://${server.info.grpc}` });
  const [{ checks, siteCount }, { members }] = await Promise.all([client.cluster.status({}), client.cluster.listMembers({})]);
  const { replicas, hashSeed } = await client.cluster.bootstrap({});
  const membership = checks.find(({ name }) => name === "membership");
  return { ring: [replicas, hashSeed], siteCount, membership, notes: members.map(({ note }) => note) };
}

const ring = { GITALY_CLUSTER_REPLICAS: "2", GITALY_CLUSTER_HASH_SEED: "18446744073709551615" };
const inherited = [2, "18446744073709551615"];

test("inherited ring settings survive a restart while the join address is down", async () => {
  const first = await start("a", {}, ring);
  const join = { "join-addr": `http://${first.server.info.grpc}` };
  const second = await start("b", join);
  await Promise.all([first.server.destroy(), second.server.destroy()]);
  const restarted = await viewOf(await start("b", join));
  expect(restarted.ring).toEqual(inherited);
  expect(restarted.membership).toMatchObject({ ok: false, message: expect.stringContaining("connection refused") });
});

test("nodes that start before the first one, and join through each other, inherit its ring settings later", async () => {
  const address = await reserveAddress();
  const second = await start("b", { "join-addr": `http://${address}` });
  const third = await start("c", { "join-addr": `http://${second.server.info.grpc}` });
  expect((await viewOf(third)).ring).toEqual([1, "0"]);
  const first = await start("a", { "listen-addr": address }, ring);
  // The second node tries its join address again by itself.
  await first.advance(5000);
  for (const node of [first, second, third]) {
    expect(await viewOf(node)).toMatchObject({ ring: inherited, siteCount: 3, membership: { ok: true }, notes: ["", "", ""] });
  }
});

test("nodes whose ring settings differ keep them, and say so in status and members", async () => {
  const first = await start("a");
  const second = await start("b", { "join-addr": `http://${first.server.info.grpc}` }, { GITALY_CLUSTER_REPLICAS: "3" });
  await first.advance(gossipMs);
  expect(await viewOf(first)).toMatchObject({
    ring: [1, "0"],
    notes: ["", "cluster.replicas differs: 3, here 1"],
    membership: { ok: false, message: "cluster.replicas is 3 on b and 1 here, so the rings differ; set the same on every node" },
  });
  expect((await viewOf(second)).membership).toMatchObject({ ok: false });
});

test("a node joins through another loopback address with the same port", async () => {
  const port = await reservePort();
  const first = await start("a", { "listen-addr": `127.0.0.41:${port}` });
  await start("b", { "listen-addr": `127.0.0.42:${port}`, "join-addr": `http://127.0.0.41:${port}` });
  await first.advance(gossipMs);
  expect(await viewOf(first)).toMatchObject({ siteCount: 2 });
});

test("a node with the name of the one behind its join address does not start", async () => {
  const first = await start("a");
  await expect(start("b", { "node-name": "a", "join-addr": `http://${first.server.info.grpc}` })).rejects.toThrow(
    "another live node uses this name",
  );
});

test("a node whose record format is pinned refuses what needs a newer one, and names the key", async () => {
  const { server } = await start("a", {}, { GITALY_STORAGE_MAX_RECORD_FORMAT: "1" });
  await using client = new GitalyClient({ addresses: `http://${server.info.grpc}` });
  const named = (relativePath: string) => ({ storageName: "default", relativePath });
  await client.repository.createRepository({ repository: named("a.git") });
  const fork = client.repository.createFork({ repository: named("b.git"), sourceRepository: named("a.git") });
  await expect(fork).rejects.toThrow("storage.max_record_format");
});

test("a pin holds for every member, also while its node restarts, until it is removed", async () => {
  const pin = { GITALY_STORAGE_MAX_RECORD_FORMAT: "1" };
  const seed = await start("seed");
  const join = { "join-addr": `http://${seed.server.info.grpc}` };
  let forks = 0;
  const fork = async ({ server }: ServerNode) => {
    await using client = new GitalyClient({ addresses: `http://${server.info.grpc}` });
    const here = { metadata: { "gitaly-redirect-hops": "2" } };
    const sourceRepository = { storageName: "default", relativePath: `source${++forks}.git` };
    const repository = { ...sourceRepository, relativePath: `fork${forks}.git` };
    await client.repository.createRepository({ repository: sourceRepository }, here);
    await client.repository.createFork({ repository, sourceRepository }, here);
  };
  const status = async ({ server }: ServerNode) => {
    await using client = new GitalyClient({ addresses: `http://${server.info.grpc}` });
    return (await client.cluster.status({})).checks.find(({ name }) => name === "record_format")?.message;
  };
  const refusal = "storage.max_record_format is 1 on node pinned";
  let pinned = await start("pinned", join, pin);
  let other = await start("other", join);
  await seed.advance(2 * gossipMs);
  await expect(fork(seed)).rejects.toThrow(refusal);
  expect([await status(seed), (await viewOf(seed)).notes]).toEqual([refusal, ["", "pins record format 1", ""]]);

  await whileTimePasses([clock], pinned.server.drain());
  await whileTimePasses([clock], other.server.drain());
  other = await start("other", join);
  await seed.advance(gossipMs);
  for (const node of [seed, other]) await expect(fork(node)).rejects.toThrow(refusal);
  expect(await status(other)).toContain("which is gone");

  pinned = await start("pinned", join);
  await seed.advance(gossipMs);
  for (const node of [seed, other, pinned]) await fork(node);
  expect(await status(seed)).toBeUndefined();
});

const named = { GITALY_CLUSTER_STORAGE_NAME: "gossip" };

test("a cluster serves and routes its storage under the configured name, for clients and commands", async () => {
  const first = await start("a", {}, named);
  await start("b", { "join-addr": `http://${first.server.info.grpc}` }, named);
  await first.advance(gossipMs);
  expect(await viewOf(first)).toMatchObject({ siteCount: 2, membership: { ok: true } });
  const at = ["--addr", `http://${first.server.info.grpc}`];
  for (const command of [["repo", "create"], ["repo", "warm"], ["route"]]) {
    expect(await gitaly([...command, "a.git", ...at])).toMatchObject({ code: 0 });
  }
  await using client = new GitalyClient({ addresses: `http://${first.server.info.grpc}` });
  const exists = (storageName: string) => client.repository.repositoryExists({ repository: { storageName, relativePath: "a.git" } });
  expect(await exists("gossip")).toEqual({ exists: true });
  await expect(exists("default")).rejects.toThrow(/storage/);
  expect(await git("ls-remote", `http://${first.server.info.http}/a.git`)).toBe("");
});

test("a node with another storage name refuses to join", async () => {
  const first = await start("a", {}, named);
  await expect(start("b", { "join-addr": `http://${first.server.info.grpc}` })).rejects.toMatchObject({
    code: "cluster_mismatch",
    fields: { node: "a", theirs: "gossip", ours: "default" },
  });
});

test("nodes that meet later report that their storage names differ", async () => {
  const address = await reserveAddress();
  const second = await start("b", { "join-addr": `http://${address}` });
  await start("a", { "listen-addr": address }, named);
  const membership = { ok: false, message: expect.stringContaining("cluster.storage_name is gossip on a and default here") };
  await second.runTask("join");
  expect(await viewOf(second)).toMatchObject({ membership });
});
