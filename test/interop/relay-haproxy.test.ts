import { readdirSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { neverAborted } from "../../src/base/index.ts";
import { GitalyClient } from "../../src/client/index.ts";
import { until } from "../support/base/until.ts";
import { haproxyMissing, listens } from "../support/db/haproxy.ts";
import { buildGitalyClient, GitalyClientProgram, hasGo, hasRuby, rubyCommand } from "../support/grpc/gitaly-client-program.ts";
import { GitalyCaller } from "../support/grpc/gitaly-scene.ts";
import { reservePort } from "../support/network/reserved-port.ts";
import { PeerHome } from "../support/project/peer-home.ts";
import { peerSuite } from "../support/project/peer-suite.ts";
import { ServerFixture, type ServerNode } from "../support/server/server-fixture.ts";

const { missing, required } = peerSuite("relay-haproxy", haproxyMissing());
const interceptors = peerSuite("relay-haproxy", missing ?? (hasGo && hasRuby ? undefined : "Go or Debian's ruby-grpc is not installed"));
const count = 30;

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

async function startCluster(fixture: ServerFixture, env: Record<string, string>): Promise<readonly ServerNode[]> {
  const nodes: ServerNode[] = [];
  for (const name of ["n1", "n2", "n3"]) {
    const via = nodes[0] && { "join-addr": `http://${nodes[0].server.info.grpc}` };
    const node = await fixture.start(name, { "node-name": name, ...via }, { env });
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

/** Three nodes and HAProxy. `addresses` has each node once and HAProxy three times, so that it passes through all nodes. */
async function startBalanced(fixture: ServerFixture, home: PeerHome, env: Record<string, string>) {
  const nodes = await startCluster(fixture, env);
  const direct = nodes.map(({ server }) => server.info.grpc);
  const port = await reservePort();
  home.spawn("haproxy", ["-db", "-f", await home.write("haproxy.cfg", configuration(port, direct))]);
  await until("HAProxy listens", () => listens(port));
  const balancer = `127.0.0.1:${port}`;
  return { nodes, balancer, addresses: [...direct, balancer, balancer, balancer] };
}

function expectOneCacheEach(nodes: readonly ServerNode[]): void {
  const cached = nodes.flatMap(cachedPacks);
  expect(new Set(cached).size).toBe(count);
  expect(cached.length).toBeLessThanOrEqual(1.2 * count);
}

/** Creates a repository with a commit of its own. */
async function createProject(caller: GitalyCaller, index: number) {
  const repository = await caller.create();
  const user = { glId: "user-1", name: Buffer.from("A"), email: Buffer.from("a@example.com") };
  const header = { repository, user, branchName: Buffer.from("main"), commitMessage: Buffer.from(`Commit ${index}`) };
  const action = { header: { action: "CREATE", filePath: Buffer.from("file") } };
  const [written] = await caller.messages("gitaly.OperationService/UserCommitFiles", [{ header }, { action }]);
  return { repository, tip: written.branchUpdate.commitId as string };
}

test.skipIf(missing !== undefined && !required)(
  "with relay, clients that call all nodes in turn, directly and through HAProxy, leave each repository in one cache",
  async () => {
    await using fixture = await ServerFixture.open();
    await using home = await PeerHome.open();
    const { nodes, balancer, addresses } = await startBalanced(fixture, home, { GITALY_ROUTING_UNAWARE_CLIENTS: "relay" });
    for (let i = 0; i < count; i++) {
      const { repository, tip } = await createProject(new GitalyCaller({ grpc: balancer, http: "" }), i);
      for (const caller of addresses.map((grpc) => new GitalyCaller({ grpc, http: "" }))) {
        const { commit } = await caller.call("gitaly.CommitService/FindCommit", { repository, revision: Buffer.from("main") });
        expect(commit.id).toBe(tip);
      }
    }
    expectOneCacheEach(nodes);
  },
);

test.skipIf(interceptors.missing !== undefined && !interceptors.required)("so do the Go and Ruby interceptors, without relay", async () => {
  await buildGitalyClient();
  await using fixture = await ServerFixture.open();
  await using home = await PeerHome.open();
  const { nodes, addresses } = await startBalanced(fixture, home, {});
  // The Go client wraps its connection for sidechannels, which an HTTP/2 proxy cannot pass.
  const programs = [
    ...nodes.map(({ server }) => new GitalyClientProgram(server.info.grpc, "any", { GITALY_FOLLOW: "1" })),
    ...[...new Set(addresses)].map((address) => new GitalyClientProgram(address, "any", {}, rubyCommand)),
  ];
  for (const program of programs) onTestFinished(() => program[Symbol.asyncDispose]());
  const user = { glId: "user-1", name: btoa("A"), email: btoa("a@example.com") };
  for (let i = 0; i < count; i++) {
    const writer = programs[i % programs.length] as GitalyClientProgram;
    const repository = { storageName: "default", relativePath: `project-${i}.git` };
    await writer.call("RepositoryService.CreateRepository", { repository });
    const header = { repository, user, branchName: btoa("main"), commitMessage: btoa(`Commit ${i}`) };
    await writer.call("OperationService.UserCommitFiles", { header }, { action: { header: { filePath: btoa("file") } } });
    for (const reader of programs) {
      const found = await reader.call("CommitService.FindCommit", { repository, revision: btoa("main") });
      expect(found, found.message).toMatchObject({ responses: [{ commit: { subject: btoa(`Commit ${i}`) } }] });
    }
  }
  expectOneCacheEach(nodes);
});
