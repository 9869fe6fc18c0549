import { once } from "node:events";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { beforeEach, expect, test, vi } from "vitest";
import { neverAborted, systemClock, systemRandom } from "../../../src/base/index.ts";
import { GitalyClient } from "../../../src/client/index.ts";
import { openFilesystemStore } from "../../../src/objectstore/filesystem/filesystem-store.ts";
import { silentLogger } from "../../../src/observability/index.ts";
import { createServer as createNode } from "../../../src/server/index.ts";
import { failureOf } from "../../support/base/failure-of.ts";
import { HeldClock } from "../../support/base/held-clock.ts";
import { until } from "../../support/base/until.ts";
import { reserveAddress, reserveHost } from "../../support/network/reserved-port.ts";
import { ServerFixture, type ServerNode } from "../../support/server/server-fixture.ts";
import { MemoryObjectStore } from "../../support/storage/memory-object-store.ts";
import { type S3Fault, startS3Front } from "../../support/storage/s3-front.ts";

let nodes: ServerFixture;
beforeEach(async () => {
  nodes = await ServerFixture.open();
  return async () => {
    vi.unstubAllEnvs();
    await nodes[Symbol.asyncDispose]();
  };
});

const ready = async (node: Promise<ServerNode>) => {
  const started = await node;
  await started.server.whenReady(neverAborted);
  return started;
};
const via = (node: ServerNode) => ({ "join-addr": [`http://${node.server.info.grpc}`] });
const clusterFile = (name: string) => join(nodes.root, name, "cluster.json");

test("a joiner remembers the cluster's store and restarts while no member is up", async () => {
  const founder = await ready(nodes.start("n1"));
  const joiner = await ready(nodes.start("n2", via(founder)));
  const facts = JSON.parse(readFileSync(clusterFile("n2"), "utf8")) as Record<string, unknown>;
  expect(facts).toMatchObject({
    clusterId: founder.server.info.clusterId,
    objectStorageUrl: pathToFileURL(join(founder.dataDir, "objects")).href,
    objectStorageEmbedded: true,
  });
  expect(facts).not.toHaveProperty("gossipAddresses");
  expect(existsSync(clusterFile("n1"))).toBe(false);
  await Promise.all([founder.server.drain(), joiner.server.drain()]);
  const back = await ready(nodes.start("n2", via(founder)));
  expect(back.server.info).toMatchObject({ node: joiner.server.info.node, clusterId: founder.server.info.clusterId });
});

test("nodes that all restart without a join address find each other by the members that they knew before", async () => {
  const gossip = await reserveAddress();
  const founder = await ready(nodes.start("n1", { "gossip-addr": gossip }));
  const joiner = await ready(nodes.start("n2", via(founder)));
  const kept = (name: string) => join(nodes.root, name, "peers.json");
  await until("both nodes have saved their peers", () => existsSync(kept("n1")) && existsSync(kept("n2")));
  await Promise.all([founder.server.destroy(), joiner.server.destroy()]);
  // At the same addresses as before, as with default or configured ports.
  const first = await ready(nodes.start("n1", { "gossip-addr": gossip }));
  await ready(nodes.start("n2"));
  await using client = new GitalyClient({ addresses: `http://${first.server.info.grpc}` });
  await until(
    "both members are ready",
    async () => (await client.cluster.listMembers({})).members.filter(({ status }) => status === "ready").length === 2,
  );
});

test("the last node of a cluster creates forks also after a restart, since it knows what the others could read", async () => {
  const founder = await ready(nodes.start("n1"));
  const joiner = await ready(nodes.start("n2", via(founder)));
  await until("the saved peers have a record format", () =>
    readFileSync(join(nodes.root, "n1", "peers.json"), { encoding: "utf8", flag: "a+" }).includes("recordFormat"),
  );
  await joiner.server.drain();
  await founder.server.drain();
  const alone = await ready(nodes.start("n1"));
  await using client = new GitalyClient({ addresses: `http://${alone.server.info.grpc}` });
  const at = (relativePath: string) => ({ storageName: "default", relativePath });
  await client.repository.createRepository({ repository: at("a.git") });
  await client.repository.createFork({ repository: at("b.git"), sourceRepository: at("a.git") });
  expect(await client.repository.repositoryExists({ repository: at("b.git") })).toMatchObject({ exists: true });
});

