import dns from "node:dns/promises";
import { readFile } from "node:fs/promises";
import { syncBuiltinESMExports } from "node:module";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, afterEach, beforeAll, beforeEach, expect, test } from "vitest";
import { neverAborted, systemClock } from "../../../src/base/index.ts";
import { GitalyClient } from "../../../src/client/index.ts";
import { encodePkt, flushPkt } from "../../../src/git/protocol/pkt-line.ts";
import { HeldClock } from "../../support/base/held-clock.ts";
import { readAll } from "../../support/base/read-all.ts";
import { until } from "../../support/base/until.ts";
import { git } from "../../support/git/stock-git.ts";
import { reservePort } from "../../support/network/reserved-port.ts";
import { type NodeOptions, ServerFixture, type ServerNode } from "../../support/server/server-fixture.ts";
import { workOn } from "../../support/server/step-node.ts";
import { whenIdle } from "../../support/tasks/step-tasks.ts";

/** The addresses of names that only these tests know. */
const names = new Map<string, string>();
const { lookup: realLookup } = dns;

function lookup(host: string, options: { all?: boolean } = {}): Promise<unknown> {
  if (!host.endsWith(".test")) return realLookup(host, options);
  const address = names.get(host);
  if (address === undefined) return Promise.reject(Object.assign(new Error(`ENOTFOUND ${host}`), { code: "ENOTFOUND" }));
  return Promise.resolve(options.all ? [{ address, family: 4 }] : { address, family: 4 });
}

/** Also changes what the other modules have imported. */
function resolveWith(own: unknown): void {
  dns.lookup = own as typeof realLookup;
  syncBuiltinESMExports();
}

beforeAll(() => resolveWith(lookup));
afterAll(() => resolveWith(realLookup));

let nodes: ServerFixture;
let clock: HeldClock;
beforeEach(async () => {
  clock = new HeldClock();
  nodes = await ServerFixture.open();
});
afterEach(async () => {
  names.clear();
  clock.release();
  await nodes[Symbol.asyncDispose]();
});

const repositoryAt = (relativePath: string) => ({ storageName: "default", relativePath });
const clientOf = (node: ServerNode) => new GitalyClient({ addresses: `grpc://${node.server.info.grpc}` });
const urlOf = (node: ServerNode, path: string) => `http://${node.server.info.http}/${path}`;
const zero = "0".repeat(40);

/** Starts a node named `name` and waits until it serves. */
async function start(name: string, flags: Record<string, string | readonly string[]> = {}, options: NodeOptions = {}) {
  const node = await nodes.start(name, { "node-name": name, ...flags }, { clock, ...options });
  await node.server.whenReady(neverAborted);
  return node;
}

/** The timers of n2 cannot be held, because a node needs them to close. */
async function startThree(env: Record<string, string> = {}): Promise<[ServerNode, ServerNode, ServerNode]> {
  const n1 = await start("n1", {}, { env });
  const via = { "join-addr": `http://${n1.server.info.grpc}` };
  const n2 = await start("n2", via, { env, clock: systemClock });
  const three: [ServerNode, ServerNode, ServerNode] = [n1, n2, await start("n3", via, { env })];
  await settled(three);
  return three;
}

/** Waits until each of the nodes sees all of them as ready. */
async function settled(all: readonly ServerNode[]): Promise<void> {
  for (const node of all) {
    await using client = clientOf(node);
    await until("every member is ready", async () => (await readyMembers(client)).length === all.length);
  }
}

async function readyMembers(client: GitalyClient): Promise<string[]> {
  const { members } = await client.cluster.listMembers({});
  return members.filter(({ status }) => status === "ready").map(({ name }) => name);
}

async function ownersOf(client: GitalyClient, path: string): Promise<string[]> {
  return (await client.cluster.route({ repository: repositoryAt(path) })).owners.map(({ name }) => name);
}

/** Finds a path whose owners are exactly these, in order. */
async function pathOwnedBy(client: GitalyClient, ...owners: string[]): Promise<string> {
  for (let i = 0; ; i++) if ((await ownersOf(client, `owned/${i}.git`)).join() === owners.join()) return `owned/${i}.git`;
}

async function commit(work: string, message: string): Promise<string> {
  await git("init", "-q", "-b", "main", work);
  await git("-C", work, "commit", "-q", "--allow-empty", "-m", message);
  return (await git("-C", work, "rev-parse", "HEAD")).trim();
}

test("each of two owners at once serves a push that the other one took", async () => {
  const three = await startThree({ GITALY_CLUSTER_REPLICAS: "2" });
  const [, n2, n3] = three;
  await using client = clientOf(n3);
  const path = await pathOwnedBy(client, "n2", "n3");
  const repository = repositoryAt(path);
  await client.repository.createRepository({ repository });
  const work = join(nodes.root, "work");
  const direct = ["-c", "http.followRedirects=false"];
  for (const message of ["one", "two", "three"]) {
    const oid = await commit(work, message);
    await git(...direct, "-C", work, "push", "-q", urlOf(n2, path), "main");
    const asked: string[] = [];
    const found = await client.commit.findCommit(
      { repository, revision: Buffer.from(oid) },
      { onAttempt: ({ node }) => void asked.push(node) },
    );
    expect([found.commit?.id, asked]).toEqual([oid, ["n3"]]);
    expect(await git(...direct, "ls-remote", urlOf(n3, path), "main")).toBe(`${oid}\trefs/heads/main\n`);
  }
});

