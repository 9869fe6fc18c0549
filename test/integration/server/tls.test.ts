import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { beforeEach, expect, test } from "vitest";
import { neverAborted, quarantinePath, systemClock } from "../../../src/base/index.ts";
import { explainError } from "../../../src/cli/errors.ts";
import { GitalyClient } from "../../../src/client/index.ts";
import { explainOutbound } from "../../../src/cluster/reachability/explain-failure.ts";
import { failuresOf } from "../../../src/cluster/reachability/paths.ts";
import { peerNetwork } from "../../../src/cluster/reachability/peer-network.ts";
import { testPaths } from "../../../src/cluster/reachability/test-paths.ts";
import type { ClientTls } from "../../../src/network/index.ts";
import { failureOf } from "../../support/base/failure-of.ts";
import { until } from "../../support/base/until.ts";
import { git, runGit } from "../../support/git/stock-git.ts";
import { createCertificate, type TestCertificate } from "../../support/network/certificates.ts";
import { TlsFiles } from "../../support/network/tls-files.ts";
import { startCommand } from "../../support/server/gitaly-process.ts";
import { readFacts, ServerFixture, type ServerNode } from "../../support/server/server-fixture.ts";

let nodes: ServerFixture;
let files: TlsFiles;
let env: Readonly<Record<string, string>>;
beforeEach(async () => {
  nodes = await ServerFixture.open();
  files = await TlsFiles.create(nodes.root);
  env = files.settings;
  return () => nodes[Symbol.asyncDispose]();
});

const tls = () => ({ ca: files.authority.certificate });
const overTls = ({ server }: ServerNode) => `https://${server.info.grpcs}`;

async function ready(name: string, joinAddr?: string, more: Record<string, string> = {}): Promise<ServerNode> {
  const node = await nodes.start(name, joinAddr === undefined ? {} : { "join-addr": [joinAddr] }, { env: { ...env, ...more } });
  await node.server.whenReady(neverAborted);
  return node;
}

test("nodes with TLS join over it, send clients to each other's listeners with TLS, and serve git there", async () => {
  const first = await ready("n1");
  const second = await ready("n2", overTls(first));
  const third = await ready("n3", `gossip://${second.server.info.gossip}`);
  const all = [first, second, third];
  for (const node of all) {
    await using client = new GitalyClient({ addresses: overTls(node), tls });
    await until(
      "three members are ready",
      async () => (await client.cluster.listMembers({})).members.filter(({ status }) => status === "ready").length === 3,
    );
  }
  expect(readFacts(first.readyFile)).toMatchObject({ grpcs: first.server.info.grpcs, https: first.server.info.https });

  const asked: string[] = [];
  await using client = new GitalyClient({ addresses: overTls(first), tls });
  const urls: string[] = [];
  // Names of nodes contain their ports, so chance decides how many repositories it takes.
  for (let i = 0; new Set(asked).size < all.length; i++) {
    const repository = { storageName: "default", relativePath: `demo/${i}.git` };
    await client.repository.createRepository({ repository }, { onHeader: ({ address }) => void asked.push(address) });
    urls.push(`https://${first.server.info.https}/${repository.relativePath}`);
  }
  expect(new Set(asked)).toEqual(new Set(all.map(({ server }) => `grpcs://${server.info.grpcs}`)));

  const trusting = ["-c", `http.sslCAInfo=${files.options.caPath}`];
  const work = join(nodes.root, "work");
  await git("init", "-q", "-b", "main", work);
  await git("-C", work, "commit", "-q", "--allow-empty", "-m", "one");
  const redirected: string[] = [];
  for (const url of urls) {
    await git(...trusting, "-C", work, "push", "-q", url, "main");
    const clone = await runGit([...trusting, "ls-remote", url]);
    expect(clone.stdout).toContain("refs/heads/main");
    redirected.push(/redirecting to (https:\/\/[^/]+)/.exec(clone.stderr)?.[1] ?? `https://${first.server.info.https}`);
  }
  expect(new Set(redirected)).toEqual(new Set(all.map(({ server }) => `https://${server.info.https}`)));
  const stranger = await runGit(["ls-remote", urls[0] ?? ""]);
  expect(stranger).toMatchObject({ code: 128, stderr: expect.stringMatching(/certificate/) });
});

