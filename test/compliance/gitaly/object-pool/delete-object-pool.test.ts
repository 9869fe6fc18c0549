import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { onEachKindOfNode } from "../../../support/gitaly-scene.ts";
import { poolCalls } from "../../../support/object-pools.ts";

onEachKindOfNode((node) => {
  const { call, codeOf, pooled } = poolCalls(node);

  test("removes a pool if it exists, and never another repository", async () => {
    const repository = await node.create();
    const objectPool = await pooled(repository);
    expect(await codeOf("DeleteObjectPool", { objectPool: { repository } })).toBe(status.INVALID_ARGUMENT);
    for (const _twice of [1, 2]) await call("DeleteObjectPool", { objectPool });
    const exists = async (request: object) => (await node.call("gitaly.RepositoryService/RepositoryExists", request)).exists;
    expect([await exists(objectPool), await exists({ repository })]).toEqual([false, true]);
  });
});
