import { expect, test } from "vitest";
import { collectGarbage } from "../../../../../src/grpc/services/cluster/collect-garbage.ts";
import { fakeGeneration, repositoryMessage, ServicesFixture } from "../../../../support/grpc/services-fixture.ts";

test("the pool of the repository is collected, also after the repository was removed", async () => {
  const fixture = new ServicesFixture();
  fixture.storage = {
    history: async (path) =>
      path === "a.git" ? [{ generation: fakeGeneration(path, { poolId: "p7", state: "deleted" }), changes: [] }] : [],
    collect: async (poolId) => ({ deleted: poolId === "p7" ? 2 : 0, deletedBytes: 10, heldBack: 1, unaccounted: 3 }),
  };
  const collect = (path: string) => collectGarbage(fixture.deps)({ repository: repositoryMessage(path), atOnce: false }, fixture.call());
  expect(await collect("a.git")).toEqual({ deletedFiles: 2, deletedBytes: 10, heldBackFiles: 1, unaccountedFiles: 3 });
  await expect(collect("b.git")).rejects.toMatchObject({ code: "repository_not_found" });
});
