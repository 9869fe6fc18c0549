import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { TempRepo } from "../../../support/git/temp-repo.ts";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";
import { poolCalls, poolFor } from "../../../support/grpc/object-pools.ts";

onEachKindOfNode((node) => {
  const { call, codeOf, pooled } = poolCalls(node);

  test("a member borrows all its objects or none, also after a ref has given way to a directory", async () => {
    await using work = await TempRepo.create();
    await work.commit("a", "1");
    await work.git("branch", "topic");
    const origin = await node.publish(work);
    expect(await codeOf("FetchIntoObjectPool", { objectPool: poolFor(origin), origin })).toBe(status.FAILED_PRECONDITION);
    const objectPool = await pooled(origin);
    await call("FetchIntoObjectPool", { objectPool, origin });
    await work.commit("a", "2");
    await work.git("push", "-q", node.urlOf(origin), ":topic");
    await work.git("push", "-q", node.urlOf(origin), "main", "main:topic/below");
    for (const _twice of [1, 2]) await call("FetchIntoObjectPool", { objectPool, origin });
    await node.call("gitaly.RepositoryService/OptimizeRepository", { repository: origin, strategy: "STRATEGY_EAGER" });
    const { objects, alternates } = await node.call("gitaly.RepositoryService/RepositoryInfo", { repository: origin });
    // Only a standalone node uses alternates.
    expect(objects.size === "0").toBe(alternates !== null);
  });
});
