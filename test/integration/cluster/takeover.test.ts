import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { type Clock, neverAborted, systemClock } from "../../../src/base/index.ts";
import { GitalyClient } from "../../../src/client/index.ts";
import { HeldClock } from "../../support/base/held-clock.ts";
import { readAll } from "../../support/base/read-all.ts";
import { until } from "../../support/base/until.ts";
import { git } from "../../support/git/stock-git.ts";
import { ask } from "../../support/http/http-ask.ts";
import { ServerFixture, type ServerNode } from "../../support/server/server-fixture.ts";

let nodes: ServerFixture;
beforeEach(async () => {
  nodes = await ServerFixture.open();
});
afterEach(() => nodes[Symbol.asyncDispose]());

const paths = Array.from({ length: 16 }, (_, i) => `group/${i}.git`);
const repositoryAt = (relativePath: string) => ({ storageName: "default", relativePath });
const clientOf = (node: ServerNode) => new GitalyClient({ addresses: `grpc://${node.server.info.grpc}` });
const start = (name: string, via?: ServerNode, env: Record<string, string> = {}, clock: Clock = systemClock) =>
  nodes.start(name, { "node-name": name, ...(via && { "join-addr": `http://${via.server.info.grpc}` }) }, { env, clock });

/** Starts a node that has repositories with one commit each. Returns the commit. */
async function startWithRepositories(): Promise<{ readonly node: ServerNode; readonly oid: string }> {
  const node = await start("n1");
  await node.server.whenReady(neverAborted);
  const work = join(nodes.root, "work");
  await git("init", "-q", "-b", "main", work);
  await git("-C", work, "commit", "-q", "--allow-empty", "-m", "one");
  await using client = clientOf(node);
  for (const path of paths) {
    await client.repository.createRepository({ repository: repositoryAt(path) });
    await git("-C", work, "push", "-q", `http://${node.server.info.http}/${path}`, "main");
  }
  return { node, oid: (await git("-C", work, "rev-parse", "main")).trim() };
}

async function owners(node: ServerNode): Promise<Map<string, string | undefined>> {
  await using client = clientOf(node);
  const routes = paths.map(async (path): Promise<[string, string | undefined]> => {
    const { owners: found } = await client.cluster.route({ repository: repositoryAt(path) });
    return [path, found[0]?.name];
  });
  return new Map(await Promise.all(routes));
}

/** Reads a commit of each repository, beginning at `node`. Returns the ids. */
async function readFrom(node: ServerNode, read: readonly string[] = paths): Promise<Set<string | undefined>> {
  await using client = clientOf(node);
  const ids = new Set<string | undefined>();
  for (const path of read)
    ids.add((await client.commit.findCommit({ repository: repositoryAt(path), revision: Buffer.from("main") })).commit?.id);
  return ids;
}

async function misses(node: ServerNode): Promise<number> {
  return Number(/^gitaly_cluster_cache_misses_total (\d+)$/m.exec(await node.metrics())?.[1]);
}

test("a node that joins has what it owns from the first moment, and before it leaves the others have it", async () => {
  const { node: n1, oid } = await startWithRepositories();
  const n2 = await start("n2", n1);
  await n2.server.whenReady(neverAborted);
  await until("both nodes know the new ring", async () => new Set([...(await owners(n1)).values()]).size === 2);
  const own = [...(await owners(n2))].filter(([, name]) => name === "n2").map(([path]) => path);
  const cold = await misses(n2);
  expect(cold).toBeGreaterThanOrEqual(own.length);
  expect(await readFrom(n1, own)).toEqual(new Set([oid]));
  expect(await misses(n2)).toBe(cold);

  // What n1 has of these repositories is of an older generation.
  const work = join(nodes.root, "work");
  await git("-C", work, "commit", "-q", "--allow-empty", "-m", "two");
  const newer = (await git("-C", work, "rev-parse", "main")).trim();
  for (const path of own) await git("-C", work, "push", "-q", `http://${n2.server.info.http}/${path}`, "main");
  const before = await misses(n1);
  await n2.server.drain();
  expect(await misses(n1)).toBe(before + own.length);
  expect(await readFrom(n1, own)).toEqual(new Set([newer]));
  expect(await misses(n1)).toBe(before + own.length);
  expect(n2.log.find((line) => line.includes("handed over"))).toContain(`"repositories":${own.length}`);
});

