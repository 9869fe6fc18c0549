import { randomBytes } from "node:crypto";
import { connect } from "node:http2";
import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { CodedError, systemClock } from "../../../src/base/index.ts";
import type { CallContext, ServiceMap } from "../../../src/grpc/server/index.ts";
import { frameOf } from "../../../src/grpc/server/wire/message-reader.ts";
import { noMetrics } from "../../../src/observability/index.ts";
import { createGrpcAccess, type GrpcAccess, grpcToken } from "../../../src/policy/auth/index.ts";
import { serviceDefinitions } from "../../../src/proto/index.ts";
import { deferred } from "../../support/base/deferred.ts";
import { BackchannelClient } from "../../support/grpc/backchannel-client.ts";
import { GitalyCaller } from "../../support/grpc/gitaly-scene.ts";
import { memberOf, startRpcNodes } from "../../support/grpc/rpc-nodes.ts";
import { toyServices } from "../../support/grpc/toy-services.ts";
import { startTcpFront } from "../../support/network/tcp-front.ts";

const read = "gitaly.RefService/FindDefaultBranchName";
const write = "gitaly.RepositoryService/CreateRepository";
const push = "gitaly.SmartHTTPService/PostReceivePack";
const clone = "gitaly.SmartHTTPService/PostUploadPackWithSidechannel";
const portOf = (address: string) => Number(address.split(":").at(-1));

/** Two nodes, of which the client calls the one that is no owner. It reaches the owner through a proxy that tests can cut. */
async function start(services: (name: string) => ServiceMap = toyServices, access?: GrpcAccess) {
  const cluster = await startRpcNodes(2, services, { rpc: { unawareClients: "relay" }, ...(access && { access }) });
  const [relay, owner] = cluster.nodes;
  if (!relay || !owner) throw new Error("two nodes");
  const front = await startTcpFront(portOf(owner.address));
  relay.view = { ...relay.view, members: [memberOf("n1", relay.address), memberOf("n2", `127.0.0.1:${front.port}`)] };
  return {
    ...{ relay, owner, front },
    repository: { storageName: "default", relativePath: cluster.pathOwnedBy("n2") },
    client: new GitalyCaller({ grpc: relay.address, http: "" }),
    [Symbol.asyncDispose]: async () => {
      await cluster[Symbol.asyncDispose]();
      await front[Symbol.asyncDispose]();
    },
  };
}

test("the owner serves calls of every shape, and reads share one connection", async () => {
  const services = (name: string) => {
    const toys = toyServices(name);
    const CreateRepositoryFromBundle = async (requests: AsyncIterable<{ data: Buffer }>) => {
      for await (const { data } of requests) if (data.toString() === "last") return {};
      throw new CodedError("invalid_argument", "the stream is incomplete");
    };
    return { ...toys, "gitaly.RepositoryService": { CreateRepositoryFromBundle } };
  };
  await using scene = await start(services);
  const { client, repository, relay, front } = scene;
  expect((await client.call(read, { repository })).name.toString()).toBe("n2");
  expect(await client.messages("gitaly.RefService/ListRefs", { repository, patterns: [Buffer.from("40")] })).toHaveLength(40);
  const pieces = Array.from({ length: 40 }, () => ({ data: randomBytes(100_000) }));
  const echoed = await client.messages("gitaly.SmartHTTPService/PostUploadPack", [{ repository }, ...pieces]);
  expect(Buffer.concat(echoed.map(({ data }) => data)).equals(Buffer.concat(pieces.map(({ data }) => data)))).toBe(true);
  expect(front.accepted).toBe(1);
  expect((await client.messages(push, [{ repository }, ...pieces]))[0].data.toString()).toBe("n2 4000000");
  await client.messages("gitaly.RepositoryService/CreateRepositoryFromBundle", [{ repository }, { data: Buffer.from("last") }]);
  expect(relay.handled).toEqual([]);
});

test("an owner with another view of the ring serves the call instead of relaying it back", async () => {
  await using scene = await start();
  const { owner, relay, client, repository } = scene;
  owner.view = { ...owner.view, self: "n1", members: [memberOf("n1", owner.address), memberOf("n2", relay.address)] };
  expect((await client.call(read, { repository })).name.toString()).toBe("n2");
});

