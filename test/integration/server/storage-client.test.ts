import { expect, test } from "vitest";
import { CodedError, neverAborted } from "../../../src/base/index.ts";
import { storageClient } from "../../../src/server/storage-client.ts";
import { startRpcNodes } from "../../support/grpc/rpc-nodes.ts";

/** Requests a bundle from a server that fails after a header without refs. */
async function bundleThatFails(message: string) {
  const CreateBundle = async function* () {
    yield { data: Buffer.from("# v2 git bundle\n\n") };
    throw new CodedError("failed_precondition", message);
  };
  await using cluster = await startRpcNodes(1, () => ({ "gitaly.RepositoryService": { CreateBundle } }));
  const name = { storageName: "default", relativePath: "a.git", address: `tcp://${cluster.nodes[0]?.address}`, token: "" };
  await using source = storageClient(name, { tls: () => ({}), maxBytes: 1000 });
  return await source.bundle(undefined, neverAborted);
}

test("the call's status decides whether a bundle without refs means an empty source", async () => {
  expect(await bundleThatFails("create bundle: refusing to create empty bundle")).toBeUndefined();
  await expect(bundleThatFails("the disk failed")).rejects.toThrow("the disk failed");
});
