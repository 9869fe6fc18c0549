import { type ServerUnaryCall, type sendUnaryData, status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { CodedError, systemClock } from "../../../src/base/index.ts";
import { GitalyClient } from "../../../src/client/index.ts";
import { failureOf } from "../../support/base/failure-of.ts";
import { readAll } from "../../support/base/read-all.ts";
import { until } from "../../support/base/until.ts";
import { startRawServer } from "../../support/client/raw-grpc-server.ts";
import { startRpcNodes } from "../../support/grpc/rpc-nodes.ts";
import { toyServices } from "../../support/grpc/toy-services.ts";
import { reservePort } from "../../support/network/reserved-port.ts";

const repository = { storageName: "default", relativePath: "group/project.git" };

test("the client refuses options without an address", () => {
  expect(() => new GitalyClient({ addresses: [] })).toThrow(CodedError);
  expect(() => new GitalyClient({ addresses: "nonsense://" })).toThrow(CodedError);
});

test("closing the client ends its running calls", async () => {
  await using cluster = await startRpcNodes(1, toyServices);
  const client = new GitalyClient({ addresses: cluster.nodes[0]?.address ?? "" });
  const watch = client.health.watch({});
  const seen = failureOf(
    (async () => {
      for await (const _message of watch) await client.close();
    })(),
  );
  expect((await seen).message).toBe("the client is closed");
  expect((await failureOf(client.health.check({}))).code).toBe("cancelled");
});

test("a reader that stops early cancels the call at the node", async () => {
  let ended = false;
  await using cluster = await startRpcNodes(1, () => ({
    "gitaly.RefService": {
      ListRefs: async function* () {
        try {
          for (;;) yield { references: [{ name: Buffer.alloc(100_000) }] };
        } finally {
          ended = true;
        }
      },
    },
  }));
  await using client = new GitalyClient({ addresses: cluster.nodes[0]?.address ?? "" });
  for await (const _message of client.ref.listRefs({ repository })) break;
  await until("the handler has ended", () => ended);
});

test("an error of the caller's own request stream ends the call with that error", async () => {
  await using cluster = await startRpcNodes(1, toyServices);
  await using client = new GitalyClient({ addresses: cluster.nodes[0]?.address ?? "" });
  const broken = new Error("disk is gone");
  const body = async function* () {
    yield { repository };
    yield { data: Buffer.from("x") };
    throw broken;
  };
  await expect(readAll(client.smartHttp.postUploadPack(body()))).rejects.toBe(broken);
  const none = async function* (): AsyncGenerator<object> {};
  expect((await failureOf(readAll(client.smartHttp.postUploadPack(none())))).code).toBe("invalid_argument");
});

test("a node that comes back is used at once, without waiting for grpc-js's back-off", async () => {
  const port = await reservePort();
  const first = await startRpcNodes(1, toyServices, { port });
  let elapsedMs = 0;
  await using client = new GitalyClient({ addresses: `127.0.0.1:${port}` }, { clock: { ...systemClock, monotonic: () => elapsedMs } });
  await client.health.check({});
  await first[Symbol.asyncDispose]();
  for (let i = 0; i < 5; i++) expect((await failureOf(client.health.check({}))).code).toBe("node_unavailable");
  await using _second = await startRpcNodes(1, toyServices, { port });
  // The client's own pause between two connection attempts.
  elapsedMs += 100;
  expect(await client.health.check({})).toMatchObject({ status: "SERVING" });
});

test("a write that a node refuses before starting it goes to the next node", async () => {
  await using cluster = await startRpcNodes(2, toyServices);
  const [n1, n2] = cluster.nodes;
  if (!n1 || !n2) throw new Error("two nodes");
  n1.state = { state: "warming" };
  await using client = new GitalyClient({ addresses: [n1.address, n2.address] });
  await client.repository.createRepository({ repository: { ...repository, relativePath: cluster.pathOwnedBy("n2") } });
  expect(n2.handled).toEqual(["CreateRepository"]);
});

test("a write that a node accepts but never answers has an unknown outcome, and a read goes to the next node", async () => {
  await using mute = await startRawServer({ "gitaly.RepositoryService": { CreateRepository: () => {}, RepositoryExists: () => {} } });
  await using cluster = await startRpcNodes(1, toyServices);
  await using client = new GitalyClient({ addresses: [mute.address, cluster.nodes[0]?.address ?? ""], answerTimeoutMs: 1000 });
  expect((await failureOf(client.repository.createRepository({ repository }))).code).toBe("outcome_unknown");
  expect(await client.repository.repositoryExists({ repository })).toEqual({ exists: true });
  expect(cluster.nodes[0]?.handled).toEqual(["RepositoryExists"]);
});

test("if a node accepts a call and reports a failure, a write ends with that failure and a read goes to the next node", async () => {
  const away = async () => {
    throw new CodedError("store_unavailable", "the object store does not answer", {}, { retryAfterMs: 300 });
  };
  await using failing = await startRpcNodes(1, () => ({ "gitaly.RepositoryService": { CreateRepository: away, RepositoryExists: away } }));
  await using cluster = await startRpcNodes(1, toyServices);
  await using client = new GitalyClient({ addresses: [failing.nodes[0]?.address ?? "", cluster.nodes[0]?.address ?? ""] });
  const error = await failureOf(client.repository.createRepository({ repository }));
  expect(error).toMatchObject({ code: "node_unavailable", message: "the object store does not answer", retryAfterMs: 300 });
  expect(error.fields["node"]).toBe("n1");
  expect(await client.repository.repositoryExists({ repository })).toEqual({ exists: true });
  expect(cluster.nodes[0]?.handled).toEqual(["RepositoryExists"]);
});

test.each([{ "Upper Case": "a" }, { "key-bin": "a" }, { key: "é" }])(
  "the client refuses the metadata %o before it sends anything",
  async (metadata) => {
    await using cluster = await startRpcNodes(1, toyServices);
    await using client = new GitalyClient({ addresses: cluster.nodes[0]?.address ?? "" });
    const error = await failureOf(client.repository.repositoryExists({ repository }, { metadata }));
    expect(error).toMatchObject({ code: "invalid_argument", message: "request metadata is not printable ASCII" });
    expect(cluster.nodes[0]?.handled).toEqual([]);
  },
);

test("64-bit numbers keep all their digits", async () => {
  const size = "9007199254740993";
  await using cluster = await startRpcNodes(1, () => ({ "gitaly.RepositoryService": { RepositorySize: async () => ({ size }) } }));
  await using client = new GitalyClient({ addresses: cluster.nodes[0]?.address ?? "" });
  expect((await client.repository.repositorySize({ repository })).size).toBe(size);
});

test("a response that cannot be encoded ends the call", async () => {
  const unencodable = { references: 5 as unknown as object[] };
  await using cluster = await startRpcNodes(1, () => ({
    "gitaly.RefService": {
      FindDefaultBranchName: async () => ({ name: "not base64: *" }),
      ListRefs: async function* () {
        yield unencodable;
      },
    },
  }));
  await using client = new GitalyClient({ addresses: cluster.nodes[0]?.address ?? "" });
  const failures = [failureOf(readAll(client.ref.listRefs({ repository }))), failureOf(client.ref.findDefaultBranchName({ repository }))];
  for (const failure of failures) expect((await failure).fields["grpcCode"]).toBe(status.INTERNAL);
});

test("repositories with names beyond ASCII are redirected and served", async () => {
  await using cluster = await startRpcNodes(3, (name) => toyServices(name));
  await using client = new GitalyClient({ addresses: cluster.nodes.map(({ address }) => address) });
  for (let i = 0; i < 9; i++) {
    const path = `그룹/저장소-${i}.git`;
    const { name } = await client.ref.findDefaultBranchName({ repository: { ...repository, relativePath: path } });
    expect(name.toString()).toMatch(/^n[123]$/);
  }
});

test("a status from a foreign server reaches the caller unchanged", async () => {
  await using peer = await startRawServer({
    "grpc.health.v1.Health": {
      Check: (_call: ServerUnaryCall<object, object>, callback: sendUnaryData<object>) =>
        callback({ code: status.OUT_OF_RANGE, details: "odd" }),
    },
  });
  await using client = new GitalyClient({ addresses: peer.address });
  expect(await failureOf(client.health.check({}))).toMatchObject({ code: "invalid_argument", message: "odd" });
});
