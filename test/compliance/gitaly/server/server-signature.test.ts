import { expect, test } from "vitest";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";

onEachKindOfNode((node) => {
  // test/integration/operations/signed-commits.test.ts has nodes with keys.
  test("a node without a signing key has no public key", async () => {
    expect(await node.call("gitaly.ServerService/ServerSignature", {})).toEqual({ publicKey: Buffer.alloc(0) });
  });
});
