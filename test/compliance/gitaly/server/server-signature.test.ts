import { expect, test } from "vitest";
import { onEachKindOfNode } from "../../../support/gitaly-scene.ts";

onEachKindOfNode((node) => {
  // test/integration/signed-commits.test.ts has nodes with keys.
  test("a node without a signing key has no public key", async () => {
    expect(await node.call("gitaly.ServerService/ServerSignature", {})).toEqual({ publicKey: Buffer.alloc(0) });
  });
});