test("nodes that start at the same moment get different ports, and each is named after its own", async () => {
  const grpc = { host: await reserveHost(), port: 8075, explicit: false };
  const start = (name: string) => createNode({ ...nodes.config(name), grpc }, { logger: silentLogger });
  const first = start("a");
  // The second node looks for a port while the first one has chosen its port but does not listen yet, because it is starting git.
  await until("the first node is starting git", () => existsSync(join(nodes.root, "a", "git")));
  const servers = await Promise.all([first, start("b"), start("c")]);
  try {
    const infos = servers.map(({ info }) => info);
    expect(new Set(infos.map(({ node }) => node)).size).toBe(3);
    for (const { node, grpc: address } of infos) expect(node.split(":").at(-1)).toBe(address.split(":").at(-1));
  } finally {
    await Promise.all(servers.map((server) => server.destroy()));
  }
});

test("a start waits only two seconds for a remembered member that never responds", async () => {
  const flags = { "object-storage": pathToFileURL(join(nodes.root, "store")).href };
  const founder = await ready(nodes.start("n1", flags));
  await founder.server.drain();
  await using silent = createServer((socket) => void socket.on("error", () => {}).resume()).listen(0, "127.0.0.1");
  await once(silent, "listening");
  const gossip = [`127.0.0.1:${(silent.address() as AddressInfo).port}`];
  writeFileSync(join(founder.dataDir, "peers.json"), JSON.stringify({ clusterId: founder.server.info.clusterId, gossip }));

  // No other timer fires, so a start that waits for a longer one never ends.
  const clock = new HeldClock();
  clock.hold((ms) => ms !== 2000);
  const back = await nodes.start("n1", flags, { clock });
  try {
    await until("the node is ready", () => back.server.waitingFor() === "");
    expect(back.log.join("\n")).toContain("the members that this node knew before it stopped do not respond");
  } finally {
    clock.release();
    await back.server.destroy();
  }
});

test("a start ignores remembered members that refuse connections, and a damaged list of them", async () => {
  const founder = await ready(nodes.start("n1"));
  await founder.server.drain();
  const { clusterId } = founder.server.info;
  for (const gossip of [["127.0.0.1:1", "no address"], "damaged"]) {
    writeFileSync(join(founder.dataDir, "peers.json"), JSON.stringify({ clusterId, gossip }));
    const back = await ready(nodes.start("n1"));
    expect(back.server.info.clusterId).toBe(clusterId);
    await back.server.drain();
  }
});

test("a join succeeds although the member's store fails to read the joiner's probe object", async () => {
  let failedReads = 0;
  const fault = (method: string, key: string) => {
    if (method !== "GET" || !key.includes("probe/join/")) return undefined;
    failedReads++;
    return "error403";
  };
  await using front = await startS3Front({ store: new MemoryObjectStore(), fault });
  const env = { GITALY_OBJECT_STORAGE_URL: front.url };
  const founder = await ready(nodes.start("n1", {}, { env }));
  const joiner = await ready(nodes.start("n2", via(founder), { env }));
  expect(joiner.server.info.clusterId).toBe(founder.server.info.clusterId);
  expect(failedReads).toBeGreaterThan(0);
  await Promise.all([founder.server.drain(), joiner.server.drain()]);
});

test("the start of a joiner fails if it cannot reach the directory of the embedded store, and the error names the keys to set", async () => {
  const founder = await ready(nodes.start("n1"));
  writeFileSync(join(founder.dataDir, "objects", "cluster-id"), "another\n");
  const joiner = await nodes.start("n2", via(founder));
  expect(await failureOf(joiner.server.whenReady(neverAborted))).toMatchObject({
    code: "failed_precondition",
    fields: { keys: "object_storage.url, database.url" },
  });
  expect(existsSync(join(joiner.dataDir, "objects"))).toBe(false);
});

