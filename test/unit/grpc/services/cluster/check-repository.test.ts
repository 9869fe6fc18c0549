import { expect, test } from "vitest";
import { CodedError } from "../../../../../src/base/index.ts";
import { checkRepository } from "../../../../../src/grpc/services/cluster/check-repository.ts";
import type { StoreRepair } from "../../../../../src/storage/index.ts";
import { repositoryMessage, ServicesFixture } from "../../../../support/grpc/services-fixture.ts";

const repository = repositoryMessage("a.git");

function storeHas(fixture: ServicesFixture, problems: string[]) {
  const repair: StoreRepair = {
    paths: async function* () {},
    checkKnownRecord: async () => ({ problems: [], repairs: [] }),
    restoreNewestRecords: () => Promise.reject(new Error("there is no backup")),
    storedNewest: async (path) => fixture.repositories.get(path)?.generation,
    check: async () => ({ problems, repairs: [], generations: 7 }),
    artifactDamage: async () => undefined,
    refTableBytes: () => undefined,
    dropOptional: async (generation) => generation,
    upload: async () => {},
  };
  fixture.storage = { repair };
}

test("problems of the store and complaints of git are in one list, of at most 1,000 lines", async () => {
  const fixture = new ServicesFixture();
  fixture.add("a.git");
  storeHas(fixture, ["x is missing"]);
  fixture.git = { fsck: async () => "bad tree\n".repeat(2000) };
  const { problems, ...counts } = await checkRepository(fixture.deps)({ repository, content: false, repair: false }, fixture.call());
  expect(problems?.slice(0, 2)).toEqual(["x is missing", "bad tree"]);
  expect(problems).toHaveLength(1000);
  expect(counts).toEqual({ generations: 7, artifacts: 0, repairedFiles: 0, repairs: [] });
  await expect(
    checkRepository(fixture.deps)({ repository: repositoryMessage("b.git"), content: false, repair: false }, fixture.call()),
  ).rejects.toMatchObject({
    code: "repository_not_found",
  });
});

test("a check names what the store lost, although git can then not look at the repository", async () => {
  const fixture = new ServicesFixture();
  fixture.add("a.git");
  const lost = () => Promise.reject(new CodedError("artifact_missing", "an artifact is not in the store"));
  fixture.git = { fsck: lost };
  storeHas(fixture, ["the store lacks x"]);
  expect((await checkRepository(fixture.deps)({ repository, content: false, repair: false }, fixture.call())).problems).toEqual([
    "the store lacks x",
  ]);
  storeHas(fixture, []);
  await expect(checkRepository(fixture.deps)({ repository, content: false, repair: false }, fixture.call())).rejects.toMatchObject({
    code: "artifact_missing",
  });
});
