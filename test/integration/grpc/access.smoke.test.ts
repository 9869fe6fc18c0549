import { once } from "node:events";
import { connect, constants } from "node:http2";
import { gzipSync } from "node:zlib";
import { status } from "@grpc/grpc-js";
import { beforeEach, expect, test } from "vitest";
import { type Clock, systemClock } from "../../../src/base/index.ts";
import { GitalyClient } from "../../../src/client/index.ts";
import { createMetrics, type MetricsRegistry } from "../../../src/observability/index.ts";
import { createGrpcAccess, grpcToken } from "../../../src/policy/auth/index.ts";
import { failureOf } from "../../support/base/failure-of.ts";
import { readAll } from "../../support/base/read-all.ts";
import { type RpcNodes, startRpcNodes } from "../../support/grpc/rpc-nodes.ts";
import { toyServices } from "../../support/grpc/toy-services.ts";

const secret = "the cluster's secret";
let metrics: MetricsRegistry;
/** The clock of the nodes differs by this from that of the callers. */
let aheadMs: number;
beforeEach(() => {
  metrics = createMetrics();
  aheadMs = 0;
});

async function guardedNodes(transitioning: boolean): Promise<RpcNodes> {
  const clock: Clock = { ...ofSystem, now: () => systemClock.now() + aheadMs };
  return startRpcNodes(2, toyServices, { metrics, access: createGrpcAccess({ token: secret, transitioning }, { clock, metrics }) });
}

const ofSystem: Clock = {
  now: () => systemClock.now(),
  monotonic: () => systemClock.monotonic(),
  sleep: (ms, signal) => systemClock.sleep(ms, signal),
  timer: (ms, fire) => systemClock.timer(ms, fire),
};

const now = () => systemClock.now();
const missing = { grpcCode: status.UNAUTHENTICATED, message: "authentication required", counted: "unauthenticated" };
const denied = (reason: string) => ({ grpcCode: status.PERMISSION_DENIED, message: `permission denied: ${reason}`, counted: "denied" });

/** What callers send, and what they get where the token is asked for. `laterMs` is the time between the token and the call. */
const callers: readonly [what: string, token: () => string | undefined, laterMs: number, refusal: ReturnType<typeof denied> | undefined][] =
  [
    ["no token", () => undefined, 0, missing],
    ["the secret itself", () => `Bearer ${secret}`, 0, missing],
    ["the secret in base64, as in Gitaly's version 1", () => `Bearer ${Buffer.from(secret).toString("base64")}`, 0, missing],
    ["a token of another secret", () => grpcToken("another one", now()), 0, denied("wrong hmac signature")],
    ["a token that is replayed after 32 seconds", () => grpcToken(secret, now()), 32_000, denied("token has expired")],
    [
      "a token from a clock that is 32 seconds ahead",
      () => grpcToken(secret, now()),
      -32_000,
      denied("token's validity window is in future"),
    ],
    ["the right token", () => grpcToken(secret, now()), 0, undefined],
    ["the right token after 28 seconds", () => grpcToken(secret, now()), 28_000, undefined],
  ];

test.each(callers)("a caller with %s gets what Gitaly says, and a redirect only if it may call", async (_what, token, laterMs, refusal) => {
  await using cluster = await guardedNodes(false);
  const [n1, n2] = cluster.nodes;
  await using client = new GitalyClient({ addresses: n1?.address ?? "" });
  const repository = { storageName: "default", relativePath: cluster.pathOwnedBy("n2") };
  const authorization = token();
  aheadMs = laterMs;
  const options = authorization === undefined ? {} : { metadata: { authorization } };
  const calls = [
    () => client.ref.findDefaultBranchName({ repository }, options),
    () => client.server.serverInfo({}, options),
    () => readAll(client.ref.listRefs({ repository, patterns: [Buffer.from("1")] }, options)),
    () => readAll(client.smartHttp.postReceivePack(oneMessage({ repository, glId: "user-1" }), options)),
  ];
  if (!refusal) {
    for (const call of calls) await call();
    // The client followed a redirect with the same token.
    expect(n2?.handled).toEqual(["FindDefaultBranchName", "ListRefs", "PostReceivePack"]);
    expect(await metrics.expose()).toContain('gitaly_authentications_total{enforced="true",status="ok"} 5');
    return;
  }
  for (const call of calls) {
    const { message, fields } = await failureOf(call());
    expect({ message, grpcCode: fields["grpcCode"], node: fields["node"] }).toEqual({
      ...{ message: refusal.message, grpcCode: refusal.grpcCode },
      node: "n1",
    });
  }
  expect([n1?.handled, n2?.handled]).toEqual([[], []]);
  const counted = await metrics.expose();
  expect(counted).toContain(`gitaly_authentications_total{enforced="true",status="${refusal.counted}"} 4`);
  const code = refusal === missing ? "Unauthenticated" : "PermissionDenied";
  expect(counted).toContain(`grpc_method="ServerInfo",grpc_code="${code}"} 1`);
});

