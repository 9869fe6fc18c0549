import { expect, test } from "vitest";
import { createFork } from "../../../../../src/grpc/services/repository/create-fork.ts";
import { repositoryMessage, ServicesFixture } from "../../../../support/grpc/services-fixture.ts";

const request = (source: string | undefined, revision = "", target = "b.git") => ({
  repository: repositoryMessage(target),
  sourceRepository: source === undefined ? null : repositoryMessage(source),
  revision: Buffer.from(revision),
});

test.each([
  [request(undefined), "invalid_argument"],
  [request("../a"), "invalid_path"],
  [request("a.git", "main"), "invalid_argument"],
  [request("a.git", "refs/tags/v1"), "invalid_argument"],
  [request("none.git"), "repository_not_found"],
] as const)("a wrong request is refused and creates nothing (%#)", async (wrong, code) => {
  const fixture = new ServicesFixture();
  fixture.add("a.git");
  await expect(createFork(fixture.deps)(wrong, fixture.call())).rejects.toMatchObject({ code });
  expect([...fixture.repositories.keys()]).toEqual(["a.git"]);
});
