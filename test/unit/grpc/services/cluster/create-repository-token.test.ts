import { expect, test } from "vitest";
import { createRepositoryToken } from "../../../../../src/grpc/services/cluster/create-repository-token.ts";
import { repositoryMessage, ServicesFixture } from "../../../../support/grpc/services-fixture.ts";

const hour = String(3_600_000);

test("a token names the repository by its id, with what it allows and until when", async () => {
  const fixture = new ServicesFixture();
  fixture.tokenKeys = ["k1"];
  fixture.add("a.git", {}, { repoId: "0a1b" });
  const create = createRepositoryToken(fixture.deps);
  const { token, expiresAtMs } = await create({ repository: repositoryMessage("a.git"), write: true, lifetimeMs: hour }, fixture.call());
  expect(fixture.deps.tokens.read(token ?? "")).toEqual({
    repositoryId: "0a1b",
    write: true,
    expiresAtMs: Math.floor(Number(expiresAtMs) / 1000) * 1000,
  });
  expect(Number(expiresAtMs) - fixture.clock.now()).toBeGreaterThan(3_590_000);
  expect(fixture.openLeases).toBe(0);
});

test("there is none for a repository that does not exist, for a strange lifetime, or without a key", async () => {
  const fixture = new ServicesFixture();
  fixture.add("a.git");
  const create = (path: string, lifetimeMs = hour) =>
    createRepositoryToken(fixture.deps)({ repository: repositoryMessage(path), write: false, lifetimeMs }, fixture.call());
  await expect(create("a.git")).rejects.toMatchObject({ code: "failed_precondition", message: expect.stringContaining("http.token_keys") });
  fixture.tokenKeys = ["k1"];
  await expect(create("b.git")).rejects.toMatchObject({ code: "repository_not_found" });
  for (const lifetimeMs of ["0", "59999", "18446744073709551615"]) {
    await expect(create("a.git", lifetimeMs)).rejects.toMatchObject({ code: "invalid_argument" });
  }
});
