import { once } from "node:events";
import { connect as connectHttp2 } from "node:http2";
import { connect } from "node:net";
import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { errnoOf, neverAborted, systemClock } from "../../../src/base/index.ts";
import { GitalyClient } from "../../../src/client/index.ts";
import type { CallContext } from "../../../src/grpc/server/index.ts";
import { frameOf } from "../../../src/grpc/server/wire/message-reader.ts";
import { messageCodec } from "../../../src/proto/index.ts";
import { deferred } from "../../support/base/deferred.ts";
import { failureOf } from "../../support/base/failure-of.ts";
import { readAll } from "../../support/base/read-all.ts";
import { startRpcNodes } from "../../support/grpc/rpc-nodes.ts";
import { toyServices } from "../../support/grpc/toy-services.ts";

const repository = { storageName: "default", relativePath: "group/project.git" };

const windowBytes = 4 * 1024 * 1024;

test("while a node warms up, it refuses calls about repositories with a time to retry, but answers calls about itself", async () => {
  await using cluster = await startRpcNodes(1, toyServices);
  const [node] = cluster.nodes;
  if (!node) throw new Error("one node");
  node.state = { state: "warming", reason: "no object store yet" };
  await using client = new GitalyClient({ addresses: node.address });
  const error = await failureOf(client.ref.findDefaultBranchName({ repository }));
  expect(error.code).toBe("node_unavailable");
  expect(error.retryAfterMs).toBe(1000);
  expect((await client.server.serverInfo({})).serverVersion).toBe("n1");
  expect((await client.health.check({ service: "" })).status).toBe("NOT_SERVING");
});

test("health reports the node's state, to Check and to Watch", async () => {
  await using cluster = await startRpcNodes(1, toyServices);
  const [node] = cluster.nodes;
  if (!node) throw new Error("one node");
  await using client = new GitalyClient({ addresses: node.address });
  expect((await client.health.check({ service: "" })).status).toBe("SERVING");
  expect((await client.health.check({ service: "gitaly.RefService" })).status).toBe("SERVING");
  expect((await failureOf(client.health.check({ service: "no.such.Service" }))).fields["grpcCode"]).toBe(status.NOT_FOUND);
  const seen: string[] = [];
  for await (const { status: current } of client.health.watch({ service: "" })) {
    seen.push(current);
    if (seen.length === 2) break;
    node.state = { state: "draining" };
  }
  expect(seen).toEqual(["SERVING", "NOT_SERVING"]);
});

test("a drain lets running calls finish, ends endless ones, and refuses new ones", async () => {
  const release = deferred();
  await using cluster = await startRpcNodes(1, () => ({
    "gitaly.RefService": {
      FindDefaultBranchName: async () => {
        await release.promise;
        return { name: Buffer.from("refs/heads/main") };
      },
    },
  }));
  const [node] = cluster.nodes;
  if (!node) throw new Error("one node");
  await using client = new GitalyClient({ addresses: node.address });
  const started = deferred();
  const running = client.ref.findDefaultBranchName({ repository }, { onHeader: () => started.resolve() });
  const watching = failureOf(readAll(client.health.watch({})));
  await started.promise;
  const closing = node.server.close();
  expect((await watching).code).toBe("node_unavailable");
  await using late = new GitalyClient({ addresses: node.address });
  expect((await failureOf(late.health.check({}))).code).toBe("node_unavailable");
  release.resolve();
  expect((await running).name.toString()).toBe("refs/heads/main");
  await closing;
});

test("a drain ends the remaining calls when its time is over", async () => {
  await using cluster = await startRpcNodes(1, () => ({
    "gitaly.RefService": {
      FindDefaultBranchName: (_request: never, call: CallContext) =>
        new Promise<object>((_resolve, reject) => call.signal.addEventListener("abort", () => reject(call.signal.reason))),
    },
  }));
  const [node] = cluster.nodes;
  if (!node) throw new Error("one node");
  await using client = new GitalyClient({ addresses: node.address });
  const started = deferred();
  const running = failureOf(client.ref.findDefaultBranchName({ repository }, { onHeader: () => started.resolve() }));
  await started.promise;
  await node.server.close(AbortSignal.abort());
  expect((await running).code).toBe("node_unavailable");
});

