import { existsSync, readdirSync, readFileSync, rmSync, utimesSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { beforeEach, expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { GitalyClient } from "../../../src/client/index.ts";
import { activateStore, copyStore, runChecks } from "../../../src/server/index.ts";
import { readAll } from "../../support/base/read-all.ts";
import { until } from "../../support/base/until.ts";
import { runFakeCli } from "../../support/cli/fake-cli.ts";
import { startPostgresCluster } from "../../support/db/postgres-cluster.ts";
import { reserveAddress } from "../../support/network/reserved-port.ts";
import { ServerFixture, type ServerNode } from "../../support/server/server-fixture.ts";

let nodes: ServerFixture;
let addresses: Map<string, Record<string, string>>;
beforeEach(async () => {
  nodes = await ServerFixture.open();
  addresses = new Map();
  return async () => await nodes[Symbol.asyncDispose]();
});

const dir = (name: string) => join(nodes.root, name);
const store = (...args: string[]) => runFakeCli(["store", ...args], { deps: { copyStore, activateStore } });
const copy = async (from: string, to: string, ...flags: string[]) =>
  expect(await store("copy", dir(from), dir(to), ...flags)).toMatchObject({ code: 0 });
const via = (...others: ServerNode[]) => ({ "join-addr": others.map(({ server }) => `http://${server.info.grpc}`) });
const peersOf = ({ dataDir }: ServerNode): string[] =>
  existsSync(join(dataDir, "peers.json")) ? JSON.parse(readFileSync(join(dataDir, "peers.json"), "utf8")).gossip : [];

/** Starts a node at the addresses of `host`. */
async function start(name: string, on: string, flags: Record<string, string | string[]> = {}, host = name): Promise<ServerNode> {
  const own = addresses.get(host) ?? { "gossip-addr": await reserveAddress(), "listen-addr": await reserveAddress() };
  addresses.set(host, own);
  const node = await nodes.start(name, { "object-storage": pathToFileURL(dir(on)).href, ...own, ...flags });
  await node.server.whenReady(neverAborted).catch(async (error: unknown) => {
    await node.server.destroy();
    throw error;
  });
  return node;
}

/** Two nodes on the store `old` that remember each other. */
async function startPair(): Promise<[ServerNode, ServerNode]> {
  const a = await start("a", "old");
  const b = await start("b", "old", via(a));
  await until("both have saved their peer", () => peersOf(a).length === 1 && peersOf(b).length === 1);
  return [a, b];
}

let created = 0;
async function write({ server }: ServerNode): Promise<void> {
  await using client = new GitalyClient({ addresses: server.info.grpc });
  await client.repository.createRepository({ repository: { storageName: "default", relativePath: `r${created++}.git` } });
}

async function checksOf({ server }: ServerNode) {
  await using client = new GitalyClient({ addresses: server.info.grpc });
  return (await client.cluster.status({})).checks;
}

async function expectFenced(node: ServerNode, reason: string): Promise<void> {
  await expect(write(node)).rejects.toThrow(reason);
  expect((await fetch(`http://${node.server.info.http}/-/ready`)).status).toBe(503);
  expect(await checksOf(node)).toContainEqual(expect.objectContaining({ ok: false, message: expect.stringContaining(reason) }));
}

test("--move stops a node that was left running, which does not keep the others from starting, and can be undone", async () => {
  const [a, b] = await startPair();
  await b.server.drain();
  const moved = await store("copy", "--move", dir("old"), dir("new"), "--json");
  expect([moved.code, JSON.parse(moved.stdout)]).toMatchObject([0, { complete: true, moved: true }]);
  await expectFenced(a, "the object store was moved");
  await expect(write(a)).rejects.not.toThrow(dir("new"));
  await expect(start("c", "old")).rejects.toThrow("was moved to");
  expect(await store("copy", dir("old"), dir("backup"))).toMatchObject({ code: 1, stderr: expect.stringContaining("back up that store") });
  const returned = await start("b", "new", via(a));
  await write(returned);
  await a.runTask("move_watch");
  await returned.server.destroy();

  expect(await store("activate", dir("old"))).toMatchObject({ code: 0, stdout: expect.stringContaining("the move is undone") });
  await a.runTask("write_fence");
  await write(a);
  expect(await store("activate", dir("nothing"))).toMatchObject({ code: 1 });
  expect(existsSync(dir("nothing"))).toBe(false);
}, 30_000);

test("a node does not start on a store that a remembered peer has left, even after that peer has stopped", async () => {
  await Promise.all((await startPair()).map(({ server }) => server.destroy()));
  await copy("old", "new");
  const b = await start("b", "new");
  await expect(start("a", "old")).rejects.toThrow("a peer serves a copy");
  await write(b);
  await expect(start("a", "old")).rejects.toThrow("a peer has moved to a copy");
  await b.server.destroy();
  await expect(start("a", "old")).rejects.toThrow("a peer has moved to a copy");
  await write(await start("a", "new"));
});

test("a peer that was started on a backup by mistake stops the others only while it runs", async () => {
  await Promise.all((await startPair()).map(({ server }) => server.destroy()));
  await copy("old", "backup");
  const mistaken = await start("b", "backup");
  await expect(start("a", "old")).rejects.toThrow("if the copy is a backup, stop that peer");
  await mistaken.server.destroy();
  await write(await start("a", "old"));
});

test("a node does not start on the old store if its join address leads to new nodes on a direct copy", async () => {
  await (await start("a", "old")).server.destroy();
  await copy("old", "new");
  const fresh = await start("fresh", "new");
  await expect(start("a", "old", via(fresh))).rejects.toMatchObject({ code: "cluster_mismatch" });
});

test("after a crash, a node and gitaly check refuse a backup that has been updated for a month", async () => {
  const { server } = await start("a", "old");
  for (let pass = 0; pass < 3; pass++) await copy("old", "backup");
  await server.destroy();
  // The newest state sorts first. The last pass was yesterday.
  const states = readdirSync(dir("backup/copy"), { recursive: true }).sort();
  for (const [i, name] of states.entries()) {
    const time = new Date(Date.now() - (i < states.length - 4 ? 1 : 30) * 86_400_000);
    utimesSync(dir(`backup/copy/${name}`), time, time);
  }
  await expect(start("a", "backup")).rejects.toThrow("looks like a backup");
  const checks = await readAll(runChecks(nodes.config("a", { "object-storage": pathToFileURL(dir("backup")).href })));
  expect(checks).toContainEqual(expect.objectContaining({ ok: false, message: expect.stringContaining("looks like a backup") }));
});

test("running nodes stop writing when a peer that left earlier returns on a copy", async () => {
  const [a, b] = await startPair();
  const c = await start("c", "old", via(a));
  await until("a knows both peers", () => peersOf(a).length === 2);
  await b.server.drain();
  await until("a knows that b has left", () => peersOf(a).length === 1);
  await Promise.all([a.server.destroy(), c.server.destroy()]);
  await copy("old", "new");
  const moved = await start("b", "new");
  await write(moved);
  await moved.server.destroy();

  const forgotten = await start("a", "old");
  const returned = await start("b", "new");
  await forgotten.runTask("move_watch");
  await expectFenced(forgotten, "a peer has moved to a copy");
  await returned.server.destroy();
  await forgotten.runTask("move_watch");
  await expectFenced(forgotten, "a peer has moved to a copy");
  rmSync(join(forgotten.dataDir, "moved-from"));
  await forgotten.runTask("move_watch");
  await write(forgotten);
});

test("a node stops writing when a peer with a new data directory has written to a copy, and uses the same database", async () => {
  await using postgres = await startPostgresCluster({ replicas: 0 });
  const flags = { database: postgres.primary.url };
  await Promise.all((await startPair()).map(({ server }) => server.destroy()));
  await copy("old", "new");
  await write(await start("replacement", "new", flags, "b"));
  const forgotten = await start("a", "old", flags);
  await until("the node has noticed", () => existsSync(join(forgotten.dataDir, "moved-from")));
  await expectFenced(forgotten, "a peer has moved to a copy");
});

test.each([
  ["a restored backup", "restored", "trial"],
  ["a restored backup and the peer's data directory", "restored", "b"],
  ["a direct copy", "backup", "trial"],
])("a trial on %s, at a former peer's address, does not stop the source", async (_, on, name) => {
  const [a, b] = await startPair();
  await Promise.all([a.server.destroy(), b.server.destroy()]);
  await copy("old", "backup");
  await copy("backup", "restored");
  const trial = await start(name, on, {}, "b");
  await write(trial);
  // A direct copy at the only join address cannot be told from a move.
  const production = await start("a", "old", on === "backup" ? {} : via(trial));
  await production.runTask("move_watch");
  await production.runTask("join");
  await write(production);
  expect((await fetch(`http://${production.server.info.http}/-/ready`)).status).toBe(200);
  await trial.server.destroy();
  await expect(start(name, on, via(production), "b")).rejects.toMatchObject({ code: "cluster_mismatch" });
});

test("a node on a backup warns and collects nothing, and the backup can be updated once it has stopped", async () => {
  const production = await start("a", "old");
  await write(production);
  {
    await using client = new GitalyClient({ addresses: production.server.info.grpc });
    await client.repository.removeRepository({ repository: { storageName: "default", relativePath: `r${created - 1}.git` } });
  }
  await copy("old", "backup");
  const lastMonth = new Date(Date.now() - 30 * 86_400_000);
  for (const name of readdirSync(dir("backup"), { recursive: true })) utimesSync(dir(`backup/${name}`), lastMonth, lastMonth);
  const files = () => readdirSync(dir("backup/pools"), { recursive: true });
  const backedUp = files();
  const mistaken = await start("b", "backup");
  expect(mistaken.log.join()).toContain("the first write ends its use as a backup");
  expect(await checksOf(mistaken)).toContainEqual(expect.objectContaining({ name: "store_copy" }));
  await mistaken.runTask("garbage_collection");
  expect(files()).toEqual(backedUp);
  await mistaken.server.drain();
  await write(production);
  await copy("old", "backup");

  expect(await store("activate", dir("backup"))).toMatchObject({ code: 0 });
  await (await start("b", "backup")).runTask("garbage_collection");
  expect(existsSync(dir("backup/ended"))).toBe(true);
});
