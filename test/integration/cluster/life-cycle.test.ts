import { getServers, setServers } from "node:dns/promises";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterEach, beforeEach, expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { GitalyClient } from "../../../src/client/index.ts";
import { until } from "../../support/base/until.ts";
import { startDnsServer } from "../../support/network/dns-server.ts";
import { reservePort } from "../../support/network/reserved-port.ts";
import { ServerFixture, type ServerNode } from "../../support/server/server-fixture.ts";

let nodes: ServerFixture;
beforeEach(async () => {
  nodes = await ServerFixture.open();
});
afterEach(() => nodes[Symbol.asyncDispose]());

const portOf = ({ server }: ServerNode) => Number(server.info.grpc.split(":").at(-1));

async function start(name: string, flags: Record<string, string | readonly string[]> = {}): Promise<ServerNode> {
  const node = await nodes.start(name, flags);
  await node.server.whenReady(neverAborted);
  return node;
}

async function membersSeenBy({ server }: ServerNode) {
  await using client = new GitalyClient({ addresses: `grpc://${server.info.grpc}` });
  return (await client.cluster.listMembers({})).members;
}

test("a node joins through the service records of a name, which has no address itself", async () => {
  const founder = await start("founder");
  const service = "_grpc._tcp.gitaly.test";
  await using dns = await startDnsServer(({ name, type }) =>
    name === service && type === "SRV"
      ? { answers: [{ name, type: "SRV", ttl: 0, data: { target: "localhost", port: portOf(founder), priority: 0, weight: 1 } }] }
      : { code: 3 },
  );
  const before = getServers();
  // Only service records are asked for there. Addresses come from the system.
  setServers([`127.0.0.1:${dns.port}`]);
  try {
    const joiner = await start("joiner", { "join-addr": `http://${service}` });
    expect(joiner.server.info.clusterId).toBe(founder.server.info.clusterId);
    await until(
      "both members are ready",
      async () => (await membersSeenBy(founder)).filter(({ status }) => status === "ready").length === 2,
    );
  } finally {
    setServers(before);
  }
  expect(dns.asked[0]).toMatchObject({ name: service, type: "SRV" });
});

test("of two running nodes with one name that meet, one is in the ring, the other logs the conflict, and both go on", async () => {
  const store = { "object-storage": pathToFileURL(join(nodes.root, "store")).href };
  const first = await start("a", { ...store, "node-name": "twin" });
  // Nothing listens at the join address, so the second node does not know that its name is taken.
  const second = await start("b", { ...store, "node-name": "twin", "join-addr": `http://127.0.0.1:${await reservePort()}` });
  const twins = [first, second];
  const bridge = await start("c", { "node-name": "bridge", "join-addr": twins.map(({ server }) => `http://${server.info.grpc}`) });
  // The winner cannot always tell the other's claim from a stale one of its own predecessor, so only the loser is sure to log.
  const hasLost = ({ log }: ServerNode) => log.some((line) => /"level":"error".*two live nodes use one name.*"lost":true/.test(line));
  await until("the twin that lost its name has logged it", async () => {
    const kept = (await membersSeenBy(bridge)).find(({ name }) => name === "twin")?.grpcAddress;
    return twins.some((twin) => twin.server.info.grpc !== kept && hasLost(twin));
  });
  expect((await membersSeenBy(bridge)).map(({ name }) => name)).toEqual(["bridge", "twin"]);
  for (const { server } of twins) {
    await using client = new GitalyClient({ addresses: `grpc://${server.info.grpc}` });
    expect(await client.cluster.status({})).toMatchObject({ node: "twin", state: "ready" });
  }
});
