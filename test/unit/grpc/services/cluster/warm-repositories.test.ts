import { expect, test } from "vitest";
import { warmRepositories } from "../../../../../src/grpc/services/cluster/warm-repositories.ts";
import { collect, repositoryMessage, ServicesFixture } from "../../../../support/grpc/services-fixture.ts";

test("WarmRepositories passes the paths on in their order and sends each result", async () => {
  const fixture = new ServicesFixture();
  const warm = async function* (paths: readonly string[]) {
    for (const [i, relativePath] of paths.entries())
      yield { relativePath, fetchedBytes: i, problem: i === 0 ? "repository not found" : "" };
  };
  const handler = warmRepositories({ ...fixture.deps, warm });
  const repositories = ["b.git", "a.git"].map((path) => repositoryMessage(path));
  expect(await collect(handler({ strictBudget: false, repositories }, fixture.call()))).toEqual([
    { relativePath: "b.git", fetchedBytes: 0, problem: "repository not found" },
    { relativePath: "a.git", fetchedBytes: 1, problem: "" },
  ]);
});

test("WarmRepositories refuses a bad request before any work", async () => {
  const fixture = new ServicesFixture();
  const warm = () => {
    throw new Error("not expected");
  };
  const ask = (...repositories: ReturnType<typeof repositoryMessage>[]) =>
    collect(warmRepositories({ ...fixture.deps, warm })({ strictBudget: false, repositories }, fixture.call()));
  await expect(ask()).rejects.toMatchObject({ code: "invalid_argument" });
  await expect(ask(...Array.from({ length: 10_001 }, () => repositoryMessage("a.git")))).rejects.toMatchObject({
    code: "invalid_argument",
  });
  await expect(ask(repositoryMessage("a.git"), repositoryMessage("../b.git"))).rejects.toMatchObject({ code: "invalid_path" });
  await expect(ask(repositoryMessage("a.git", "other"))).rejects.toMatchObject({ code: "invalid_argument" });
});
