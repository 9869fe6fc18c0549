import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { TempRepo } from "../../../support/git/temp-repo.ts";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";
import { poolCalls } from "../../../support/grpc/object-pools.ts";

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

  test("a member that is still linked keeps all its objects", async () => {
    await using work = await TempRepo.create();
    const tip = await work.commit("a", "1");
    const repository = await node.publish(work);
    const objectPool = await pooled(repository);
    await node.call("gitaly.RepositoryService/OptimizeRepository", { repository, strategy: "STRATEGY_EAGER" });
    await call("DeleteObjectPool", { objectPool });
    await using clone = await TempRepo.create({ init: false });
    await clone.git("clone", "-q", "--bare", node.urlOf(repository), ".git");
    expect(await clone.git("rev-parse", "main")).toBe(tip);
  });
});
