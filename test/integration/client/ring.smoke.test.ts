import { expect, test } from "vitest";
import { type CallInfo, GitalyClient } from "../../../src/client/index.ts";
import { Ring } from "../../../src/ring/index.ts";
import { until } from "../../support/base/until.ts";
import { type RpcNodes, startRpcNodes } from "../../support/grpc/rpc-nodes.ts";
import { toyServices } from "../../support/grpc/toy-services.ts";

const ringOf = (...names: string[]) => new Ring(names.map((name) => ({ name, weight: 1 })));

const ownerOf = (ring: Ring, i: number) => ring.owners(`default\0group/project-${i}.git`)[0]?.name;

/** Lets the client read repository number `i`. Returns the nodes that it asked. */
async function nodesAsked(client: GitalyClient, i: number): Promise<string[]> {
  const asked: string[] = [];
  const repository = { storageName: "default", relativePath: `group/project-${i}.git` };
  await client.ref.findDefaultBranchName({ repository }, { onAttempt: ({ node }: CallInfo) => void asked.push(node) });
  return asked;
}

/** Changes the ring of all nodes. */
function change(cluster: RpcNodes, ring: Ring): void {
  for (const node of cluster.nodes) node.view = { ...node.view, ring };
}

test("after its first redirect, a client calls the owners of all repositories directly, also when the ring changes", async () => {
  await using cluster = await startRpcNodes(3, toyServices);
  await using client = new GitalyClient({ addresses: cluster.nodes[0]?.address ?? "" });
  let calls = 0;
  while ((await nodesAsked(client, calls)).length === 1) calls++;
  for (const names of [["n1", "n2", "n3"], ["n1", "n3"], ["n2"]]) {
    const ring = ringOf(...names);
    change(cluster, ring);
    // The nodes tell the client, which takes a moment.
    await until("the client knows the ring", async () => (await nodesAsked(client, calls)).join() === ownerOf(ring, calls));
    for (let i = 0; i < 100; i++) expect(await nodesAsked(client, i)).toEqual([ownerOf(ring, i)]);
  }
});

test("a client that was never redirected goes on when the only node that it was told of has left", async () => {
  await using cluster = await startRpcNodes(3, toyServices);
  const [n1] = cluster.nodes;
  await using client = new GitalyClient({ addresses: n1?.address ?? "" });
  const ofN1 = Array.from({ length: 100 }, (_, i) => i).filter((i) => ownerOf(ringOf("n1", "n2", "n3"), i) === "n1");
  for (const i of ofN1) expect(await nodesAsked(client, i)).toEqual(["n1"]);
  change(cluster, ringOf("n2", "n3"));
  await n1?.server.close();
  for (let i = 0; i < 30; i++) expect(await nodesAsked(client, i)).not.toContain("n1");
});