test("where nodes ask for certificates, they show each other their own", async () => {
  const more = { GITALY_TLS_CLIENT_CA_PATH: files.options.caPath ?? "" };
  const first = await ready("n1", undefined, more);
  const second = await ready("n2", overTls(first), more);
  const certificates = {
    ...tls(),
    cert: await readFile(files.options.certificatePath ?? "", "utf8"),
    key: await readFile(files.options.keyPath ?? "", "utf8"),
  };
  await using member = new GitalyClient({ addresses: overTls(second), tls: certificates });
  await until("the cluster has two members", async () => (await member.cluster.listMembers({})).members.length === 2);
  const repository = { storageName: "default", relativePath: "a.git", gitObjectDirectory: quarantinePath("0123", first.server.info.node) };
  // This is the first node's own error, so the callback was relayed.
  expect((await failureOf(member.repository.hasLocalBranches({ repository }))).message).toMatch(/^no push is checked here/);
  await using stranger = new GitalyClient({ addresses: overTls(first), tls });
  expect(await failureOf(stranger.cluster.listMembers({}))).toMatchObject({ code: "node_unavailable" });
});

test("a node that does not trust the others waits, and says why", async () => {
  const first = await ready("n1");
  const node = await nodes.start("n2", { "join-addr": [overTls(first)] });
  await until("the node reports a certificate problem", () => node.server.waitingFor().includes("certificate"));
  expect(node.server.waitingFor()).toMatch(/^no member responds yet \(https:.*certificate/);
});

test("commands reach a node over TLS with its authority from a flag or the environment", async () => {
  const node = await ready("n1");
  const addr = ["--addr", overTls(node)];
  const run = async (args: readonly string[], caPath = "") => {
    const command = startCommand([...args, ...addr], { GITALY_TLS_CA_PATH: caPath });
    return { code: await command.ended, ...command.output };
  };
  const { caPath = "" } = files.options;
  const members = await run(["members", "--json", "--ca-file", caPath]);
  expect(JSON.parse(members.stdout)).toMatchObject([{ grpc: `grpcs://${node.server.info.grpcs}`, fingerprint: expect.any(String) }]);
  // The fixture's database is absent.
  expect(await run(["status"], caPath)).toMatchObject({ code: 1, stdout: expect.stringMatching(/^FAIL {2}database.*^ok {4}tls: /ms) });
  expect(await run(["status"])).toMatchObject({ code: 1, stderr: expect.stringMatching(/no node responds \(tls: .*certificate/) });
});

test("a failed handshake names its cause, and tests of the port do not count as one", async () => {
  const node = await ready("n1", undefined, { GITALY_TLS_CLIENT_CA_PATH: files.options.caPath ?? "" });
  const { grpcs = "", https = "" } = node.server.info;
  const failures = async () => Number(/^gitaly_tls_failed_handshakes_total (.*)/m.exec(await node.metrics())?.[1] ?? 0);
  const peer = { name: "n1", grpcAddress: grpcs, grpcTls: true, httpUrl: `https://${https}`, gossipAddress: "", supportsProbe: true };
  const explained = async (given: ClientTls) => {
    const network = peerNetwork({ token: undefined, tls: () => given }, { resolve: async (host) => [host], ping: async () => true });
    const { results } = await testPaths({ ...peer, name: node.server.info.node }, {}, { clock: systemClock, network }, neverAborted);
    return failuresOf(results)
      .map((failure) => explainOutbound(peer, failure))
      .join();
  };
  const as = ({ certificate, key }: TestCertificate) => ({ ...tls(), cert: certificate, key });
  const member = as(files.issue());
  expect(await explained(member)).toBe("");
  expect(await explained(member)).toBe("");
  expect(await failures()).toBe(0);
  expect(await explained(tls())).toContain("refuses the caller's certificate");
  await until("the handshake is counted", async () => (await failures()) > 0);
  expect(await explained(as(createCertificate()))).toContain("refuses the caller's certificate");
  expect(await explained({ ...member, ca: createCertificate().certificate })).toContain("unknown CA");
  for (const [wanted, text] of [
    [{ hosts: ["elsewhere"] }, "does not cover that host"],
    [{ from: new Date("2048-01-01") }, "not valid yet"],
    [{ to: new Date("2021-01-01") }, "has expired; renew it"],
  ] as const) {
    await files.replace(files.issue(wanted));
    await node.runTask("tls_reload");
    expect(await explained(member)).toContain(text);
  }
  await using client = new GitalyClient({ addresses: overTls(node), tls: member });
  expect(explainError(await failureOf(client.cluster.status({})), grpcs).lines[1]).toMatch(/^hint: the node's certificate .* has expired/);
});