test("a node whose only join address is its own founds a cluster, unless it already belongs to one", async () => {
  const [address, own] = [await reserveAddress(), await reserveAddress()];
  const first = await ready(nodes.start("n1", { "listen-addr": address }));
  await first.server.drain();
  const again = await ready(nodes.start("n1", { "join-addr": [`http://${address}`], "listen-addr": address }));
  expect(again.server.info.clusterId).toBe(first.server.info.clusterId);
  const alone = await ready(nodes.start("solo", { "join-addr": [`http://${address}`], "listen-addr": own }));
  await again.server.drain();
  await alone.server.drain();
  // `alone` knows the other node's store, so it does not found a cluster although its only join address is its own.
  const back = await ready(nodes.start("solo", { "join-addr": [`http://${own}`], "listen-addr": own }));
  expect(back.server.info.clusterId).toBe(first.server.info.clusterId);
});

test("joiners without a store that find only each other keep waiting and report what is missing", async () => {
  const a = await nodes.start("a", { "join-addr": ["http://127.0.0.1:1"] });
  const b = await nodes.start("b", via(a));
  await until("the node reports that no member responds", () => b.server.waitingFor().includes("no member responds"));
  expect(b.log.join("\n")).toContain("one node must be started without --join-addr or with object_storage.url");
  expect([existsSync(join(a.dataDir, "objects")), existsSync(join(b.dataDir, "objects"))]).toEqual([false, false]);
});

test("a start fails if a live node has the same name, and the name of a killed node can be used at once", async () => {
  const founder = await ready(nodes.start("n1"));
  const twin = await ready(nodes.start("n2", { ...via(founder), "node-name": "twin" }));
  const late = await nodes.start("n3", { ...via(founder), "node-name": "twin" });
  expect(await failureOf(late.server.whenReady(neverAborted))).toMatchObject({
    code: "failed_precondition",
    message: "another live node uses this name",
  });
  await failureOf(late.server.closed);
  await twin.server.destroy();
  const heir = await ready(nodes.start("n4", { ...via(founder), "node-name": "twin" }));
  expect(heir.server.info.node).toBe("twin");
});

test("a node that serves refuses and counts a join address that leads to another cluster, and still serves", async () => {
  const grpc = await reserveAddress();
  const node = await ready(
    nodes.start("n1", { "join-addr": [`http://${grpc}`], "object-storage": pathToFileURL(join(nodes.root, "store")).href }),
  );
  const stranger = await ready(nodes.start("stranger", { "listen-addr": grpc }));
  await until("the node has refused a join", async () => /gitaly_cluster_join_refused_total [1-9]/.test(await node.metrics()));
  await expect.poll(() => node.log.join("\n")).toContain(stranger.server.info.clusterId);
  expect(node.server.waitingFor()).toBe("");
  expect(await node.metrics()).toContain('gitaly_cluster_members{status="ready"} 1');
});

async function s3(fault: () => S3Fault | undefined) {
  const store = await openFilesystemStore({ directory: join(nodes.root, "bucket") }, { clock: systemClock, random: systemRandom });
  const front = await startS3Front({ store, fault: (method) => (method === "GET" || method === "PUT" ? fault() : undefined) });
  return {
    url: front.url,
    [Symbol.asyncDispose]: async () => {
      await front[Symbol.asyncDispose]();
      await store[Symbol.asyncDispose]();
    },
  };
}

test("no password or key of the store or the database is sent to a joiner, logged, written to a file or shown in the status", async () => {
  await using store = await s3(() => undefined);
  const secret = new URL(store.url).password;
  expect(secret).not.toBe("");
  const env = {
    GITALY_OBJECT_STORAGE_URL: store.url,
    GITALY_DATABASE_URL: "postgres://u:db-secret@127.0.0.1:1/none?password=db-secret&user=u",
  };
  const founder = await ready(nodes.start("n1", {}, { env }));
  await using client = new GitalyClient({ addresses: `grpc://${founder.server.info.grpc}` });
  const answer = await client.cluster.bootstrap({ node: "x" }, { signal: neverAborted });
  const status = await client.cluster.status({}, { signal: neverAborted });
  expect(answer.databaseUrls).toEqual(["postgres://127.0.0.1:1/none"]);
  expect(new URL(answer.objectStorageUrl)).toMatchObject({ username: "", password: "" });
  expect(status.checks.find(({ name }) => name === "database")?.message).toContain("database.url");
  const seen = [JSON.stringify([answer, status, founder.server.info]), ...founder.log, await founder.metrics()].join("\n");
  expect(seen).not.toContain("db-secret");
  expect(seen).not.toContain(secret);
});