test("metadata, the client's address, the deadline and the owner's error pass through", async () => {
  const seen = deferred<{ call: CallContext; reason: Promise<unknown> }>();
  const FindDefaultBranchName = async (_request: never, call: CallContext) => {
    if (call.metadata("username") === undefined) throw new CodedError("not_found", "no such thing: 100 %");
    const reason = new Promise((resolve) => call.signal.addEventListener("abort", () => resolve(call.signal.reason)));
    seen.resolve({ call, reason });
    throw await reason;
  };
  await using scene = await start(() => ({ "gitaly.RefService": { FindDefaultBranchName } }));
  const { relay, repository } = scene;
  await using client = await BackchannelClient.connect(portOf(relay.address));
  expect(await client.call(read, { repository })).toMatchObject({
    code: status.NOT_FOUND,
    message: "no such thing: 100 %",
  });
  const calling = client.call(read, { repository }, { "grpc-timeout": "500S", username: "ada", "x-gitlab-correlation-id": "c1" });
  calling.catch(() => {});
  const { call, reason } = await seen.promise;
  expect(call.caller).toMatchObject({ user: "ada", correlationId: "c1", address: "127.0.0.1" });
  expect(Number.parseInt(call.metadata("grpc-timeout") ?? "", 10)).toBeGreaterThan(400_000);
  expect(call.metadata("gitaly-relayed")).toContain("127.0.0.1");
  await client[Symbol.asyncDispose]();
  expect(CodedError.is(await reason, "cancelled")).toBe(true);
});

test.each(["is down", "is warming up"])("if the owner %s, reads, writes and request streams are served locally", async (trouble) => {
  await using scene = await start();
  const { client, repository, relay, owner, front } = scene;
  if (trouble === "is down") await front[Symbol.asyncDispose]();
  else owner.state = { state: "warming" };
  expect((await client.call(read, { repository })).name.toString()).toBe("n1");
  await client.call(write, { repository });
  expect((await client.messages(push, [{ repository, data: Buffer.alloc(3) }, { data: Buffer.alloc(4) }]))[0].data.toString()).toBe("n1 7");
  expect([relay.handled.length, owner.handled]).toEqual([3, []]);
});

test("when the connection breaks, a read is repeated unless it has responded, and a write never", async () => {
  let cut = () => {};
  const cutAndWait = async (_request: unknown, { signal }: CallContext) => {
    cut();
    throw await new Promise((resolve) => signal.addEventListener("abort", () => resolve(signal.reason)));
  };
  const ofOwner: ServiceMap = {
    "gitaly.RepositoryService": { CreateRepository: cutAndWait },
    "gitaly.SmartHTTPService": {
      PostReceivePack: async function* (requests: unknown, call: CallContext) {
        yield await cutAndWait(requests, call);
      },
    },
    "gitaly.RefService": {
      FindDefaultBranchName: cutAndWait,
      ListRefs: async function* (_request: unknown, { signal }: CallContext) {
        yield { references: [] };
        await new Promise((resolve) => signal.addEventListener("abort", resolve));
      },
    },
  };
  await using scene = await start((name) => (name === "n2" ? ofOwner : toyServices(name)));
  const { client, repository, relay, front } = scene;
  cut = () => front.cut();
  expect((await client.call(read, { repository })).name.toString()).toBe("n1");
  const unknown = { message: "the relayed call to node n2 failed; fetch and compare" };
  expect(await client.failure(write, { repository })).toMatchObject(unknown);
  expect(await client.failure(push, [{ repository }])).toMatchObject(unknown);
  const listing = client.messagesAround("gitaly.RefService/ListRefs", { repository }, async () => cut());
  await expect(listing).rejects.toMatchObject({ code: status.UNAVAILABLE });
  expect(relay.handled).toEqual(["FindDefaultBranchName"]);
});

function sidechannelServices(name: string, failure?: CodedError): ServiceMap {
  const PostUploadPackWithSidechannel = async (_request: unknown, call: CallContext) => {
    using channel = await call.openSidechannel();
    for await (const bytes of channel.requests) await channel.write(bytes);
    for (let i = 0; i < 50; i++) await channel.write(Buffer.alloc(100_000, name));
    await channel.end();
    if (failure) throw failure;
    return {};
  };
  return { "gitaly.SmartHTTPService": { PostUploadPackWithSidechannel } };
}

test.each([
  ["succeeds", undefined, status.OK],
  ["fails afterwards", new CodedError("not_found", "gone"), status.NOT_FOUND],
])("a sidechannel carries both directions whole if the call %s", async (_, failure, code) => {
  await using scene = await start((name) => sidechannelServices(name, failure));
  await using client = await BackchannelClient.connect(portOf(scene.relay.address));
  const { said, ...end } = await client.talk(clone, { repository: scene.repository }, "want");
  expect(end.code).toBe(code);
  expect(said === `want${"n2".repeat(2_500_000)}`).toBe(true);
});

