import { once } from "node:events";
import { connect } from "node:net";
import { connect as connectTls } from "node:tls";
import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { systemClock, systemRandom } from "../../../src/base/index.ts";
import { GitalyClient } from "../../../src/client/index.ts";
import type { CallContext } from "../../../src/grpc/server/index.ts";
import { NodeTls, type YamuxStream } from "../../../src/network/index.ts";
import { noMetrics, silentLogger } from "../../../src/observability/index.ts";
import { tempDir } from "../../support/base/temp-dir.ts";
import { BackchannelClient } from "../../support/grpc/backchannel-client.ts";
import { type RpcNodes, startRpcNodes } from "../../support/grpc/rpc-nodes.ts";
import { toyServices } from "../../support/grpc/toy-services.ts";
import { TlsFiles } from "../../support/network/tls-files.ts";

const repository = { storageName: "default", relativePath: "group/project.git" };
const upload = "gitaly.SmartHTTPService/PostUploadPackWithSidechannel";
const info = "gitaly.ServerService/ServerInfo";

/** Services that echo what comes over the sidechannel in capitals, and tell who has called. */
function echoServices() {
  const peers: string[] = [];
  const services = () => ({
    ...toyServices("n1"),
    "gitaly.SmartHTTPService": {
      PostUploadPackWithSidechannel: async (_request: object, call: CallContext) => {
        peers.push(call.peer);
        using channel = await call.openSidechannel();
        for await (const bytes of channel.requests) await channel.write(Buffer.from(String(Buffer.from(bytes)).toUpperCase()));
        await channel.end();
        return { packfileNegotiationStatistics: { packets: 7 } };
      },
    },
  });
  return { peers, services };
}

const portOf = ({ nodes }: RpcNodes) => Number(nodes[0]?.address.split(":")[1]);

async function readBytes(stream: YamuxStream, count: number): Promise<Buffer> {
  for (;;) {
    const bytes = stream.read(count) as Buffer | null;
    if (bytes) return bytes;
    await once(stream, "readable");
  }
}

async function rest(stream: YamuxStream): Promise<string> {
  let text = "";
  for await (const chunk of stream.iterator({ destroyOnReturn: false })) text += chunk;
  return text;
}

test("one port serves plain clients and those that give the node a way back", async () => {
  const { peers, services } = echoServices();
  await using cluster = await startRpcNodes(1, services);
  await using plain = new GitalyClient({ addresses: cluster.nodes[0]?.address ?? "" });
  await using client = await BackchannelClient.connect(portOf(cluster));
  expect((await plain.server.serverInfo({})).serverVersion).toBe("n1");
  expect(await client.call(info, {})).toMatchObject({ code: 0, response: { serverVersion: "n1" } });

  const answer = client.call(upload, { repository }, { "gitaly-sidechannel-id": "258" });
  const stream = await client.offered();
  expect((await readBytes(stream, 19)).toString("latin1")).toBe("sidechannel\0\0\0\0\0\0\x01\x02");
  stream.write("ok0009hello0007");
  stream.write(" yo0000");
  expect(await rest(stream)).toBe("HELLO YO");
  stream.end();
  expect(await answer).toMatchObject({ code: 0, response: { packfileNegotiationStatistics: { packets: "7" } } });
  expect(peers).toEqual([expect.stringMatching(/^127\.0\.0\.1:\d+$/)]);
});

test("the same works over TLS", async () => {
  const { services } = echoServices();
  await using dir = await tempDir();
  const files = await TlsFiles.create(dir.path);
  const tls = await NodeTls.open(files.options, { clock: systemClock, random: systemRandom, logger: silentLogger, metrics: noMetrics });
  await using cluster = await startRpcNodes(1, services);
  const { port = 0 } = (await cluster.nodes[0]?.server.listenForTls({ host: "127.0.0.1", port: 0 }, tls)) ?? {};
  const options = { host: "127.0.0.1", ca: files.authority.certificate, ALPNProtocols: ["h2"], checkServerIdentity: () => undefined };
  await using client = await BackchannelClient.connect(port, (at) => connectTls({ ...options, port: at }).on("secureConnect", () => {}));
  expect(await client.call(info, {})).toMatchObject({ code: 0, response: { serverVersion: "n1" } });
});

test.each([
  ["none is named", {}, status.INTERNAL, /names none/],
  ["its name is no number", { "gitaly-sidechannel-id": "x" }, status.INVALID_ARGUMENT, /not a number/],
])("a call that needs a sidechannel fails if %s", async (_, headers, code, message) => {
  const { services } = echoServices();
  await using cluster = await startRpcNodes(1, services);
  await using client = await BackchannelClient.connect(portOf(cluster));
  expect(await client.call(upload, { repository }, headers)).toMatchObject({ code, message: expect.stringMatching(message) });
});

test("a plain client gets no sidechannel, not even that of another client whose name it guesses", async () => {
  const { services } = echoServices();
  await using cluster = await startRpcNodes(1, services);
  await using client = await BackchannelClient.connect(portOf(cluster));
  await client.call(info, {});
  await using plain = new GitalyClient({ addresses: cluster.nodes[0]?.address ?? "" });
  const metadata = { "gitaly-sidechannel-id": "0", "gitaly-gossip-backchannel": "1" };
  const call = plain.smartHttp.postUploadPackWithSidechannel({ repository }, { metadata });
  await expect(call).rejects.toMatchObject({ message: expect.stringContaining("non-multiplexed connection") });
});

test("a client that closes the sidechannel too early ends its call, and one that answers nonsense is told to try again", async () => {
  const { services } = echoServices();
  await using cluster = await startRpcNodes(1, services);
  await using client = await BackchannelClient.connect(portOf(cluster));
  const left = client.call(upload, { repository }, { "gitaly-sidechannel-id": "1" });
  (await client.offered()).end("ok0009hel");
  expect(await left).toMatchObject({ code: status.CANCELLED });
  const confused = client.call(upload, { repository }, { "gitaly-sidechannel-id": "2" });
  (await client.offered()).write("no");
  expect(await confused).toMatchObject({ code: status.UNAVAILABLE });
  expect(await client.call(info, {})).toMatchObject({ code: 0 });
});

test("a client that says nothing, or no more than its kind, is disconnected", async () => {
  await using cluster = await startRpcNodes(1, toyServices, { rpc: { firstBytesMs: 50 } });
  for (const word of ["", "PRI", "backchannel"]) {
    const socket = connect(portOf(cluster), "127.0.0.1");
    socket.on("error", () => {}).resume();
    socket.write(word);
    await once(socket, "close");
  }
});

test("a client's connection ends with its calls", async () => {
  await using cluster = await startRpcNodes(1, toyServices);
  const client = await BackchannelClient.connect(portOf(cluster));
  await client.call(info, {});
  await cluster.nodes[0]?.server.close();
  await client[Symbol.asyncDispose]();
});