test.each(callers)("while the token is introduced, a caller with %s is let in and counted", async (_what, token, laterMs, refusal) => {
  await using cluster = await guardedNodes(true);
  await using client = new GitalyClient({ addresses: cluster.nodes[0]?.address ?? "" });
  const authorization = token();
  aheadMs = laterMs;
  await client.server.serverInfo({}, authorization === undefined ? {} : { metadata: { authorization } });
  expect(await metrics.expose()).toContain(
    `gitaly_authentications_total{enforced="false",status="${refusal?.counted ?? "would be ok"}"} 1`,
  );
});

test("a caller without a token is refused before it has sent its message, and what it still sends is thrown away", async () => {
  await using cluster = await guardedNodes(false);
  const session = connect(`http://${cluster.nodes[0]?.address}`);
  const headers = {
    ":method": "POST",
    ":path": "/gitaly.RefService/FindDefaultBranchName",
    "content-type": "application/grpc",
    te: "trailers",
  };
  const stream = session.request(headers);
  const answered = once(stream, "response");
  // The message that begins here would have 4 MB.
  stream.write(Buffer.of(0, 0, 0x3d, 9, 0));
  const [answer] = await answered;
  expect(answer).toMatchObject({ "grpc-status": "16", "grpc-message": "authentication%20required", "gitaly-node": "n1" });
  const piece = Buffer.alloc(1024 ** 2);
  for (let sent = 0; sent < 32; sent++) await new Promise((resolve) => stream.write(piece, resolve));
  stream.end();
  await once(stream, "close");
  expect(stream.rstCode).toBe(constants.NGHTTP2_NO_ERROR);
  session.destroy();
});

test("everyone may ask for the node's health", async () => {
  await using cluster = await guardedNodes(false);
  await using client = new GitalyClient({ addresses: cluster.nodes[0]?.address ?? "" });
  expect(await client.health.check({ service: "" })).toMatchObject({ status: "SERVING" });
});

test.each([
  ["long", (question: Buffer) => ({ isCompressed: 0, message: question })],
  ["long once it is decompressed", (question: Buffer) => ({ isCompressed: 1, message: gzipSync(question) })],
])("a stranger's question for health that is %s is refused, before it fills the memory", async (_what, pack) => {
  await using cluster = await guardedNodes(false);
  const session = connect(`http://${cluster.nodes[0]?.address}`);
  const path = "/grpc.health.v1.Health/Check";
  const stream = session.request({ ":method": "POST", ":path": path, "content-type": "application/grpc", "grpc-encoding": "gzip" });
  const answered = once(stream, "response");
  // The field `service` with 1,000,000 letters.
  const { isCompressed, message } = pack(Buffer.concat([Buffer.of(10, 0xc0, 0x84, 0x3d), Buffer.alloc(1_000_000, "a")]));
  const head = Buffer.alloc(5, isCompressed);
  head.writeUInt32BE(message.length, 1);
  stream.write(Buffer.concat([head, message]));
  // What is short is kept until it is whole.
  if (message.length < 1024) stream.end();
  const [answer] = await answered;
  expect(answer).toMatchObject({ "grpc-status": String(status.RESOURCE_EXHAUSTED) });
  session.destroy();
});

test("the client proves with each call that it knows the token, also to the node that it is redirected to", async () => {
  await using cluster = await guardedNodes(false);
  await using client = new GitalyClient({ addresses: cluster.nodes[0]?.address ?? "", token: secret });
  const repository = { storageName: "default", relativePath: cluster.pathOwnedBy("n2") };
  expect((await client.ref.findDefaultBranchName({ repository })).name.toString()).toBe("n2");
});

async function* oneMessage<T>(message: T): AsyncGenerator<T> {
  yield message;
}
