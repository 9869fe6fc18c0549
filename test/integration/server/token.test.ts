import { existsSync, mkdirSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { beforeEach, expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { GitalyClient } from "../../../src/client/index.ts";
import { runChecks } from "../../../src/server/index.ts";
import { failureOf } from "../../support/base/failure-of.ts";
import { until } from "../../support/base/until.ts";
import { nodeCommand } from "../../support/cli/node-command.ts";
import { entryPoints } from "../../support/policy/entry-points.ts";
import { basic } from "../../support/policy/http-users.ts";
import { ServerFixture, type ServerNode } from "../../support/server/server-fixture.ts";

let nodes: ServerFixture;
beforeEach(async () => {
  nodes = await ServerFixture.open();
  return () => nodes[Symbol.asyncDispose]();
});

type Env = Record<string, string>;
const token = (secret: string): Env => ({ GITALY_AUTH_TOKEN: secret });
const transitioning = (secret: string): Env => ({ ...token(secret), GITALY_AUTH_TRANSITIONING: "true" });
const grpc = ({ server }: ServerNode) => `http://${server.info.grpc}`;
const gossip = ({ server }: ServerNode) => `gossip://${server.info.gossip}`;

async function ready(name: string, env: Env, joinAddr?: string): Promise<ServerNode> {
  const node = await nodes.start(name, joinAddr === undefined ? {} : { "join-addr": [joinAddr] }, { env });
  await node.server.whenReady(neverAborted);
  return node;
}

/** Waits until each node tells a caller with this secret that all of them are ready. */
async function together(secret: string, ...members: ServerNode[]): Promise<void> {
  for (const node of members) {
    await using client = new GitalyClient({ addresses: grpc(node), token: secret });
    await until(
      "every member is ready",
      async () => (await client.cluster.listMembers({})).members.filter(({ status }) => status === "ready").length === members.length,
    );
  }
}

test("nodes with the same token form a cluster over gRPC or gossip, and answer only callers who know it", async () => {
  const first = await ready("n1", token("one"));
  const second = await ready("n2", token("one"), grpc(first));
  const third = await ready("n3", token("one"), gossip(second));
  await together("one", first, second, third);
  await using stranger = new GitalyClient({ addresses: grpc(third) });
  expect(await failureOf(stranger.cluster.bootstrap({ node: "x" }))).toMatchObject({ code: "unauthenticated" });
});

test.each<[string, Env, (node: ServerNode) => string, RegExp]>([
  ["another token over gRPC", token("two"), grpc, /^the cluster refuses this node's auth\.token; it is another one, or the clocks/],
  ["another token over gossip", token("two"), gossip, /^the cluster refuses this node's auth\.token/],
  ["no token", {}, grpc, /^the cluster asks for a token; give this node the same auth\.token/],
])("the start of a node that joins with %s fails with a clear error", async (_what, env, address, message) => {
  const first = await ready("n1", token("one"));
  const stranger = await nodes.start("n2", { "join-addr": [address(first)] }, { env });
  const failure = await failureOf(stranger.server.whenReady(neverAborted));
  expect(failure.message).toMatch(message);
  expect(await failureOf(stranger.server.closed)).toBe(failure);
});

test("a node that was in the cluster before does not come back with another token, with a join address or without", async () => {
  const first = await ready("n1", token("one"));
  const second = await ready("n2", token("one"), grpc(first));
  await second.runTask("peer_list");
  expect(existsSync(join(second.dataDir, "peers.json"))).toBe(true);
  await second.server.drain();
  const again = await nodes.start("n2", { "join-addr": [grpc(first)] }, { env: token("two") });
  expect((await failureOf(again.server.closed)).code).toBe("permission_denied");
  const withoutAddress = await nodes.start("n2", {}, { env: token("two") });
  expect((await failureOf(withoutAddress.server.whenReady(neverAborted))).code).toBe("permission_denied");
});

test.each<[string, Env[]]>([
  ["turned on", [{}, transitioning("one"), token("one")]],
  ["replaced", [token("one"), transitioning("one"), transitioning("two"), token("two")]],
])("the token is %s by restarting one node after the other, without a failed call", async (_what, phases) => {
  const [start = {}, ...changes] = phases;
  let first = await ready("n1", start);
  let second = await ready("n2", start, grpc(first));
  let known = start["GITALY_AUTH_TOKEN"];
  const failures: unknown[] = [];
  /** Calls both nodes as often as they answer, while one of them restarts. */
  const underLoad = async <T>(restart: () => Promise<T>): Promise<T> => {
    const options = { addresses: [grpc(second), grpc(first)], ...(known === undefined ? {} : { token: known }) };
    let restarting = true;
    const callers = Array.from({ length: 4 }, async (_, i) => {
      await using client = new GitalyClient(options);
      const repository = { storageName: "default", relativePath: `${i}.git` };
      while (restarting) {
        await client.repository.repositoryExists({ repository }).catch((error: unknown) => failures.push(error));
        // The nodes need this process too.
        await delay(20);
      }
    });
    const restarted = await restart().finally(() => {
      restarting = false;
    });
    await Promise.all(callers);
    return restarted;
  };
  for (const env of changes) {
    const secret = env["GITALY_AUTH_TOKEN"] ?? "";
    second = await underLoad(async () => {
      await second.server.drain();
      return await ready("n2", env, grpc(first));
    });
    await together(secret, first, second);
    first = await underLoad(async () => {
      await first.server.drain();
      return await ready("n1", env, grpc(second));
    });
    await together(secret, first, second);
    // Clients get the new token now that all nodes let both in.
    known = secret;
  }
  expect(failures).toEqual([]);
});

test("at every moment of a rotation, each node admits and relays its two tokens, and nothing else", async () => {
  const steps = [["old"], ["old", "new"], ["new", "old"], ["new"]];
  const start = async (name: string, tokens: string[], peer?: ServerNode) => {
    const [first = "", second = ""] = tokens;
    const env = { ...token(first), GITALY_AUTH_SECOND_TOKEN: second, GITALY_ROUTING_UNAWARE_CLIENTS: "relay" };
    return { name, tokens, node: await ready(name, env, peer && grpc(peer)) };
  };
  let a = await start("n1", ["old"]);
  let b = await start("n2", ["old"], a.node);
  await together("old", a.node, b.node);
  const owned = new Map<string, string>();
  {
    await using client = new GitalyClient({ addresses: grpc(a.node), token: "old" });
    for (let i = 0; owned.size < 2; i++) {
      const repository = { storageName: "default", relativePath: `${i}.git` };
      const owner = (await client.cluster.route({ repository })).owners[0]?.name ?? "";
      if (owned.has(owner)) continue;
      await client.repository.createRepository({ repository });
      owned.set(owner, repository.relativePath);
    }
  }
  const metricsStatus = async ({ server }: ServerNode, secret?: string) => {
    const response = await fetch(`http://${server.info.http}/metrics`, { headers: secret ? { authorization: basic("x", secret) } : {} });
    await response.body?.cancel();
    return response.status;
  };

  for (const tokens of steps.flatMap((step, i) => (i === 0 ? [] : [step, step]))) {
    await a.node.server.drain();
    [a, b] = [b, await start(a.name, tokens, b.node)];
    await together(tokens[0] ?? "", a.node, b.node);
    for (const [entry, owner] of [
      [a, b],
      [b, a],
    ] as const) {
      const { info } = owner.node.server;
      for (const secret of ["old", "new", "other", undefined]) {
        const isAccepted = entry.tokens.includes(secret ?? "");
        const attempt = { node: entry.node.server.info, path: owned.get(info.node) ?? "", user: "x", secret, branch: "", oid: "" };
        const seen: unknown[] = [await metricsStatus(entry.node, secret)];
        for (const { name, read } of entryPoints.filter(({ name }) => ["gRPC", "SSH", "git over HTTP"].includes(name))) {
          const { status, headers } = await read(attempt);
          seen.push(isAccepted ? [name, status, headers["gitaly-node"]] : status);
        }
        const refusal = secret === undefined ? "UNAUTHENTICATED" : "PERMISSION_DENIED";
        const served = [200, ["gRPC", "OK", info.node], ["SSH", "OK", info.node], ["git over HTTP", 200, info.node]];
        expect(seen, `${secret} at (${entry.tokens}) for (${owner.tokens})`).toEqual(isAccepted ? served : [401, refusal, refusal, 401]);
      }
    }
    const { stdout } = await nodeCommand(b.node.server.info.grpc, ["status"], token(tokens[0] ?? ""));
    expect(stdout).toMatch(a.tokens === tokens ? /^ok +settings/m : /^note +settings.* auth\.token differs on .*rotation in progress/m);
    expect(/^note +authentication.* rotation in progress/m.test(stdout)).toBe(tokens.length === 2);
    const counted = (await b.node.metrics()).match(/^gitaly_second_token_requests_total.*/gm)?.sort() ?? [];
    const series = [expect.stringMatching(/protocol="grpc"} [1-9]/), 'gitaly_second_token_requests_total{protocol="http"} 2'];
    expect(counted).toEqual(tokens.length === 2 ? series : []);
  }
});

test("status and check fail alike while auth.transitioning opens a listener beyond loopback, and the node serves", async () => {
  const storage = join(nodes.root, "storage");
  mkdirSync(storage);
  const toml = `insecure = true\nstorage = [{ name = "default", path = "${storage}" }]`;
  const flags = { "http-addr": "0.0.0.0:0" };
  const node = await nodes.start("n1", flags, { env: transitioning("one"), toml });
  await node.server.whenReady(neverAborted);
  const { code, stdout } = await nodeCommand(node.server.info.grpc, ["status", "--json"]);
  const failures = [];
  for await (const check of runChecks(nodes.config("n1", flags, transitioning("one"), toml))) if (!check.ok) failures.push(check);
  expect(failures).toEqual([{ name: "authentication", ok: false, message: expect.stringContaining("admits anyone to HTTP") }]);
  expect([code, JSON.parse(stdout)]).toMatchObject([
    1,
    { state: "ready", checks: expect.arrayContaining([expect.objectContaining(failures[0])]) },
  ]);
});
