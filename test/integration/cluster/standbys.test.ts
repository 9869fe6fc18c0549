import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { GitalyClient } from "../../../src/client/index.ts";
import { SimClock } from "../../support/base/sim-clock.ts";
import { until } from "../../support/base/until.ts";
import { git } from "../../support/git/stock-git.ts";
import { ServerFixture, type ServerNode } from "../../support/server/server-fixture.ts";
import { whileTimePasses } from "../../support/server/step-node.ts";

const repository = { storageName: "default", relativePath: "group/app.git" };
const clientOf = (node: ServerNode) => new GitalyClient({ addresses: `grpc://${node.server.info.grpc}` });

async function downloadedBytes(node: ServerNode): Promise<number> {
  return Number(/^gitaly_cluster_cache_fill_bytes_total (\d+)$/m.exec(await node.metrics())?.[1]);
}

async function cachedFiles({ dataDir }: ServerNode): Promise<string[]> {
  const paths = await readdir(join(dataDir, "cache/artifacts"), { recursive: true });
  return paths.filter((path) => path.includes(".")).sort();
}

test("the second owner follows pushes and a repack, so that it downloads nothing after the first has crashed", async () => {
  await using fixture = await ServerFixture.open();
  const clock = new SimClock();
  const nodes = new Map<string, ServerNode>();
  for (const name of ["n1", "n2", "n3"]) {
    const founder = nodes.get("n1");
    const flags = { "node-name": name, ...(founder && { "join-addr": `http://${founder.server.info.grpc}` }) };
    const node = await fixture.start(name, flags, { clock, env: { GITALY_CLUSTER_REPLICAS: "2" } });
    await node.server.whenReady(neverAborted);
    nodes.set(name, node);
  }
  await nodes.get("n1")?.advance(1000);
  for (const node of nodes.values()) {
    await using client = clientOf(node);
    expect((await client.cluster.status({})).siteCount).toBe(3);
  }
  await using client = clientOf(nodes.get("n1") as ServerNode);
  const { owners } = await client.cluster.route({ repository });
  const [first, second] = owners.map(({ name }) => nodes.get(name)) as [ServerNode, ServerNode];
  const bystander = [...nodes.values()].find((node) => node !== first && node !== second) as ServerNode;

  const work = join(fixture.root, "work");
  await git("init", "-q", "-b", "main", work);
  await client.repository.createRepository({ repository });
  const push = async () => {
    await git("-C", work, "commit", "-q", "--allow-empty", "-m", "more");
    await git("-C", work, "push", "-q", `http://${first.server.info.http}/${repository.relativePath}`, "main");
  };
  const followed = async (packs: number) => {
    // The writes of one second share a notification.
    await first.advance(1000);
    const files = await cachedFiles(first);
    expect(files.filter((path) => path.endsWith(".pack"))).toHaveLength(packs);
    expect(await cachedFiles(second)).toEqual(files);
  };
  for (let i = 0; i < 3; i++) await push();
  await followed(3);
  await client.repository.optimizeRepository({ repository, strategy: "STRATEGY_EAGER" });
  await followed(1);

  const before = await downloadedBytes(second);
  expect(before).toBeGreaterThan(0);
  expect(await downloadedBytes(bystander)).toBe(0);
  await whileTimePasses([clock], first.server.destroy());
  await using survivor = clientOf(second);
  const { commit } = await whileTimePasses([clock], survivor.commit.findCommit({ repository, revision: Buffer.from("main") }));
  expect(commit?.id).toBe((await git("-C", work, "rev-parse", "main")).trim());
  // The third node moves up, and prefetches without a request.
  const files = await cachedFiles(second);
  const hasPrefetched = async () => (await downloadedBytes(bystander)) > 0 && isDeepStrictEqual(await cachedFiles(bystander), files);
  await whileTimePasses([clock], until("the new second owner has the repository", hasPrefetched));
  expect(await downloadedBytes(second)).toBe(before);
});
