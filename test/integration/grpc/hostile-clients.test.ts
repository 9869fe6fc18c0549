import { once } from "node:events";
import { connect as connectHttp2, constants, type IncomingHttpHeaders, type IncomingHttpStatusHeader } from "node:http2";
import { expect, test } from "vitest";
import { GitalyClient } from "../../../src/client/index.ts";
import { callHeaders, frameType, http2Frame, rawHttp2 } from "../../support/grpc/raw-http2.ts";
import { startRpcNodes } from "../../support/grpc/rpc-nodes.ts";
import { toyServices } from "../../support/grpc/toy-services.ts";

test("a client that says goodbye and keeps its connection open is disconnected when the server would probe it", async () => {
  await using cluster = await startRpcNodes(1, toyServices, { rpc: { keepaliveMs: 300 } });
  const socket = await rawHttp2(cluster.nodes[0]?.address ?? "");
  socket.resume();
  socket.write(http2Frame(frameType.goaway, 0, 0, Buffer.alloc(8)));
  await once(socket, "end");
  // Only a reset shows that the server has let go of the connection: it has ended its own side already.
  const answer = new Promise<string>((resolve) => socket.on("error", ({ code }: NodeJS.ErrnoException) => resolve(code ?? "")));
  const writing = setInterval(() => socket.write("x"), 20);
  expect(await answer).toMatch(/ECONNRESET|EPIPE/);
  clearInterval(writing);
  socket.destroy();
});

test("frames that make no sense after a goodbye end only their own connection", async () => {
  await using cluster = await startRpcNodes(1, toyServices);
  const address = cluster.nodes[0]?.address ?? "";
  const socket = await rawHttp2(address);
  const goodbye = http2Frame(frameType.goaway, 0, 0, Buffer.alloc(8));
  const badSettings = http2Frame(frameType.settings, 0, 0, Buffer.alloc(3));
  // Without the server's care, Node 20 aborts the process that runs this test.
  socket.write(Buffer.concat([goodbye, callHeaders(1, "/a"), badSettings]));
  await once(socket, "readable");
  await using client = new GitalyClient({ addresses: address });
  expect((await client.server.serverInfo({})).serverVersion).toBe("n1");
  socket.destroy();
});

test("only POST reaches a handler", async () => {
  await using cluster = await startRpcNodes(1, toyServices);
  const session = connectHttp2(`http://${cluster.nodes[0]?.address}`);
  for (const method of ["HEAD", "GET", "PUT"]) {
    const headers = { ":method": method, ":path": "/gitaly.ServerService/ServerInfo", "content-type": "application/grpc" };
    const call = session.request(headers, { endStream: false });
    call.end(Buffer.alloc(5));
    const [answer] = (await once(call, "response")) as [IncomingHttpHeaders & IncomingHttpStatusHeader];
    expect(answer[":status"]).toBe(405);
  }
  session.destroy();
  expect(cluster.nodes[0]?.handled).toEqual([]);
});

// Node 20 has a limit of its own, which cannot be changed.
test.skipIf(process.version.startsWith("v20."))("a client may cancel 2000 calls in a row and goes on with another one", async () => {
  await using cluster = await startRpcNodes(1, toyServices);
  const session = connectHttp2(`http://${cluster.nodes[0]?.address}`);
  const headers = { ":method": "POST", ":path": "/gitaly.SmartHTTPService/PostReceivePack", "content-type": "application/grpc" };
  await once(session, "connect");
  const other = session.request(headers);
  for (let round = 0; round < 4; round++) {
    const calls = Array.from({ length: 500 }, () => session.request(headers));
    const closed = calls.map((call) => once(call, "close"));
    for (const call of calls) call.close(constants.NGHTTP2_CANCEL);
    await Promise.all(closed);
  }
  const answered = once(other, "response");
  other.end();
  const [answer] = (await answered) as [IncomingHttpHeaders];
  expect(answer["gitaly-node"]).toBe("n1");
  session.destroy();
});
