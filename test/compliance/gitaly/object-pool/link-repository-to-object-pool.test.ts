import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";
import { poolCalls, poolFor } from "../../../support/grpc/object-pools.ts";

onEachKindOfNode((node) => {
  const { call, codeOf, poolOf, pooled } = poolCalls(node);

  test("links a repository to one existing pool of its object format", async () => {
    const method = "LinkRepositoryToObjectPool";
    const repository = await node.create();
    expect(await codeOf(method, { objectPool: poolFor(repository), repository })).toBe(status.FAILED_PRECONDITION);
    const objectPool = await pooled(repository);
    await call(method, { objectPool, repository });
    expect(await codeOf(method, { objectPool: await pooled(await node.create()), repository })).toBe(status.FAILED_PRECONDITION);
    expect(await poolOf(repository)).toBe(objectPool.repository.relativePath);
    const sha256 = await node.create({ objectFormat: "OBJECT_FORMAT_SHA256" });
    expect(await codeOf(method, { objectPool, repository: sha256 })).toBe(status.FAILED_PRECONDITION);
    expect(await codeOf(method, { objectPool, ...objectPool })).toBe(status.INVALID_ARGUMENT);
  });
});
