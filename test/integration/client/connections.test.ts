import { promises as dns } from "node:dns";
import { once } from "node:events";
import { constants, createServer as createHttp2Server } from "node:http2";
import type { AddressInfo } from "node:net";
import { expect, test, vi } from "vitest";
import { GitalyClient } from "../../../src/client/index.ts";
import { until } from "../../support/base/until.ts";
import { memberOf, startRpcNodes } from "../../support/grpc/rpc-nodes.ts";
import { toyServices } from "../../support/grpc/toy-services.ts";
import { reservePort } from "../../support/network/reserved-port.ts";
import { startTcpFront } from "../../support/network/tcp-front.ts";

test("when a node's name leads to another address, the next call finds it", async () => {
  await using cluster = await startRpcNodes(2, toyServices);
  const [old, next] = cluster.nodes;
  const port = await reservePort();
  await old?.server.listen({ host: "127.0.0.1", port });
  await next?.server.listen({ host: "127.0.0.2", port });
  let address = "127.0.0.1";
  const lookup = vi.spyOn(dns, "lookup").mockImplementation((async () => [{ address, family: 4 }]) as unknown as typeof dns.lookup);
  try {
    await using client = new GitalyClient({ addresses: `moving.test:${port}` });
    expect((await client.server.serverInfo({})).serverVersion).toBe("n1");
    address = "127.0.0.2";
    await old?.server.destroy();
    expect((await client.server.serverInfo({})).serverVersion).toBe("n2");
  } finally {
    lookup.mockRestore();
  }
});

test("the client notices a peer that went silent between two calls, so that the second call is not lost", async () => {
  await using cluster = await startRpcNodes(2, toyServices);
  const [n1, n2] = cluster.nodes;
  await using front = await startTcpFront(Number(n1?.address.split(":")[1]));
  await using client = new GitalyClient({
    addresses: [`127.0.0.1:${front.port}`, n2?.address ?? ""],
    keepaliveMs: 100,
    connectTimeoutMs: 100,
  });
  const repository = { storageName: "default", relativePath: cluster.pathOwnedBy("n1") };
  await client.repository.createRepository({ repository });
  front.swallow();
  await until("the client gave up the connection", () => front.open === 0);
  n1?.handled.splice(0);
  await client.repository.createRepository({ repository: { ...repository, relativePath: cluster.pathOwnedBy("n2") } });
  expect([n1?.handled, n2?.handled]).toEqual([[], ["CreateRepository"]]);
});

test("once a node has not answered a read, writes go to others, although the known ring still names it", async () => {
  await using cluster = await startRpcNodes(2, toyServices);
  const [n1, n2] = cluster.nodes;
  await using front = await startTcpFront(Number(n1?.address.split(":")[1]));
  const members = [memberOf("n1", `127.0.0.1:${front.port}`), memberOf("n2", n2?.address ?? "")];
  for (const node of cluster.nodes) node.view = { ...node.view, members };
  await using client = new GitalyClient({ addresses: n2?.address ?? "", answerTimeoutMs: 500, connectTimeoutMs: 500 });
  const repository = { storageName: "default", relativePath: cluster.pathOwnedBy("n1") };
  const read = async () => (await client.ref.findDefaultBranchName({ repository })).name.toString();
  expect(await read()).toBe("n1");
  front.swallow();
  expect(await read()).toBe("n2");
  await client.repository.createRepository({ repository });
  expect(n2?.handled).toEqual(["FindDefaultBranchName", "CreateRepository"]);
});

test("a write that a closing connection refuses goes to the next node, because no node has begun with it", async () => {
  const server = createHttp2Server();
  server.on("stream", (stream) => stream.on("error", () => {}).close(constants.NGHTTP2_REFUSED_STREAM));
  server.listen(0, "127.0.0.1");
  await once(server, "listening");
  await using cluster = await startRpcNodes(1, toyServices);
  const [n1] = cluster.nodes;
  const closing = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  await using client = new GitalyClient({ addresses: [closing, n1?.address ?? ""] });
  await client.repository.createRepository({ repository: { storageName: "default", relativePath: "a.git" } });
  expect(n1?.handled).toEqual(["CreateRepository"]);
  server.close();
});