test.each([
  ["without credentials", {}],
  ["with credentials that the store refuses", { AWS_ACCESS_KEY_ID: "key", AWS_SECRET_ACCESS_KEY: "secret" }],
])("the start of a joiner %s fails with an error that names object_storage.url", async (_how, credentials: Record<string, string>) => {
  // The S3 client looks for credentials in the environment and, if that is not disabled, on the network.
  vi.stubEnv("AWS_EC2_METADATA_DISABLED", "true");
  for (const [name, value] of Object.entries(credentials)) vi.stubEnv(name, value);
  let fault: S3Fault | undefined;
  await using store = await s3(() => fault);
  const founder = await ready(nodes.start("n1", {}, { env: { GITALY_OBJECT_STORAGE_URL: store.url } }));
  fault = "error403";
  const joiner = await nodes.start("n2", via(founder));
  expect(await failureOf(joiner.server.whenReady(neverAborted))).toMatchObject({
    code: "failed_precondition",
    fields: { keys: "object_storage.url" },
  });
});

test("a node stays in the state warming while its store cannot be reached, and becomes ready once it can", async () => {
  let fault: S3Fault | undefined = "error503";
  await using store = await s3(() => fault);
  const node = await nodes.start("n1", {}, { env: { GITALY_OBJECT_STORAGE_URL: store.url } });
  await until("the node waits for the object store", () => node.server.waitingFor().startsWith("the object store:"));
  fault = undefined;
  await node.server.whenReady(neverAborted);
});

test("a store without create-only writes is only read, and the error for a write contains the store's answer", async () => {
  let fault: S3Fault | undefined;
  await using store = await s3(() => fault);
  const env = { GITALY_OBJECT_STORAGE_URL: store.url };
  const first = await ready(nodes.start("n1", {}, { env }));
  await using client = new GitalyClient({ addresses: `grpc://${first.server.info.grpc}` });
  const repository = { storageName: "default", relativePath: "a.git" };
  await client.repository.createRepository({ repository }, { signal: neverAborted });
  await first.server.drain();

  fault = "ignoreCondition";
  const second = await ready(nodes.start("n1", {}, { env }));
  await using again = new GitalyClient({ addresses: `grpc://${second.server.info.grpc}` });
  expect(await again.repository.repositoryExists({ repository }, { signal: neverAborted })).toMatchObject({ exists: true });
  const refused = await failureOf(
    again.repository.createRepository({ repository: { ...repository, relativePath: "b.git" } }, { signal: neverAborted }),
  );
  expect(refused.message).toMatch(/create-only/);
});

test("a node with its own settings for the store serves although its join address never answers, and logs that", async () => {
  const silent = createServer((socket) => void socket.on("error", () => {})).listen(0, "127.0.0.1");
  await new Promise((resolve) => silent.once("listening", resolve));
  const { port } = silent.address() as { port: number };
  try {
    // The only timers that fire are the timeouts of single requests, so the start waits for no backoff and no longer timeout.
    const responseTimeoutMs = 2000;
    const clock = new HeldClock();
    clock.hold((ms) => ms !== responseTimeoutMs);
    const url = pathToFileURL(join(nodes.root, "store")).href;
    const node = await ready(nodes.start("n1", { "join-addr": [`http://127.0.0.1:${port}`], "object-storage": url }, { clock }));
    expect(node.log.join("\n")).toContain("connected, but no response");
    await node.server.destroy();
  } finally {
    silent.close();
  }
});
