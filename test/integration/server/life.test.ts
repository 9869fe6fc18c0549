import { existsSync, mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { connect, createServer as createTcpServer, type Server } from "node:net";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { beforeEach, expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { createMetrics, type MetricsRegistry } from "../../../src/observability/index.ts";
import { createServer } from "../../../src/server/index.ts";
import { failureOf } from "../../support/base/failure-of.ts";
import { HeldClock } from "../../support/base/held-clock.ts";
import { until } from "../../support/base/until.ts";
import { ask } from "../../support/http/http-ask.ts";
import { reserveAddress } from "../../support/network/reserved-port.ts";
import { readFacts, ServerFixture } from "../../support/server/server-fixture.ts";

/** No other timer of a node has this duration. */
const lingerMs = 123;

let nodes: ServerFixture;
beforeEach(async () => {
  nodes = await ServerFixture.open();
  return async () => await nodes[Symbol.asyncDispose]();
});

async function listenAnywhere(): Promise<{ server: Server; port: number } & AsyncDisposable> {
  const server = createTcpServer().listen(0, "127.0.0.1");
  await new Promise((resolve) => server.once("listening", resolve));
  const { port } = server.address() as { port: number };
  const close = async () => {
    if (server.listening) await new Promise((resolve) => server.close(resolve));
  };
  return { server, port, [Symbol.asyncDispose]: close };
}

/** Nobody else can get these ports, so one that accepts after the node's end was left open by it. */
const reservedListeners = async () => ({
  "listen-addr": await reserveAddress(),
  "http-addr": await reserveAddress(),
  "gossip-addr": await reserveAddress(),
});
const portOf = (address: string) => Number(address.split(":").at(-1));
const accepts = (address: string) =>
  new Promise<boolean>((resolve) => {
    const socket = connect(portOf(address), "127.0.0.1");
    socket.once("connect", () => resolve(true)).once("error", () => resolve(false));
    socket.once("connect", () => socket.destroy());
  });

test("a founder becomes ready, writes its ready file, drains at once when it is alone, and closes everything", async () => {
  const before = process.getActiveResourcesInfo().length;
  const clock = new HeldClock();
  const { server, dataDir, readyFile, log } = await nodes.start("n1", await reservedListeners(), { clock });
  await server.whenReady(neverAborted);
  expect(readFacts(readyFile)).toEqual({
    node: server.info.node,
    pid: process.pid,
    grpc: server.info.grpc,
    http: server.info.http,
    gossip: server.info.gossip,
  });
  expect((await ask(portOf(server.info.http), "/-/ready")).status).toBe(200);
  // The drain waits for no timer.
  clock.hold();
  await Promise.all([server.drain(), server.drain()]);
  await server.closed;
  await server.destroy();
  expect(await accepts(server.info.grpc)).toBe(false);
  expect(await accepts(server.info.http)).toBe(false);
  expect(existsSync(join(dataDir, "lock"))).toBe(false);
  expect(log.filter((line) => line.includes('"level":"error"'))).toEqual([]);
  await until("the node's handles and timers are closed", () => process.getActiveResourcesInfo().length <= before);
});

test("two nodes in one process form a cluster, and the other one knows when one drains and leaves", async () => {
  const first = await nodes.start("n1");
  await first.server.whenReady(neverAborted);
  const [env, clock] = [{ GITALY_DRAIN_LINGER: `${lingerMs}ms` }, new HeldClock()];
  clock.hold((ms) => ms === lingerMs);
  const second = await nodes.start("n2", { "join-addr": [`http://${first.server.info.grpc}`] }, { env, clock });
  await second.server.whenReady(neverAborted);
  expect(second.server.info.clusterId).toBe(first.server.info.clusterId);
  await until("both members are ready", async () => (await first.metrics()).includes('gitaly_cluster_members{status="ready"} 2'));

  const draining = second.server.drain();
  const ready = await ask(portOf(second.server.info.http), "/-/ready");
  expect([ready.status, ready.body]).toEqual([503, expect.stringContaining("draining")]);
  await until("one member is draining", async () => (await first.metrics()).includes('gitaly_cluster_members{status="draining"} 1'));
  clock.release();
  await draining;
  await until("one member has left", async () => (await first.metrics()).includes('gitaly_cluster_members{status="left"} 1'));
});

test("a node that drains waits for the configured time if there are other members, and a second request ends the wait", async () => {
  const first = await nodes.start("n1");
  await first.server.whenReady(neverAborted);
  const [env, clock] = [{ GITALY_DRAIN_LINGER: `${lingerMs}ms` }, new HeldClock()];
  clock.hold((ms) => ms === lingerMs);
  const second = await nodes.start("n2", { "join-addr": [`http://${first.server.info.grpc}`] }, { env, clock });
  await second.server.whenReady(neverAborted);
  const draining = second.server.drain();
  await until("the node has waited for the configured time", () => clock.held.includes(lingerMs));
  expect(await accepts(second.server.info.grpc)).toBe(true);
  clock.release();
  await draining;

  const third = await nodes.start("n3", { "join-addr": [`http://${first.server.info.grpc}`] }, { env: { GITALY_DRAIN_LINGER: "1h" } });
  await third.server.whenReady(neverAborted);
  const slow = third.server.drain();
  await third.server.destroy();
  await slow;
  await third.server.closed;
});

test("a node that waits for its cluster can be stopped at once", async () => {
  const clock = new HeldClock();
  const { server, readyFile, dataDir } = await nodes.start("n1", { "join-addr": [`http://${await reserveAddress()}`] }, { clock });
  await until("the node reports that no member responds", () => server.waitingFor().includes("no member responds"));
  expect((await ask(portOf(server.info.http), "/-/ready")).status).toBe(503);
  // The drain waits neither for the backoff between two attempts to join nor for any other timer.
  clock.hold();
  await server.drain();
  await server.closed;
  expect([existsSync(readyFile), existsSync(join(dataDir, "lock")), existsSync(join(dataDir, "objects"))]).toEqual([false, false, false]);
});

test("a node that is stopped at the end of its start never becomes ready, and leaves gossip", async () => {
  const registry = createMetrics();
  let drained: Promise<void> | undefined;
  let drain = (): Promise<void> | undefined => undefined;
  // This is all that can be seen from outside between the node's entry into gossip and its ready state.
  const gauge: MetricsRegistry["gauge"] = (...args) => {
    if (args[0] === "gitaly_cluster_members") drained = drain();
    return registry.gauge(...args);
  };
  const { server, log, readyFile } = await nodes.start("n1", await reservedListeners(), { metrics: { ...registry, gauge } });
  drain = () => server.drain();
  await until("the drain has begun", () => drained !== undefined);
  await drained;
  await server.closed;
  expect(log.join("\n")).toContain('"message":"draining"');
  expect(log.join("\n")).not.toContain('"message":"ready"');
  expect(existsSync(readyFile)).toBe(false);
  expect(await accepts(server.info.gossip)).toBe(false);
});

test.each([0, 20, 50])("a node that is stopped %d ms after its start began closes", async (afterMs) => {
  const { server } = await nodes.start("n1", await reservedListeners());
  await delay(afterMs);
  await server.drain();
  await server.closed;
  expect(await accepts(server.info.grpc)).toBe(false);
});

test("a failed start closes everything, and its data directory can be used again", async () => {
  const other = await nodes.start("other");
  await other.server.whenReady(neverAborted);
  const first = await nodes.start("n1");
  await first.server.whenReady(neverAborted);
  await first.server.drain();
  // The node has a store of its own and joins another cluster.
  const again = await nodes.start("n1", { ...(await reservedListeners()), "join-addr": [`http://${other.server.info.grpc}`] });
  const failure = await failureOf(again.server.whenReady(neverAborted));
  expect(failure).toMatchObject({
    code: "cluster_mismatch",
    fields: { theirs: other.server.info.clusterId, ours: first.server.info.clusterId },
  });
  expect(await failureOf(again.server.closed)).toBe(failure);
  expect(await accepts(again.server.info.grpc)).toBe(false);
  const third = await nodes.start("n1");
  await third.server.whenReady(neverAborted);
});

test.each(["--listen-addr", "--http-addr", "--gossip-addr"])(
  "a port given by %s that is taken ends the start and leaves nothing behind",
  async (flag) => {
    await using taken = await listenAnywhere();
    const flags = { [flag.slice(2)]: `127.0.0.1:${taken.port}` };
    const failing = nodes.start("n1", flags).then(({ server }) => server.whenReady(neverAborted).finally(() => server.closed));
    expect(await failureOf(failing)).toMatchObject({ code: "failed_precondition", message: "the listener's port is taken" });
    expect(existsSync(join(nodes.root, "n1", "lock"))).toBe(false);
  },
);

test("a log directory that cannot be created is reported before the data directory is locked", async () => {
  writeFileSync(join(nodes.root, "file"), "");
  const config = nodes.config("n1", {}, { GITALY_LOGGING_DIR: join(nodes.root, "file", "below") });
  expect(await failureOf(createServer(config))).toMatchObject({ code: "bad_config" });
  expect(readdirSync(nodes.root)).toEqual(["file"]);
});

test("a node becomes ready although the disk refuses the file with its ports, and logs that", async () => {
  mkdirSync(join(nodes.root, "n1", "ports.json"), { recursive: true });
  const { server, log } = await nodes.start("n1");
  await server.whenReady(neverAborted);
  expect(log.filter((line) => line.includes("the ports could not be persisted for the next start"))).toHaveLength(1);
});

test("a start removes the ready file of an earlier one", async () => {
  const readyFile = join(nodes.root, "n1.ready");
  writeFileSync(readyFile, "{}");
  const { server } = await nodes.start("n1", { "join-addr": ["http://127.0.0.1:1"] });
  expect(existsSync(readyFile)).toBe(false);
  await server.drain();
});
