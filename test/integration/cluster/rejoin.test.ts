import { cpSync, readdirSync, rmSync, utimesSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { beforeEach, expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { GitalyClient } from "../../../src/client/index.ts";
import { until } from "../../support/base/until.ts";
import { reserveAddress } from "../../support/network/reserved-port.ts";
import { ServerFixture, type ServerNode } from "../../support/server/server-fixture.ts";

let nodes: ServerFixture;
let deadJoin: { "join-addr": string[] };
beforeEach(async () => {
  nodes = await ServerFixture.open();
  deadJoin = { "join-addr": [`http://${await reserveAddress()}`] };
  return () => nodes[Symbol.asyncDispose]();
});

async function ready(name: string, flags = {}, store = "store", env = {}): Promise<ServerNode> {
  const url = pathToFileURL(join(nodes.root, store)).href;
  const node = await nodes.start(name, { "object-storage": url, "node-name": name, ...flags }, { env });
  await node.server.whenReady(neverAborted);
  return node;
}

const via = (node: ServerNode) => ({ "join-addr": [`http://${node.server.info.grpc}`] });
const records = (store = "store") => readdirSync(join(nodes.root, store, "probe", "nodes"));

async function membership({ server }: ServerNode, token?: string) {
  await using client = new GitalyClient({ addresses: server.info.grpc, ...(token === undefined ? {} : { token }) });
  return (await client.cluster.status({})).checks.find(({ name }) => name === "membership");
}

async function liveMembers({ server }: ServerNode): Promise<string[]> {
  await using client = new GitalyClient({ addresses: server.info.grpc });
  const { members } = await client.cluster.listMembers({});
  return members.filter(({ status }) => status === "ready" || status === "warming").map(({ name }) => name);
}

test("nodes with empty data directories and a dead join address start together as one ring, and the last to stay blames nobody", async () => {
  const [b, c] = await Promise.all([ready("b", deadJoin), ready("c", deadJoin)]);
  expect([await liveMembers(b), await liveMembers(c)]).toEqual([
    ["b", "c"],
    ["b", "c"],
  ]);
  expect(await membership(b)).toMatchObject({ ok: true, note: true, message: expect.stringContaining("cannot join") });

  // The first host has no join address, and knows nobody.
  const a = await ready("a");
  expect(await liveMembers(a)).toEqual(["a", "b", "c"]);

  // The others still list the killed node as alive, at its old address.
  await c.server.destroy();
  rmSync(c.dataDir, { recursive: true });
  const moved = await ready("c", deadJoin);
  expect(moved.server.info.gossip).not.toBe(c.server.info.gossip);
  expect(await liveMembers(moved)).toEqual(["a", "b", "c"]);

  await Promise.all([a.server.drain(), moved.server.drain()]);
  await until("the others have left", async () => (await liveMembers(b)).length === 1);
  await b.runTask("join");
  expect(await membership(b)).toMatchObject({ ok: true, message: "the other members have left" });
  expect(records()).toHaveLength(2);
});

test("a node joins a member that failed long before it stopped, without the store's records", async () => {
  const gossip = { "gossip-addr": await reserveAddress() };
  const a = await ready("a");
  const b = await ready("b", { ...via(a), ...gossip });
  const c = await ready("c", via(a));
  await c.runTask("peer_list");
  await b.server.destroy();
  await until("the member has failed", async () => !(await liveMembers(c)).includes("b"));
  await c.runTask("peer_list");
  await Promise.all([a.server.destroy(), c.server.destroy()]);
  rmSync(b.dataDir, { recursive: true });

  const forgetRecords = () => rmSync(join(nodes.root, "store", "probe", "nodes"), { recursive: true });
  forgetRecords();
  const back = await ready("c", deadJoin);
  expect(await membership(back)).toMatchObject({ ok: false });
  forgetRecords();
  await ready("b", gossip);
  await until("the nodes have met", async () => (await liveMembers(back)).length === 2);
});

test("a node on a byte copy of the store finds the original's records, and neither joins nor disturbs it", async () => {
  const production = await ready("a", deadJoin);
  cpSync(join(nodes.root, "store"), join(nodes.root, "copy"), { recursive: true });
  expect(records("copy")).toHaveLength(1);
  const before = await membership(production);
  const trial = await ready("trial", {}, "copy");
  expect(trial.server.info.clusterId).toBe(production.server.info.clusterId);
  expect(trial.log.join("\n")).toContain("a member uses another copy of the object store");
  expect([await liveMembers(production), await liveMembers(trial)]).toEqual([["a"], ["trial"]]);
  expect(await membership(trial)).toMatchObject({ ok: true, message: "" });
  expect(await membership(production)).toEqual(before);
});

test("a restart succeeds although another cluster has taken the addresses of its join host", async () => {
  const addresses = { "listen-addr": await reserveAddress(), "gossip-addr": await reserveAddress() };
  const a = await ready("a", addresses);
  const b = await ready("b", via(a));
  await b.runTask("peer_list");
  await Promise.all([a.server.destroy(), b.server.destroy()]);
  const stranger = await ready("stranger", addresses, "other");
  const back = await ready("b", via(a));
  expect([await liveMembers(back), await liveMembers(stranger)]).toEqual([["b"], ["stranger"]]);
  expect(await membership(back)).toMatchObject({ ok: false, message: expect.stringContaining("belongs to another cluster") });
  expect(await membership(stranger)).toMatchObject({ ok: true, message: "" });
});

test("status names a node of the same store in a separate ring", async () => {
  const a = await ready("a");
  const b = await ready("b");
  const split = `a at ${a.server.info.gossip} serves this cluster's store in a separate ring`;
  expect(await membership(b)).toMatchObject({ ok: true, note: true, message: `${split}; give one of the nodes a join address` });
  expect(await liveMembers(a)).toEqual(["a"]);
  await b.server.drain();

  const twin = await ready("twin", { ...deadJoin, "node-name": "a" });
  expect(await membership(twin)).toMatchObject({
    ok: false,
    message: expect.stringContaining(`${split}: another live node uses this name`),
  });
});

test("a node with another label or storage name stays apart from the cluster of its store", async () => {
  const a = await ready("a", deadJoin);
  const before = await membership(a);
  const labelled = await ready("labelled", {}, "store", { GITALY_CLUSTER_LABEL: "other" });
  const named = await ready("named", {}, "store", { GITALY_CLUSTER_STORAGE_NAME: "other" });
  expect(await Promise.all([a, labelled, named].map(liveMembers))).toEqual([["a"], ["labelled"], ["named"]]);
  expect(await membership(a)).toEqual(before);
  expect(await membership(labelled)).toMatchObject({ ok: true, message: "" });
  expect(await membership(named)).toMatchObject({ ok: true, note: true, message: expect.stringContaining("another cluster.storage_name") });
});

const token = (secret: string) => ({ GITALY_AUTH_TOKEN: secret });
const otherToken = ({ server: { info } }: ServerNode) => `${info.node} at ${info.gossip} shares this store but has another auth.token`;

test("a node with an empty data directory and another token fails its status, and neither side blames itself", async () => {
  // At its old gossip address, gossip itself would reconnect to the node.
  const addresses = { "listen-addr": await reserveAddress() };
  const a = await ready("a", addresses, "store", token("right"));
  const b = await ready("b", via(a), "store", token("right"));
  await a.server.drain();
  await until("the first node has left", async () => (await membership(b, "right"))?.message === "the other members have left");
  rmSync(a.dataDir, { recursive: true });

  const wrong = await ready("a", addresses, "store", token("wrong"));
  expect(await membership(wrong, "wrong")).toMatchObject({ ok: false, message: expect.stringContaining(otherToken(b)) });
  await wrong.runTask("membership_log");
  expect(wrong.log.filter((line) => line.includes("membership problem")).join()).toContain(otherToken(b));
  await b.runTask("join");
  const refusal = `cannot join http://${addresses["listen-addr"]}: the node there has another auth.token`;
  expect(await membership(b, "right")).toMatchObject({ ok: false, message: expect.stringContaining(refusal) });

  const late = await ready("c", deadJoin, "store", token("retired"));
  expect((await membership(late, "retired"))?.message).toContain(otherToken(b));
});

test("another token is no failure between independent nodes, at an address that another cluster took, or in an old byte copy", async () => {
  const gossip = { "gossip-addr": await reserveAddress() };
  const a = await ready("a", gossip, "store", token("one"));
  const b = await ready("b", {}, "store", token("two"));
  expect(await membership(b, "two")).toMatchObject({ ok: true, note: true, message: expect.stringContaining(otherToken(a)) });
  await b.server.drain();

  cpSync(join(nodes.root, "store"), join(nodes.root, "copy"), { recursive: true });
  const copiedAt = new Date(Date.now() - 3 * 3_600_000);
  for (const name of records("copy")) utimesSync(join(nodes.root, "copy", "probe", "nodes", name), copiedAt, copiedAt);
  expect((await membership(await ready("trial", deadJoin, "copy", token("two")), "two"))?.message).not.toContain("auth.token");

  await a.server.destroy();
  await ready("stranger", gossip, "other", token("one"));
  expect(await membership(await ready("c", {}, "store", token("two")), "two")).toMatchObject({ ok: true, message: "" });
});

test("nodes with different encryption keys both name that key, and no firewall", async () => {
  const keys = (byte: number) => ({ GITALY_CLUSTER_ENCRYPTION_KEYS: Buffer.alloc(32, byte).toString("base64") });
  const address = await reserveAddress();
  const b = await ready("b", { "join-addr": [`http://${address}`] }, "store", keys(1));
  const a = await ready("a", { "listen-addr": address }, "store", keys(2));
  expect((await membership(a))?.message).toContain("cluster.encryption_keys");
  for (const node of [a, b]) {
    await until("the test of UDP has failed", async () => (await membership(node))?.message.includes("(gossip, UDP)") === true);
    const { ok, message } = (await membership(node)) ?? {};
    expect(ok).toBe(false);
    expect(message).toContain("give all nodes the same cluster.encryption_keys");
    expect(message).not.toContain("allow UDP");
  }
});
