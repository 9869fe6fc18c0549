import { join } from "node:path";
import { expect, test } from "vitest";
import { GitalyClient } from "../../src/client/index.ts";
import { until } from "../support/base/until.ts";
import { type ClusterNode, ScratchCluster } from "../support/cluster/scratch-cluster.ts";
import { makeHistory } from "../support/git/history.ts";
import { git } from "../support/git/stock-git.ts";
import { ask } from "../support/http/http-ask.ts";
import { gitaly } from "../support/server/gitaly-process.ts";

const paths = Array.from({ length: 40 }, (_, i) => `team-${i % 7}/app-${i}.git`);

async function misses({ facts }: ClusterNode): Promise<number> {
  const { body } = await ask(Number(facts.http.split(":").at(-1)), "/metrics");
  return Number(/^gitaly_cluster_cache_misses_total (\d+)$/m.exec(body)?.[1]);
}

test("a fourth node that joins three has every repository in its cache from ready on, and all four stop at once without a wait", async () => {
  // A node gives the next owners half of this time, so one that waits for them does not stop.
  await using cluster = new ScratchCluster({ GITALY_GRACEFUL_RESTART_TIMEOUT: "24h" });
  const n1 = await cluster.start("n1");
  await cluster.start("n2");
  await cluster.start("n3");
  await cluster.settled();
  const source = join(cluster.root, "source");
  makeHistory(source, 20);
  const tip = (await git("-C", source, "rev-parse", "main")).trim();
  await using client = new GitalyClient({ addresses: `grpc://${n1.facts.grpc}` });
  for (const relativePath of paths) {
    await client.repository.createRepository({ repository: { storageName: "default", relativePath } });
    await git("-C", source, "push", "--quiet", cluster.url(n1, relativePath), "main");
  }

  const n4 = await cluster.start("n4");
  const cold = await misses(n4);
  await cluster.settled();
  const asked = new Set<string>();
  for (const relativePath of paths) {
    const repository = { storageName: "default", relativePath };
    const onHeader = ({ node }: { node: string }) => void asked.add(node);
    const { commit } = await client.commit.findCommit({ repository, revision: Buffer.from("main") }, { onHeader });
    expect(commit?.id).toBe(tip);
  }
  expect(asked).toEqual(new Set(cluster.nodes.map(({ facts }) => facts.node)));
  expect(await misses(n4)).toBe(cold);
  // The catalog knew what is in use, so the node did not have to read the object store.
  expect(n4.output.stderr).toContain('"msg":"warm"');
  expect(n4.output.stderr).not.toContain("the object store is asked");

  const warmed = await gitaly(["repo", "warm", ...paths.slice(0, 3), "--json", "--addr", `http://${n1.facts.grpc}`]);
  expect(JSON.parse(warmed.stdout)).toHaveLength(3);
  expect(warmed.code).toBe(0);

  const stopped = Promise.all(cluster.nodes.map((node) => node.stop()));
  await until("all four nodes have stopped", () => cluster.nodes.every(({ child }) => child.exitCode !== null));
  expect(await stopped).toEqual([0, 0, 0, 0]);
});