test("the second owner answers a client although the first one was killed and no member has noticed yet", async () => {
  const [n1, n2, n3] = await startThree({ GITALY_CLUSTER_REPLICAS: "2", GITALY_CLUSTER_PROBE_INTERVAL: "60s" });
  await using before = clientOf(n1);
  const path = await pathOwnedBy(before, "n2", "n3");
  await before.repository.createRepository({ repository: repositoryAt(path) });
  // No timer fires from here on, in n1, n3 or the client. A check of n2 that is still running would see it die.
  clock.hold();
  const running = workOn([n1.server, n3.server]);
  await whenIdle(() => running().filter((work) => /: peer_(check|monitor)$/.test(work)));
  await n2.server.destroy();
  await using client = new GitalyClient({ addresses: n1.server.info.grpc, connectTimeoutMs: 3_600_000 }, { clock });
  expect(await ownersOf(client, path)).toEqual(["n2", "n3"]);
  const asked: string[] = [];
  const answer = await client.repository.repositoryExists(
    { repository: repositoryAt(path) },
    { onAttempt: ({ node }) => void asked.push(node) },
  );
  expect(answer).toEqual({ exists: true });
  expect([asked[0], asked.at(-1)]).toEqual(["n1", "n3"]);
});

test("while a fourth node joins, a hundred repositories stay readable, and about a quarter of them move, all to the new node", async () => {
  const three = await startThree();
  const [n1] = three;
  const work = join(nodes.root, "work");
  const oid = await commit(work, "one");
  const name = (await git("-C", work, "pack-objects", "-q", "--all", join(nodes.root, "one"))).trim();
  const pack = await readFile(join(nodes.root, `one-${name}.pack`));
  const paths = Array.from({ length: 100 }, (_, i) => `many/${i}.git`);
  await using client = clientOf(n1);
  const push = async (path: string) => {
    const repository = repositoryAt(path);
    await client.repository.createRepository({ repository });
    const body = async function* () {
      yield { repository, glId: "user-1" };
      yield { data: Buffer.concat([encodePkt(`${zero} ${oid} refs/heads/main\0report-status`), flushPkt, pack]) };
    };
    const report = await readAll(client.smartHttp.postReceivePack(body()));
    expect(String(Buffer.concat(report.map(({ data }) => data as Buffer)))).toContain("ok refs/heads/main");
  };
  for (let i = 0; i < 100; i += 5) await Promise.all(paths.slice(i, i + 5).map(push));
  const owners = async () => await Promise.all(paths.map(async (path) => (await ownersOf(client, path))[0]));
  const before = await owners();
  /** Reads every repository as a client that starts with this node. The read needs the pack. */
  const readAllFrom = async (node: ServerNode) => {
    await using reader = clientOf(node);
    const ids: (string | undefined)[] = [];
    for (const path of paths)
      ids.push((await reader.commit.findCommit({ repository: repositoryAt(path), revision: Buffer.from("main") })).commit?.id);
    return ids;
  };
  const all = Array(100).fill(oid);

  let joined = false;
  const joining = start("n4", { "join-addr": `http://${n1.server.info.grpc}` }).then(async (node) => {
    await settled([...three, node]);
    joined = true;
    return node;
  });
  for (let round = 0; !joined || round < 3; round++) expect(await readAllFrom(three[round % 3] as ServerNode)).toEqual(all);
  const n4 = await joining;
  for (const node of [...three, n4]) expect(await readAllFrom(node)).toEqual(all);
  const after = await owners();
  const moved = after.filter((owner, i) => owner !== before[i]);
  expect(moved.length).toBeGreaterThan(10);
  expect(moved.length).toBeLessThan(40);
  expect(new Set(moved)).toEqual(new Set(["n4"]));
});

test("nodes that joined through each other while the first join address was down form one cluster with the node that starts there later", async () => {
  const port = await reservePort();
  const b = await nodes.start("b", { "join-addr": `http://127.0.0.1:${port}` });
  const c = await nodes.start("c", { "join-addr": `http://${b.server.info.grpc}` });
  for (const { server } of [b, c])
    await until("the node reports that no member responds", () => server.waitingFor().includes("no member responds"));
  const a = await start("a", { "listen-addr": `127.0.0.1:${port}` });
  for (const { server } of [b, c]) await server.whenReady(neverAborted);
  await settled([a, b, c]);
  expect([b.server.info.clusterId, c.server.info.clusterId]).toEqual(Array(2).fill(a.server.info.clusterId));
});

test("while the join address does not resolve, a node with a store finds the cluster there, and one without a store waits until it resolves", async () => {
  const store = { "object-storage": pathToFileURL(join(nodes.root, "store")).href };
  const founder = await start("founder", store);
  const later = { "join-addr": `http://later.test:${founder.server.info.grpc.split(":")[1]}` };
  const finder = await start("finder", { ...store, ...later });
  const waiting = await nodes.start("waiting", later);
  await until("the node reports that no member responds", () => waiting.server.waitingFor().includes("no member responds"));
  await using client = clientOf(finder);
  expect(await readyMembers(client)).toEqual(["finder", "founder"]);
  await client.repository.createRepository({ repository: repositoryAt("a.git") });
  for (const { log } of [finder, waiting]) expect(log.filter((line) => /"level":"warn".*later\.test/.test(line))).not.toEqual([]);
  names.set("later.test", "127.0.0.1");
  await waiting.server.whenReady(neverAborted);
  await settled([founder, finder, waiting]);
});
