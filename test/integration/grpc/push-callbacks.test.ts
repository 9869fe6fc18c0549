import { expect, test } from "vitest";
import { CodedError, quarantinePath } from "../../../src/base/index.ts";
import type { CallContext } from "../../../src/grpc/server/index.ts";
import { deferred } from "../../support/base/deferred.ts";
import { GitalyCaller } from "../../support/grpc/gitaly-scene.ts";
import { startRpcNodes } from "../../support/grpc/rpc-nodes.ts";

const findCommit = "gitaly.CommitService/FindCommit";
const repository = { storageName: "default", relativePath: "a.git" };
const heldBy = (node: string) => ({ ...repository, gitObjectDirectory: quarantinePath("0123", node) });
const callerOf = ({ address }: { address: string }) => new GitalyCaller({ grpc: address, http: "" });

test("callbacks do not queue behind the pushes that hold all permits of both nodes", async () => {
  const [started, released] = [{ n1: deferred(), n2: deferred() }, deferred()];
  const services = (name: string) => ({
    "gitaly.RepositoryService": {
      WriteRef: async () => {
        started[name as keyof typeof started].resolve();
        await released.promise;
        return {};
      },
    },
    "gitaly.CommitService": { FindCommit: async () => ({ commit: { id: name } }) },
  });
  await using cluster = await startRpcNodes(2, services, { rpc: { maxConcurrentCalls: 1, maxQueuedCalls: 0 } });
  const callers = cluster.nodes.map(callerOf);
  const writes = callers.map((caller) => caller.call("gitaly.RepositoryService/WriteRef", { repository }));
  await Promise.all([started.n1.promise, started.n2.promise]);
  for (const caller of callers) {
    expect((await caller.failure(findCommit, { repository })).message).toBe("too many callers are queued");
    for (const holder of ["n1", "n2"]) expect((await caller.call(findCommit, { repository: heldBy(holder) })).commit.id).toBe(holder);
  }
  released.resolve();
  await Promise.all(writes);
});

test("nodes that refuse calls about others' repositories still serve callbacks", async () => {
  const services = (name: string) => ({ "gitaly.CommitService": { FindCommit: async () => ({ commit: { id: name } }) } });
  await using cluster = await startRpcNodes(3, services, { rpc: { unawareClients: "refuse" } });
  const request = { repository: { ...heldBy("n2"), relativePath: cluster.pathOwnedBy("n1") } };
  for (const node of cluster.nodes) expect((await callerOf(node).call(findCommit, request)).commit.id).toBe("n2");
});

test("a cancelled callback is cancelled on the node that holds the quarantine", async () => {
  const [started, cancelled] = [deferred(), deferred<unknown>()];
  const FindCommit = async (_request: never, { signal }: CallContext) => {
    signal.addEventListener("abort", () => cancelled.resolve(signal.reason));
    started.resolve();
    throw await cancelled.promise;
  };
  await using cluster = await startRpcNodes(2, () => ({ "gitaly.CommitService": { FindCommit } }));
  const client = new AbortController();
  const [relaying] = cluster.nodes.map(callerOf);
  const failure = relaying?.failure(findCommit, { repository: heldBy("n2") }, { signal: client.signal });
  await started.promise;
  client.abort();
  await failure;
  expect(CodedError.is(await cancelled.promise, "cancelled")).toBe(true);
});
