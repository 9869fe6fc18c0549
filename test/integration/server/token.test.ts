import { existsSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { beforeEach, expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { GitalyClient } from "../../../src/client/index.ts";
import { failureOf } from "../../support/base/failure-of.ts";
import { until } from "../../support/base/until.ts";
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
