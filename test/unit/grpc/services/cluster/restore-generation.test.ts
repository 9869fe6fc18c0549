import { expect, test } from "vitest";
import { restoreGeneration } from "../../../../../src/grpc/services/cluster/restore-generation.ts";
import { fakeGeneration, repositoryMessage, ServicesFixture } from "../../../../support/grpc/services-fixture.ts";

const request = { repository: repositoryMessage("a.git"), generation: "1", refs: [], dryRun: true, confirmedDigest: "" };

test.each([
  ["an empty name, which must not mean all refs", [""]],
  ["an overlong name", ["x".repeat(4097)]],
  ["too many names", Array.from({ length: 1001 }, (_, i) => `b${i}`)],
])("a request with %s is refused", async (_, names) => {
  const fixture = new ServicesFixture();
  const refs = names.map((name) => Buffer.from(name));
  await expect(restoreGeneration(fixture.deps)({ ...request, refs }, fixture.call())).rejects.toMatchObject({ code: "invalid_argument" });
});

test("a dry run lists a move as unknown if the repository cannot be opened", async () => {
  const fixture = new ServicesFixture();
  const refs = [{ name: "refs/heads/main", before: { oid: "2".repeat(40) }, after: { oid: "1".repeat(40) } }];
  const counts = { deleted: 0, moved: 1, created: 0 };
  fixture.storage = {
    historyPastDamage: async (path) => [{ generation: fakeGeneration(path, { n: 1 }), changes: [] }],
    previewRestore: async () => ({ refs, counts, digest: "d", createsRepository: false, isPastDamage: true, addedProtection: [] }),
  };
  expect(await restoreGeneration(fixture.deps)(request, fixture.call())).toMatchObject({
    generation: 0,
    preview: { refs: [{ move: "REF_MOVE_UNSPECIFIED" }], moved: 1, pastDamage: true, digest: "d" },
  });
});
