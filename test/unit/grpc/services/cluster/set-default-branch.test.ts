import { expect, test } from "vitest";
import { setDefaultBranch } from "../../../../../src/grpc/services/cluster/set-default-branch.ts";
import { fakeGeneration, repositoryMessage, ServicesFixture } from "../../../../support/grpc/services-fixture.ts";

const oid = "1".repeat(40);

function scene() {
  const fixture = new ServicesFixture();
  const repository = fixture.add("a.git", { "refs/heads/trunk": oid });
  fixture.storage = {
    setHead: async (path, head) => {
      repository.generation = fakeGeneration(path, { head, n: 2 });
      return repository.generation;
    },
  };
  const set = (branch: string) =>
    setDefaultBranch(fixture.deps)({ repository: repositoryMessage("a.git"), defaultBranch: Buffer.from(branch) }, fixture.call());
  return { repository, set };
}

test("HEAD names the new branch, and the response says whether that branch exists", async () => {
  const { repository, set } = scene();
  expect(await set("trunk")).toEqual({ exists: true });
  expect(repository.generation.head).toBe("refs/heads/trunk");
  expect(await set("later")).toEqual({ exists: false });
  expect(repository.generation.head).toBe("refs/heads/later");
});

test.each(["", "-x", "HEAD", "a..b"])("the branch %j is refused and changes nothing", async (branch) => {
  const { repository, set } = scene();
  await expect(set(branch)).rejects.toMatchObject({ code: "invalid_argument" });
  expect(repository.generation.n).toBe(1);
});
