import { join } from "node:path";
import { expect, test } from "vitest";
import { systemRandom } from "../../../src/base/index.ts";
import { SimClock } from "../../support/base/sim-clock.ts";
import { noJitter } from "../../support/base/sim-random.ts";
import { nodeClient } from "../../support/client/node-client.ts";
import { startPostgresCluster } from "../../support/db/postgres-cluster.ts";
import { pushBody, sendPush } from "../../support/git/raw-push.ts";
import { TempRepo } from "../../support/git/temp-repo.ts";
import { type Cost, CostMeter, pushTogether } from "../../support/server/cost-meter.ts";
import { type NodeOptions, ServerFixture } from "../../support/server/server-fixture.ts";
import { MemoryObjectStore } from "../../support/storage/memory-object-store.ts";

// What each operation costs one node with default settings, in this order on one repository. Any difference fails: lower a number to keep
// a gain, and raise one only on purpose. Time stands still except in the last two rows, so work that an
// operation defers counts in "the minute after".
const onBucket = {
  create: { git: {}, store: { get: 1, list: 1, put: 2, createIfAbsent: 1 }, fsyncs: 0 },
  "first push": { git: { "index-pack": 1 }, store: { put: 2, createIfAbsent: 1 }, fsyncs: 0 },
  push: { git: { "index-pack": 1 }, store: { put: 2, createIfAbsent: 1 }, fsyncs: 0 },
  "a batch of 32 pushes": { git: { "index-pack": 1 }, store: { put: 2, createIfAbsent: 1 }, fsyncs: 0 },
  clone: { git: { "upload-pack": 1 }, store: {}, fsyncs: 0 },
  FindCommit: { git: { "cat-file": 1 }, store: {}, fsyncs: 0 },
  "FindCommit again": { git: {}, store: {}, fsyncs: 0 },
  "API commit": { git: { "index-pack": 1 }, store: { put: 2, createIfAbsent: 1 }, fsyncs: 0 },
  "the minute after": { git: {}, store: { get: 89 }, fsyncs: 0 },
  "an idle minute": { git: {}, store: { get: 30 }, fsyncs: 0 },
};
const onDirectory = {
  create: { git: {}, store: { list: 1, put: 2, createIfAbsent: 1 }, fsyncs: 15 },
  "first push": { git: { "index-pack": 1 }, store: { get: 2, put: 2, createIfAbsent: 1 }, fsyncs: 7 },
  push: { git: { "index-pack": 1 }, store: { get: 2, put: 2, createIfAbsent: 1 }, fsyncs: 6 },
  "a batch of 32 pushes": { git: { "index-pack": 1 }, store: { get: 32, put: 2, createIfAbsent: 1 }, fsyncs: 6 },
  clone: { git: { "upload-pack": 1 }, store: { get: 3 }, fsyncs: 0 },
  FindCommit: { git: { "cat-file": 1 }, store: { get: 1 }, fsyncs: 0 },
  "FindCommit again": { git: {}, store: { get: 1 }, fsyncs: 0 },
  "API commit": { git: { "index-pack": 1 }, store: { get: 1, put: 2, createIfAbsent: 1 }, fsyncs: 6 },
  "the minute after": { git: {}, store: { get: 30 }, fsyncs: 0 },
  "an idle minute": { git: {}, store: { get: 30 }, fsyncs: 0 },
};

/** Every jittered interval gets its middle value, whatever the order in which tasks draw. */
const withoutJitter = { ...noJitter, bytes: systemRandom.bytes };

test("the costs on a bucket, with read leases", async () => {
  const clock = new SimClock();
  expect(await measureCosts({ clock, objectStore: new MemoryObjectStore({ now: () => clock.now() }) })).toEqual(onBucket);
});

test("the costs on a directory store", async () => {
  expect(await measureCosts({ clock: new SimClock() })).toEqual(onDirectory);
});

async function measureCosts(options: NodeOptions): Promise<Record<string, Cost>> {
  await using postgres = await startPostgresCluster({ replicas: 0 });
  await using source = await TempRepo.create();
  await using fixture = await ServerFixture.open();
  const node = await fixture.start("a", {}, { ...options, random: withoutJitter, env: { GITALY_DATABASE_URL: postgres.primary.url } });
  using meter = await CostMeter.open(node);
  // The work that follows a start belongs to no row.
  await node.advance(60_000);

  await using client = nodeClient(node.server.info.grpc);
  const repository = { storageName: "default", relativePath: "app.git" };
  const url = `http://${node.server.info.http}/app.git`;
  const commitAndPush = async (content: string) => {
    await source.commit("file", content);
    await source.git("push", url, "main");
  };
  const findCommit = async () => {
    const { commit } = await client.commit.findCommit({ repository, revision: Buffer.from("main") });
    expect(commit?.id).toBe(await source.git("rev-parse", "main"));
  };
  const operations = {
    create: () => client.repository.createRepository({ repository }),
    "first push": () => commitAndPush("first"),
    push: () => commitAndPush("second"),
    "a batch of 32 pushes": () => pushBranches(source, url, 32),
    clone: () => source.git("clone", url, join(fixture.root, "clone")),
    FindCommit: findCommit,
    "FindCommit again": findCommit,
    "API commit": () => commitByApi(url),
    "the minute after": () => node.advance(60_000),
    "an idle minute": () => node.advance(60_000),
  };
  const costs: Record<string, Cost> = {};
  for (const [name, operation] of Object.entries(operations)) costs[name] = await meter.measure(operation);
  // Retries after a failure would be counted as costs.
  expect(node.log.filter((line) => line.includes('"error"'))).toEqual([]);
  return costs;
}

/** Each client pushes a new branch with one commit of its own. */
async function pushBranches(source: TempRepo, url: string, clients: number): Promise<void> {
  const base = await source.git("rev-parse", "main");
  const bodies = [];
  for (let client = 0; client < clients; client++) {
    const newOid = await source.git("commit-tree", "-p", base, "-m", `Client ${client}`, `${base}^{tree}`);
    bodies.push(pushBody(source.dir, [{ ref: `refs/heads/client-${client}`, oldOid: "0".repeat(40), newOid }], [base]));
  }
  await pushTogether(bodies.map((body) => () => sendPush(url, body)));
}

async function commitByApi(url: string): Promise<void> {
  const changes = [{ action: "write", path: "notes", content: "text" }];
  const body = JSON.stringify({ branch: "main", message: "Add notes", author: { name: "Ada", email: "ada@example.com" }, changes });
  const response = await fetch(`${url}/-/api/commits`, { method: "POST", headers: { "content-type": "application/json" }, body });
  expect(response.status, await response.text()).toBe(201);
}
