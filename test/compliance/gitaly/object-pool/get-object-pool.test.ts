import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";
import { poolCalls } from "../../../support/grpc/object-pools.ts";

onEachKindOfNode((node) => {
  const { call, codeOf, poolOf, pooled } = poolCalls(node);

  test("names the pool of a member for as long as that pool exists", async () => {
    const repository = await node.create();
    expect(await poolOf(repository)).toBeUndefined();
    const objectPool = await pooled(repository);
    expect(await poolOf(repository)).toBe(objectPool.repository.relativePath);
    await call("DeleteObjectPool", { objectPool });
    expect(await poolOf(repository)).toBeUndefined();
    expect(await codeOf("GetObjectPool", { repository: { ...repository, relativePath: "none.git" } })).toBe(status.NOT_FOUND);
  });
});
