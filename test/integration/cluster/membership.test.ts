import { beforeEach, expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { GitalyClient } from "../../../src/client/index.ts";
import { encodeNodeMeta } from "../../../src/cluster/membership/node-meta.ts";
import { createMember } from "../../../src/gossip/index.ts";
import { until } from "../../support/base/until.ts";
import { sendForged } from "../../support/gossip/forged-packet.ts";
import { aliveMessage } from "../../support/gossip/membership-state.ts";
import { ServerFixture, type ServerNode } from "../../support/server/server-fixture.ts";

let nodes: ServerFixture;
beforeEach(async () => {
  nodes = await ServerFixture.open();
  return () => nodes[Symbol.asyncDispose]();
});

async function startReady(env: Record<string, string>): Promise<ServerNode> {
  const node = await nodes.start("n1", {}, { env });
  await node.server.whenReady(neverAborted);
  return node;
}

const clientOf = ({ server }: ServerNode) => new GitalyClient({ addresses: `http://${server.info.grpc}` });

/** What a ready node of the same cluster announces. */
function metaOf({ server }: ServerNode, weight: number): Uint8Array {
  const facts = {
    grpcAddress: "127.0.0.1:1",
    grpcTls: false,
    httpUrl: "http://127.0.0.1:1",
    zone: "",
    version: "1",
    state: "ready",
  } as const;
  return encodeNodeMeta({ ...facts, weight, clusterId: server.info.clusterId });
}

test("with require_id, a member that does not name the cluster is neither listed nor let in", async () => {
  const node = await startReady({ GITALY_CLUSTER_REQUIRE_ID: "true" });
  await using client = clientOf(node);
  await sendForged(node.server.info.gossip, aliveMessage("foreign", 1));
  await sendForged(node.server.info.gossip, aliveMessage("ours", 1, { meta: metaOf(node, 1) }));
  const names = async () => (await client.cluster.listMembers({})).members.map(({ name }) => name);
  await until("our member is listed", async () => (await names()).includes("ours"));
  expect(await names()).not.toContain("foreign");
  await using foreign = await createMember({ name: "foreign", bindHost: "127.0.0.1", bindPort: 0 });
  const [host = "", port] = node.server.info.gossip.split(":");
  await foreign.join([{ host, port: Number(port) }], AbortSignal.timeout(10_000));
  expect(await names()).not.toContain("foreign");
});

test("without require_id, a member that does not name the cluster is listed and owns nothing", async () => {
  const node = await startReady({});
  await using client = clientOf(node);
  await sendForged(node.server.info.gossip, aliveMessage("foreign", 1));
  await until("the foreign member is listed", async () =>
    (await client.cluster.listMembers({})).members.some(({ name }) => name === "foreign"),
  );
  const { members } = await client.cluster.listMembers({});
  expect(members.find(({ name }) => name === "foreign")).toMatchObject({ weight: 0, note: "owns nothing: not a Gitaly node" });
});

test("a peer that announces a huge weight has the largest that can be configured, and one warning names it", async () => {
  const node = await startReady({});
  await using client = clientOf(node);
  const greedy = async (incarnation: number, weight: number) => {
    await sendForged(node.server.info.gossip, aliveMessage("greedy", incarnation, { meta: metaOf(node, weight) }));
    await until("a member's note names the weight", async () =>
      (await client.cluster.listMembers({})).members.some(({ note }) => note.endsWith(` ${weight}`)),
    );
  };
  await greedy(1, 1e12);
  await greedy(2, 2e12);
  const { members } = await client.cluster.listMembers({});
  expect(members.find(({ name }) => name === "greedy")?.weight).toBe(1e6);
  const lines = node.log.map((line) => JSON.parse(line) as { level: string; member?: string });
  expect(lines.filter(({ level, member }) => level === "warn" && member === "greedy")).toEqual([
    expect.objectContaining({ level: "warn", member: "greedy", reason: "weight limited to 1000000: it announces 1000000000000" }),
  ]);
});