test("during a rotation, a sidechannel is relayed for either token to an owner that has only the first", async () => {
  const deps = { clock: systemClock, metrics: noMetrics };
  const relay = createGrpcAccess({ token: "new", secondToken: "old", transitioning: false }, deps);
  const owner = createGrpcAccess({ token: "new", transitioning: false }, deps);
  // Both nodes get this object. Of each call, the relay checks the token first.
  const turns: GrpcAccess[] = [];
  await using scene = await start(sidechannelServices, { ...relay, refusalOf: (header) => (turns.shift() ?? relay).refusalOf(header) });
  const signed = (secret: string) => ({ authorization: grpcToken(secret, Date.now()) });
  for (const secret of ["old", "new"]) {
    turns.push(relay, owner);
    await using client = await BackchannelClient.connect(portOf(scene.relay.address));
    const { code, said } = await client.talk(clone, { repository: scene.repository }, "want", signed(secret));
    expect([code, said.slice(0, 6), turns]).toEqual([status.OK, "wantn2", []]);
  }
  await using client = await BackchannelClient.connect(portOf(scene.relay.address));
  const refused = await client.call(clone, { repository: scene.repository }, { ...signed("other"), "gitaly-sidechannel-id": "1" });
  expect(refused.code).toBe(status.PERMISSION_DENIED);
});

test("a call with a sidechannel is served locally if the owner is down", async () => {
  await using scene = await start(sidechannelServices);
  await scene.front[Symbol.asyncDispose]();
  await using client = await BackchannelClient.connect(portOf(scene.relay.address));
  expect((await client.talk(clone, { repository: scene.repository }, "want")).said.slice(0, 6)).toBe("wantn1");
});

test("a client that closes its sidechannel ends the call on the owner", async () => {
  await using scene = await start(sidechannelServices);
  await using client = await BackchannelClient.connect(portOf(scene.relay.address));
  const ending = client.call(clone, { repository: scene.repository }, { "gitaly-sidechannel-id": "1" });
  (await client.offered()).end("ok");
  expect((await ending).code).toBe(status.CANCELLED);
  await expect.poll(() => scene.owner.server.runningCalls).toBe(0);
  expect(scene.relay.handled).toEqual([]);
});

test("a sidechannel whose owner is lost fails, and is not started again", async () => {
  await using scene = await start(sidechannelServices);
  await using client = await BackchannelClient.connect(portOf(scene.relay.address));
  const ending = client.call(clone, { repository: scene.repository }, { "gitaly-sidechannel-id": "1" });
  (await client.offered()).write("ok");
  scene.front.cut();
  expect((await ending).code).toBe(status.UNAVAILABLE);
  expect(scene.relay.handled).toEqual([]);
});

test("a request stream that its client cancels does not look complete to the owner", async () => {
  const [started, outcome] = [deferred(), deferred<string>()];
  const CreateRepositoryFromBundle = async (requests: AsyncIterable<object>) => {
    try {
      for await (const _request of requests) started.resolve();
      outcome.resolve("complete");
    } catch {
      outcome.resolve("cancelled");
    }
    return {};
  };
  await using scene = await start(() => ({ "gitaly.RepositoryService": { CreateRepositoryFromBundle } }));
  const session = connect(`http://${scene.relay.address}`).on("error", () => {});
  const method = serviceDefinitions["gitaly.RepositoryService"]?.["CreateRepositoryFromBundle"];
  const cancel = new AbortController();
  const headers = { ":method": "POST", ":path": method?.path, "content-type": "application/grpc" };
  const stream = session.request(headers, { signal: cancel.signal }).on("error", () => {});
  stream.write(frameOf(method?.requestSerialize({ repository: scene.repository }) as Buffer));
  await started.promise;
  cancel.abort();
  expect(await outcome.promise).toBe("cancelled");
  session.destroy();
});

test("the owner accepts a call whose token has expired since the relaying node admitted it", async () => {
  let nowMs = 0;
  const clock = Object.assign(Object.create(systemClock), { now: () => nowMs });
  const real = createGrpcAccess({ token: "secret", transitioning: false }, { clock, metrics: noMetrics });
  const refusalOf = (authorization: string | undefined) => {
    const refusal = real.refusalOf(authorization);
    nowMs += 60_000;
    return refusal;
  };
  await using scene = await start(toyServices, { ...real, refusalOf });
  const { repository, relay } = scene;
  const client = new GitalyCaller({ grpc: relay.address, http: "" }, () => ({ authorization: grpcToken("secret", 0) }));
  expect((await client.call(read, { repository })).name.toString()).toBe("n2");
  expect((await client.failure(read, { repository })).code).toBe(status.PERMISSION_DENIED);
  // Such a node admits every call, so it must not vouch for one.
  expect(createGrpcAccess({ token: "secret", transitioning: true }, { clock, metrics: noMetrics }).tokenToRelay()).toBeUndefined();
});
