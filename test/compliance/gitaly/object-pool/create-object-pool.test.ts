import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";
import { poolCalls, poolFor } from "../../../support/grpc/object-pools.ts";

onEachKindOfNode((node) => {
  const { call, codeOf } = poolCalls(node);

  test("creates a pool in the object format of its origin, once", async () => {
    const origin = await node.create({ objectFormat: "OBJECT_FORMAT_SHA256" });
    const objectPool = poolFor(origin);
    expect(await codeOf("CreateObjectPool", { objectPool })).toBe(status.INVALID_ARGUMENT);
    expect(await codeOf("CreateObjectPool", { objectPool, origin: { ...origin, relativePath: "none.git" } })).toBe(status.NOT_FOUND);
    await call("CreateObjectPool", { objectPool, origin });
    expect((await node.call("gitaly.RepositoryService/RepositoryInfo", objectPool)).isObjectPool).toBe(true);
    expect(await node.call("gitaly.RepositoryService/ObjectFormat", objectPool)).toEqual({ format: "OBJECT_FORMAT_SHA256" });
    expect(await codeOf("CreateObjectPool", { objectPool, origin })).toBe(status.ALREADY_EXISTS);
    expect((await node.failure("gitaly.RepositoryService/PruneUnreachableObjects", objectPool)).code).toBe(status.INVALID_ARGUMENT);
  });
});