test("while a node warms up it serves calls, others show how far it is and serve on, and it never waits for ever", async () => {
  const { node: n1, oid } = await startWithRepositories();
  // No other timer of a node has this duration.
  const timeoutMs = 4002;
  // After the first repository, this speed asks for a pause of minutes.
  const slow = { GITALY_CLUSTER_WARM_UP_RATE: "1", GITALY_CLUSTER_WARM_UP_PARALLEL: "1", GITALY_CLUSTER_WARM_UP_TIMEOUT: `${timeoutMs}ms` };
  const clock = new HeldClock();
  clock.hold((ms) => ms === timeoutMs);
  const n2 = await start("n2", n1, slow, clock);
  await using client = clientOf(n2);
  const statusOf = async () => await client.cluster.status({});
  const warming = expect.stringMatching(/^1 of \d+ repositories fetched$/);
  await until("the first repository is there", async () => {
    const found = (await statusOf()).checks.find(({ name }) => name === "warm_up");
    return warming.asymmetricMatch(found?.message);
  });
  expect((await statusOf()).state).toBe("warming");
  expect(await ask(Number(n2.server.info.http.split(":").at(-1)), "/-/ready")).toMatchObject({
    status: 503,
    body: expect.stringMatching(/the repositories that it will own: \d+ % fetched/),
  });
  await using other = clientOf(n1);
  await until("the other node shows it", async () => {
    const { members } = await other.cluster.listMembers({});
    return members.some(({ name, status, note }) => name === "n2" && status === "warming" && /will own, \d+ % are there$/.test(note));
  });
  expect(new Set((await owners(n1)).values())).toEqual(new Set(["n1"]));
  expect(await readFrom(n2)).toEqual(new Set([oid]));
  await git("clone", "-q", `http://${n2.server.info.http}/${paths[0]}`, join(nodes.root, "clone"));
  clock.release();
  await n2.server.whenReady(neverAborted);
  expect((await statusOf()).state).toBe("ready");
  expect(n2.log.some((line) => line.includes("before its warm-up is complete"))).toBe(true);
});

test("WarmRepositories fetches what the node lacks, and says which repositories there are none of", async () => {
  const { node: n1 } = await startWithRepositories();
  const n2 = await start("n2", n1, { GITALY_CLUSTER_WARM_UP_TIMEOUT: "0s" });
  await n2.server.whenReady(neverAborted);
  expect(await misses(n2)).toBe(0);
  await using client = clientOf(n2);
  const repositories = [paths[0] as string, "none.git"].map(repositoryAt);
  const warm = async () => await readAll(client.cluster.warmRepositories({ repositories }));
  expect(await warm()).toEqual([
    { relativePath: paths[0], fetchedBytes: expect.stringMatching(/^[1-9]\d+$/), problem: "" },
    { relativePath: "none.git", fetchedBytes: "0", problem: "repository not found" },
  ]);
  expect((await warm())[0]).toEqual({ relativePath: paths[0], fetchedBytes: "0", problem: "" });
});

test("a node that is handing over its repositories refuses to fetch any", async () => {
  const { node: n1 } = await startWithRepositories();
  // After the first repository, this rate holds up the hand-over until n2 stops.
  const slow = { GITALY_CLUSTER_WARM_UP_RATE: "1", GITALY_CLUSTER_WARM_UP_PARALLEL: "1", GITALY_CLUSTER_WARM_UP_TIMEOUT: "0s" };
  const n2 = await start("n2", n1, slow);
  await n2.server.whenReady(neverAborted);
  await until("both nodes know the new ring", async () => new Set([...(await owners(n1)).values()]).size === 2);
  const draining = n1.server.drain();
  await until("the hand-over has begun", async () => (await misses(n2)) > 0);
  await using client = clientOf(n1);
  const warming = readAll(client.cluster.warmRepositories({ repositories: [repositoryAt(paths[0] as string)] }));
  await expect(warming).rejects.toMatchObject({ code: "node_unavailable" });
  await Promise.all([n2.server.drain(), draining]);
});
