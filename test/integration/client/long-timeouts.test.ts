import { expect, test, vi } from "vitest";
import { GitalyClient } from "../../../src/client/index.ts";
import { startRpcNodes } from "../../support/grpc/rpc-nodes.ts";
import { toyServices } from "../../support/grpc/toy-services.ts";

test.each([3_600_000_000, Number.POSITIVE_INFINITY])("a client whose timeouts are all %d ms overflows no timer", async (ms) => {
  await using cluster = await startRpcNodes(1, toyServices);
  using warned = vi.spyOn(process, "emitWarning");
  const timeouts = { deadlineMs: ms, streamDeadlineMs: ms, connectTimeoutMs: ms, answerTimeoutMs: ms, keepaliveMs: ms };
  await using client = new GitalyClient({ addresses: cluster.nodes[0]?.address ?? "", ...timeouts });
  const { name } = await client.ref.findDefaultBranchName({ repository: { storageName: "default", relativePath: "a.git" } });
  expect(name.toString()).toBe("n1");
  expect(warned.mock.calls).toEqual([]);
});
