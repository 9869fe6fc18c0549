import { once } from "node:events";
import { connect as connectHttp2 } from "node:http2";
import { connect } from "node:net";
import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { GitalyClient } from "../../../src/client/index.ts";
import { startRpcNodes } from "../../support/grpc/rpc-nodes.ts";
import { toyServices } from "../../support/grpc/toy-services.ts";

test("a connection whose first bytes arrive during a drain gets GOAWAY, and its watch does not hold up the drain", async () => {
  await using cluster = await startRpcNodes(1, toyServices);
  const [node] = cluster.nodes;
  if (!node) throw new Error("one node");
  const socket = connect(Number(node.address.split(":")[1]), "127.0.0.1");
  await once(socket, "connect");
  {
    // Connections are accepted in order, so the silent one is accepted once this call has returned.
    await using client = new GitalyClient({ addresses: node.address });
    await client.server.serverInfo({});
  }
  const closed = node.server.close();
  const session = connectHttp2(`http://${node.address}`, { createConnection: () => socket });
  const goaway = once(session, "goaway");
  const watch = session.request({ ":method": "POST", ":path": "/grpc.health.v1.Health/Watch", "content-type": "application/grpc" });
  watch.end(Buffer.alloc(5)).resume();
  const outcome = await once(watch, "response").then(
    ([headers]) => headers["grpc-status"],
    () => "refused",
  );
  expect([String(status.UNAVAILABLE), "refused"]).toContain(outcome);
  await Promise.all([goaway, closed]);
  session.destroy();
}, 20_000);
