import { createHash } from "node:crypto";
import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { onEachKindOfNode } from "../../../support/gitaly-scene.ts";
import { TempRepo } from "../../../support/temp-repo.ts";

const service = "gitaly.ObjectPoolService";

/** A pool with a name as Rails makes it. */
function poolFor({ relativePath }: { relativePath: string }) {
  const hash = createHash("sha256").update(relativePath).digest("hex");
  return { repository: { storageName: "default", relativePath: `@pools/${hash.slice(0, 2)}/${hash.slice(2, 4)}/${hash}.git` } };
}

onEachKindOfNode((node) => {
  const call = (name: string, request: object) => node.call(`${service}/${name}`, request);
  const codeOf = async (name: string, request: object) => (await node.failure(`${service}/${name}`, request)).code;
  const poolOf = async (repository: object) => (await call("GetObjectPool", { repository })).objectPool?.repository.relativePath;

  test("a member stays complete from the pool's creation to its deletion", async () => {
    await using work = await TempRepo.create();
    await work.commit("a", "1");
    await work.git("branch", "topic");
    const repository = await node.publish(work);
    const objectPool = poolFor(repository);
    await call("DisconnectGitAlternates", { repository });
    await call("CreateObjectPool", { objectPool, origin: repository });
    expect(await codeOf("CreateObjectPool", { objectPool, origin: repository })).toBe(status.ALREADY_EXISTS);
    expect((await node.call("gitaly.RepositoryService/RepositoryInfo", objectPool)).isObjectPool).toBe(true);
    expect(await poolOf(repository)).toBeUndefined();
    for (const _twice of [1, 2]) await call("LinkRepositoryToObjectPool", { objectPool, repository });
    expect(await poolOf(repository)).toBe(objectPool.repository.relativePath);

    await call("FetchIntoObjectPool", { objectPool, origin: repository });
    const tip = await work.commit("a", "2");
    await work.git("push", "-q", node.urlOf(repository), ":topic");
    await work.git("push", "-q", node.urlOf(repository), "main", "main:topic/below");
    for (const _twice of [1, 2]) await call("FetchIntoObjectPool", { objectPool, origin: repository });
    await node.call("gitaly.RepositoryService/OptimizeRepository", { repository, strategy: "STRATEGY_EAGER" });
    // A standalone member now borrows everything, and a member in a cluster nothing.
    const { objects, alternates } = await node.call("gitaly.RepositoryService/RepositoryInfo", { repository });
    expect(objects.size === "0").toBe(alternates !== null);

    await call("DisconnectGitAlternates", { repository });
    expect(await poolOf(repository)).toBeUndefined();
    for (const _twice of [1, 2]) await call("DeleteObjectPool", { objectPool });
    expect(await node.call("gitaly.RepositoryService/RepositoryExists", objectPool)).toEqual({ exists: false });
    await using clone = await TempRepo.create({ init: false });
    await clone.git("clone", "-q", "--bare", node.urlOf(repository), ".");
    await clone.git("fsck", "--strict");
    expect(await clone.git("rev-parse", "main")).toBe(tip);
  });

  test("errors", async () => {
    const [repository, other] = [await node.create(), await node.create()];
    const objectPool = poolFor(repository);
    expect(await codeOf("CreateObjectPool", { objectPool })).toBe(status.INVALID_ARGUMENT);
    expect(await codeOf("CreateObjectPool", { objectPool, origin: { ...other, relativePath: "none.git" } })).toBe(status.NOT_FOUND);
    expect(await codeOf("DeleteObjectPool", { objectPool: { repository } })).toBe(status.INVALID_ARGUMENT);
    expect(await codeOf("LinkRepositoryToObjectPool", { objectPool, repository })).toBe(status.FAILED_PRECONDITION);
    expect(await codeOf("FetchIntoObjectPool", { objectPool, origin: repository })).toBe(status.FAILED_PRECONDITION);
    for (const origin of [repository, other]) await call("CreateObjectPool", { objectPool: poolFor(origin), origin });
    await call("LinkRepositoryToObjectPool", { objectPool, repository });
    expect(await codeOf("LinkRepositoryToObjectPool", { objectPool: poolFor(other), repository })).toBe(status.FAILED_PRECONDITION);
    expect(await codeOf("LinkRepositoryToObjectPool", { objectPool, ...objectPool })).toBe(status.INVALID_ARGUMENT);
    expect((await node.failure("gitaly.RepositoryService/PruneUnreachableObjects", objectPool)).code).toBe(status.INVALID_ARGUMENT);
    await call("DeleteObjectPool", { objectPool });
    expect(await poolOf(repository)).toBeUndefined();
  });
});
