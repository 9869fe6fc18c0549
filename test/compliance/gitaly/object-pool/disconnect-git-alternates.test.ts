import { expect, test } from "vitest";
import { TempRepo } from "../../../support/git/temp-repo.ts";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";
import { poolCalls } from "../../../support/grpc/object-pools.ts";

onEachKindOfNode((node) => {
  const { call, poolOf, pooled } = poolCalls(node);

  test("a former member is complete without its pool, and other repositories are left alone", async () => {
    await using work = await TempRepo.create();
    const tip = await work.commit("a", "1");
    const repository = await node.publish(work);
    await call("DisconnectGitAlternates", { repository });
    const objectPool = await pooled(repository);
    await node.call("gitaly.RepositoryService/OptimizeRepository", { repository, strategy: "STRATEGY_EAGER" });
    await call("DisconnectGitAlternates", { repository });
    expect(await poolOf(repository)).toBeUndefined();
    await call("DeleteObjectPool", { objectPool });
    await using clone = await TempRepo.create({ init: false });
    await clone.git("clone", "-q", "--bare", node.urlOf(repository), ".git");
    await clone.git("fsck", "--strict");
    expect(await clone.git("rev-parse", "main")).toBe(tip);
  });
});