test("if a stopping node cuts off a write, its outcome is unknown; a read can be tried again", async () => {
  const running = [deferred(), deferred()];
  const untilStopped = (started: () => void) => async (_request: unknown, call: CallContext) => {
    started();
    await new Promise((_, reject) => call.signal.addEventListener("abort", () => reject(new Error("cut off")), { once: true }));
    return {};
  };
  await using cluster = await startRpcNodes(1, () => ({
    "gitaly.RepositoryService": { CreateRepository: untilStopped(() => running[0]?.resolve()) },
    "gitaly.RefService": { FindDefaultBranchName: untilStopped(() => running[1]?.resolve()) },
  }));
  const [node] = cluster.nodes;
  if (!node) throw new Error("one node");
  await using client = new GitalyClient({ addresses: node.address });
  const write = failureOf(client.repository.createRepository({ repository }));
  const read = failureOf(client.ref.findDefaultBranchName({ repository }));
  await Promise.all(running.map(({ promise }) => promise));
  await node.server.close(AbortSignal.abort());
  expect(await write).toMatchObject({
    message: "the node stopped while it worked on the call; fetch and compare",
    fields: { grpcCode: status.ABORTED },
  });
  expect(await read).toMatchObject({ code: "node_unavailable", message: "the node is stopping" });
});

test("silent clients neither delay a drain nor keep the server open after its time is over", async () => {
  await using cluster = await startRpcNodes(2, toyServices);
  const [drained, stopped] = cluster.nodes;
  if (!drained || !stopped) throw new Error("two nodes");
  const silent = [];
  for (const { address } of [drained, stopped]) {
    for (const firstWords of ["", "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\u0004\0\0\0\0\0"]) {
      const [host, port] = address.split(":");
      const socket = connect({ port: Number(port), host: host ?? "", allowHalfOpen: true });
      socket.on("error", () => {});
      await once(socket, "connect");
      socket.write(firstWords);
      // The server's own first frame shows that it knows the connection. It comes once the client has said what it speaks.
      if (firstWords !== "") await once(socket, "readable");
      silent.push(socket);
    }
  }
  await stopped.server.close(AbortSignal.abort());
  await drained.server.close();
  for (const socket of silent) socket.destroy();
});

test("a drain waits for a client that reads its answer slowly", async () => {
  const name = Buffer.alloc(1024 * 1024, "x");
  await using cluster = await startRpcNodes(1, () => ({ "gitaly.RefService": { FindDefaultBranchName: async () => ({ name }) } }));
  const session = connectHttp2(`http://${cluster.nodes[0]?.address}`);
  const path = "/gitaly.RefService/FindDefaultBranchName";
  const call = session.request({ ":method": "POST", ":path": path, "content-type": "application/grpc" });
  call.end(frameOf(messageCodec<object, object>("gitaly.FindDefaultBranchNameRequest").encode({ repository })));
  await once(call, "response");
  const closing = cluster.nodes[0]?.server.close();
  // Without calls, a drain is over sooner.
  await systemClock.sleep(4000, neverAborted);
  const trailers = once(call, "trailers");
  let bytes = 0;
  for await (const chunk of call) bytes += (chunk as Buffer).length;
  expect(bytes).toBeGreaterThan(name.length);
  expect((await trailers)[0]).toMatchObject({ "grpc-status": "0" });
  await closing;
});

test("the error for a taken port has its errno", async () => {
  await using cluster = await startRpcNodes(2, toyServices);
  const [n1] = cluster.nodes;
  const [host = "", port] = n1?.address.split(":") ?? [];
  await using other = await startRpcNodes(1, toyServices);
  const listening = other.nodes[0]?.server.listen({ host, port: Number(port) });
  const error = await listening?.catch((reason: unknown) => reason);
  expect(errnoOf(error)).toBe("EADDRINUSE");
});

test("the server opens a window of 4 MiB per call and connection", async () => {
  await using cluster = await startRpcNodes(1, toyServices);
  const session = connectHttp2(`http://${cluster.nodes[0]?.address}`);
  const settings = await new Promise<{ initialWindowSize?: number; maxConcurrentStreams?: number }>((resolve) =>
    session.once("remoteSettings", resolve),
  );
  expect(settings.initialWindowSize).toBe(windowBytes);
  expect(settings.maxConcurrentStreams).toBe(1000);
  await expect.poll(() => session.state.remoteWindowSize).toBe(windowBytes);
  session.destroy();
});
