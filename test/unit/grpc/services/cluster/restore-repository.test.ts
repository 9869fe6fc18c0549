import { expect, test } from "vitest";
import { CodedError } from "../../../../../src/base/index.ts";
import { restoreRepository } from "../../../../../src/grpc/services/cluster/restore-repository.ts";
import { fakeGeneration, repositoryMessage, ServicesFixture } from "../../../../support/grpc/services-fixture.ts";

const repository = repositoryMessage("a.git");
const counts = { deleted: 0, moved: 0, created: 0 };
const plan = { refs: [], counts, digest: "", createsRepository: false, isPastDamage: false, addedProtection: [] };

test("a generation that never was, and one in which the repository was removed, cannot be restored", async () => {
  const fixture = new ServicesFixture();
  fixture.storage = {
    historyPastDamage: async (path, { from = 3 }) =>
      path === "a.git"
        ? [{ generation: fakeGeneration(path, { n: Math.min(3, from), state: from === 2 ? "deleted" : "live" }), changes: [] }]
        : [],
    restore: async ({ path }) => ({ generation: fakeGeneration(path, { n: 4 }), plan }),
  };
  const restore = (generation: number) => restoreRepository(fixture.deps)({ repository, generation: String(generation) }, fixture.call());
  expect(await restore(1)).toEqual({ generation: 4 });
  await expect(restore(0)).rejects.toMatchObject({ code: "invalid_argument", message: "generation is not set" });
  await expect(restore(2)).rejects.toMatchObject({ code: "invalid_argument", message: expect.stringContaining("was removed") });
  await expect(restore(9)).rejects.toMatchObject({ code: "not_found" });
  const none = { repository: repositoryMessage("none.git"), generation: "1" };
  await expect(restoreRepository(fixture.deps)(none, fixture.call())).rejects.toMatchObject({ code: "repository_not_found" });
});

test("a generation that was collected is not reported as lost data", async () => {
  const fixture = new ServicesFixture();
  fixture.storage = {
    historyPastDamage: async (path) => [{ generation: fakeGeneration(path, { n: 1 }), changes: [] }],
    restore: () => Promise.reject(new CodedError("artifact_missing", "an artifact is not in the store")),
  };
  const restore = restoreRepository(fixture.deps)({ repository, generation: "1" }, fixture.call());
  await expect(restore).rejects.toMatchObject({ code: "not_found", message: expect.stringContaining("storage.retention") });
});

test("each attempt of a restore downloads into an empty directory with room for the packs, which is removed afterwards", async () => {
  const fixture = new ServicesFixture();
  const rooms: (number | undefined)[] = [];
  let open = 0;
  fixture.cache = {
    quarantine: async (neededBytes) => {
      open++;
      return { dir: `/q${rooms.push(neededBytes)}`, [Symbol.asyncDispose]: async () => void open-- };
    },
  };
  const file = { name: "x", sizeBytes: 500 };
  const packs = [{ pack: file, index: file, objectCount: 1 }];
  const downloads: string[] = [];
  fixture.storage = {
    historyPastDamage: async (path) => [{ generation: fakeGeneration(path, { n: 1 }), changes: [] }],
    fetchArtifact: async (_generation, _artifact, to) => void downloads.push(to),
    // Another writer was faster the first time.
    restore: async ({ path, copies }, signal) => {
      for (let attempt = 0; attempt < 2; attempt++) await copies(packs, signal);
      return { generation: fakeGeneration(path, { n: 2 }), plan };
    },
  };
  await restoreRepository(fixture.deps)({ repository, generation: "1" }, fixture.call());
  expect(downloads).toEqual(["/q1/0.pack", "/q1/0.idx", "/q2/0.pack", "/q2/0.idx"]);
  expect(rooms.every((bytes = 0) => bytes >= 1000)).toBe(true);
  expect(open).toBe(0);
});
