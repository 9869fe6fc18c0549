import { expect, test } from "vitest";
import { repositoryExists } from "../../../../../src/grpc/services/repository/repository-exists.ts";
import { repositoryMessage, ServicesFixture } from "../../../../support/grpc/services-fixture.ts";

test("a repository exists from its creation until its removal", async () => {
  const fixture = new ServicesFixture();
  const exists = () => repositoryExists(fixture.deps)({ repository: repositoryMessage("a.git") }, fixture.call());
  expect(await exists()).toEqual({ exists: false });
  fixture.add("a.git");
  expect(await exists()).toEqual({ exists: true });
  fixture.repositories.delete("a.git");
  expect(await exists()).toEqual({ exists: false });
});

test("a missing or unknown storage is an invalid argument", async () => {
  const fixture = new ServicesFixture();
  const ask = (repository: ReturnType<typeof repositoryMessage> | null) => repositoryExists(fixture.deps)({ repository }, fixture.call());
  await expect(ask(null)).rejects.toMatchObject({ code: "invalid_argument", message: "repository not set" });
  await expect(ask(repositoryMessage("a", ""))).rejects.toMatchObject({ code: "invalid_argument", message: "storage name not set" });
  await expect(ask(repositoryMessage("a", "other"))).rejects.toMatchObject({ code: "invalid_argument", message: "storage name not found" });
});
