import { readdirSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { neverAborted } from "../../src/base/index.ts";
import { GitalyClient } from "../../src/client/index.ts";
import { freePort } from "../support/free-port.ts";
import { GitalyCaller } from "../support/gitaly-scene.ts";
import { haproxyMissing, listens } from "../support/haproxy.ts";
import { PeerHome } from "../support/peer-home.ts";
import { peerSuite } from "../support/peer-suite.ts";
import { ServerFixture, type ServerNode } from "../support/server-fixture.ts";
import { until } from "../support/until.ts";

const { missing, required } = peerSuite("relay-haproxy", haproxyMissing());

const configuration = (port: number, servers: readonly string[]) => `
defaults
  mode http
  timeout connect 10s
  timeout client 1m
  timeout server 1m
listen grpc
  bind 127.0.0.1:${port} proto h2
  balance roundrobin
${servers.map((server, i) => `  server node${i} ${server} proto h2`).join("\n")}
`;

async function startCluster(fixture: ServerFixture): Promise<readonly ServerNode[]> {
  const nodes: ServerNode[] = [];
  for (const name of ["n1", "n2", "n3"]) {
    const via = nodes[0] && { "join-addr": `http://${nodes[0].server.info.grpc}` };
    const node = await fixture.start(name, { "node-name": name, ...via }, { env: { GITALY_ROUTING_UNAWARE_CLIENTS: "relay" } });
    await node.server.whenReady(neverAborted);
    nodes.push(node);
  }
  for (const { server } of nodes) {
    await using client = new GitalyClient({ addresses: `grpc://${server.info.grpc}` });
    const ready = async () => (await client.cluster.listMembers({})).members.filter(({ status }) => status === "ready");
    await until("the node sees all as ready", async () => (await ready()).length === 3);
  }
  return nodes;
}

function cachedPacks({ dataDir }: ServerNode): string[] {
  const files = readdirSync(join(dataDir, "cache"), { recursive: true, encoding: "utf8" });
  return [...new Set(files.flatMap((file) => /([0-9a-f]{64})\.pack$/.exec(file)?.[1] ?? []))];
}

test.skipIf(missing !== undefined && !required)(
  "with relay, clients that call all nodes in turn, directly and through HAProxy, leave each repository in one cache",
  async () => {
    await using fixture = await ServerFixture.open();
    const nodes = await startCluster(fixture);
    const addresses = nodes.map(({ server }) => server.info.grpc);
    await using home = await PeerHome.open();
    const port = await freePort();
    home.spawn("haproxy", ["-db", "-f", await home.write("haproxy.cfg", configuration(port, addresses))]);
    await until("HAProxy listens", () => listens(port));
    const balanced = new GitalyCaller({ grpc: `127.0.0.1:${port}`, http: "" });
    const callers = [...addresses.map((grpc) => new GitalyCaller({ grpc, http: "" })), balanced, balanced, balanced];
    const user = { glId: "user-1", name: Buffer.from("A"), email: Buffer.from("a@example.com") };
    const count = 30;
    for (let i = 0; i < count; i++) {
      const repository = await balanced.create();
      const header = { repository, user, branchName: Buffer.from("main"), commitMessage: Buffer.from(`Commit ${i}`) };
      const action = { header: { action: "CREATE", filePath: Buffer.from("file") } };
      const [written] = await balanced.messages("gitaly.OperationService/UserCommitFiles", [{ header }, { action }]);
      for (const caller of callers) {
        const { commit } = await caller.call("gitaly.CommitService/FindCommit", { repository, revision: Buffer.from("main") });
        expect(commit.id).toBe(written.branchUpdate.commitId);
      }
    }
    const cached = nodes.flatMap(cachedPacks);
    expect(new Set(cached).size).toBe(count);
    expect(cached.length).toBeLessThanOrEqual(1.2 * count);
  },
);
