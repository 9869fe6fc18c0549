import { cpSync, existsSync, mkdirSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { beforeEach, expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { GitalyClient } from "../../../src/client/index.ts";
import { copyStore, runChecks } from "../../../src/server/index.ts";
import { until } from "../../support/base/until.ts";
import { runFakeCli } from "../../support/cli/fake-cli.ts";
import { startPostgresCluster } from "../../support/db/postgres-cluster.ts";
import { reserveAddress } from "../../support/network/reserved-port.ts";
import { ServerFixture, type ServerNode } from "../../support/server/server-fixture.ts";

let nodes: ServerFixture;
beforeEach(async () => {
  nodes = await ServerFixture.open();
  return async () => await nodes[Symbol.asyncDispose]();
});

const dir = (name: string) => join(nodes.root, name);
const copy = (from: string, to: string) => runFakeCli("store copy env:FROM env:TO", { env: { FROM: from, TO: to }, deps: { copyStore } });
const via = (node: ServerNode) => ({ "join-addr": [`http://${node.server.info.grpc}`] });

async function start(name: string, store: string | undefined, flags: Record<string, string | string[]> = {}): Promise<ServerNode> {
  const node = await nodes.start(name, { ...(store && { "object-storage": pathToFileURL(dir(store)).href }), ...flags });
  await node.server.whenReady(neverAborted);
  return node;
}

test("refuses overlapping stores and bad URLs before it creates anything, and prints no credentials", async () => {
  mkdirSync(dir("a"));
  symlinkSync(dir("a"), dir("link"));
  mkdirSync(dir("node/objects"), { recursive: true });
  writeFileSync(dir("node/cluster-id"), `${"a".repeat(32)}\n`);
  const bucket = (path: string, more = "") => `s3://key:hunter2@bucket/${path}?endpoint=http://127.0.0.1:1&region=r${more}`;
  for (const [from, to, code, message] of [
    [dir("a"), `${dir("a")}/`, 2, "the same store"],
    [dir("a"), dir("link/b/c"), 2, "inside the other"],
    [dir("a/b"), dir("a"), 2, "inside the other"],
    [bucket("a"), bucket("a/b"), 2, "inside the other"],
    [bucket(""), bucket("/"), 2, "the same store"],
    [bucket("a", "&x=1"), dir("b"), 2, "FROM has an unknown parameter"],
    ["ftp://key:hunter2@host/a", dir("b"), 2, "FROM is not a file://"],
    [dir("a"), "bucket/prefix", 2, "TO is neither a store URL nor a path"],
    [dir("a"), dir("ab"), 1, "the source holds no cluster"],
    [dir("node"), dir("b"), 1, "FROM: this is a node's data directory"],
  ] as const) {
    const result = await copy(from, to);
    expect(result).toEqual({ code, stdout: "", stderr: expect.stringContaining(message) });
    expect(result.stderr).not.toContain("hunter2");
  }
  expect(["a/b", "a/.tmp", "b", "ab"].filter((name) => existsSync(dir(name)))).toEqual([]);
});

test("nodes on a store and on its copy refuse each other, and the served copy is no target any more", async () => {
  const original = await start("n1", "a");
  expect(await copy(dir("a"), dir("b"))).toMatchObject({ code: 0 });
  await expect(start("n2", "b", via(original))).rejects.toMatchObject({ code: "cluster_mismatch" });
  // The refused node has not opened the copy.
  expect(await copy(dir("a"), dir("b"))).toMatchObject({ code: 0 });
  const first = await start("n3", "b");
  await start("n4", undefined, via(first));
  expect(await copy(dir("a"), dir("b"))).toMatchObject({ code: 1, stderr: expect.stringContaining("nodes serve the target") });
});

test("a node that moves before its peers have stopped leaves the copy unopened, and can go back", async () => {
  const founder = await start("n1", "a");
  const joiner = await start("n2", "a", via(founder));
  await until("the joiner has saved its peers", () => existsSync(join(joiner.dataDir, "peers.json")));
  await joiner.server.drain();
  // The root of a volume.
  mkdirSync(dir("b/lost+found/x"), { recursive: true });
  writeFileSync(dir("b/lost+found/x/y"), "");
  expect(await copy(dir("a"), dir("b"))).toMatchObject({ code: 0 });
  await expect(start("n2", "b")).rejects.toThrow("a peer still serves another store");
  writeFileSync(dir("b/copy/.DS_Store"), "");
  expect(await copy(dir("a"), dir("b"))).toMatchObject({ code: 0 });
  expect((await start("n2", "a")).server.info.clusterId).toBe(founder.server.info.clusterId);
});

test("Azure containers of one name in two accounts are different stores", async () => {
  const from = "azblob://git/prod?storage_account=live&unknown=1";
  expect((await copy(from, from)).stderr).toContain("the same store");
  // The unknown parameter ends the command before its first request.
  expect((await copy(from, from.replace("live", "backup"))).stderr).toContain("unknown parameter");
});

test("a node on a file-by-file copy is refused, through a join address and through the members that it knew", async () => {
  const founder = await start("n1", "a");
  const joiner = await start("n2", "a", via(founder));
  await until("the joiner has saved its peers", () => existsSync(join(joiner.dataDir, "peers.json")));
  await joiner.server.drain();
  cpSync(dir("a"), dir("b"), { recursive: true, filter: (path) => !/\/(\.tmp|probe|leases)$/.test(path) });
  const refusal = { code: "cluster_mismatch", message: expect.stringContaining("another copy of the object store") };
  await expect(start("n3", "b", via(founder))).rejects.toMatchObject(refusal);
  await expect(start("n2", "b")).rejects.toMatchObject(refusal);
});

test("after a move, nodes find each other without a join address, and none returns to the old store unnoticed", async () => {
  const founder = await start("n1", undefined, { "gossip-addr": await reserveAddress() });
  const joiner = await start("n2", undefined, via(founder));
  await until("the joiner has saved its peers", () => existsSync(join(joiner.dataDir, "peers.json")));
  await Promise.all([founder.server.destroy(), joiner.server.destroy()]);
  expect(await copy(dir("n1/objects"), dir("b"))).toMatchObject({ code: 0 });
  const moved = [await start("n1", "b", { "gossip-addr": founder.server.info.gossip }), await start("n2", "b")];
  await using client = new GitalyClient({ addresses: `http://${moved[0]?.server.info.grpc}` });
  await until(
    "both members are ready",
    async () => (await client.cluster.listMembers({})).members.filter(({ status }) => status === "ready").length === 2,
  );
  await Promise.all(moved.map(({ server }) => server.destroy()));
  for (const name of ["n1", "n2"]) await expect(start(name, undefined)).rejects.toThrow("has moved to a copy");
  const checks: string[] = [];
  for await (const { message } of runChecks({ dataDir: dir("n1") })) checks.push(message);
  expect(checks).toContainEqual(expect.stringContaining("has moved to a copy"));
  rmSync(dir("n1/moved-from"));
  expect((await start("n1", undefined)).server.info.clusterId).toBe(founder.server.info.clusterId);
});

test("a node whose database has the catalog of another store says so in its status", async () => {
  await using postgres = await startPostgresCluster({ replicas: 0 });
  const flags = { database: postgres.primary.url };
  await start("n2", "a", flags);
  await until(
    "the catalog has a reconciliation row",
    async () => (await postgres.sql(postgres.primary, "SELECT FROM gitaly.reconciliation").catch(() => [])).length > 0,
  );
  const other = await start("n3", "b", flags);
  await using client = new GitalyClient({ addresses: `http://${other.server.info.grpc}` });
  const failures = async () => (await client.cluster.status({})).checks.filter(({ ok }) => !ok).map(({ message }) => message);
  await expect.poll(failures).toContainEqual(expect.stringContaining("another cluster's catalog"));
});
