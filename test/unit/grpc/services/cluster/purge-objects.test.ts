import { expect, test } from "vitest";
import { purgeObjects } from "../../../../../src/grpc/services/cluster/purge-objects.ts";
import { repositoryMessage, ServicesFixture } from "../../../../support/grpc/services-fixture.ts";

const oid = "a".repeat(40);

test.each([
  ["no object", [], []],
  ["too many objects", Array(1001).fill(oid), []],
  ["an abbreviated id", ["abcd"], []],
  ["a revision", [`${oid}:key`], []],
  ["an LFS id that is no SHA-256", [], [oid]],
])("a purge of %s is rejected before anything is pruned", async (_, objects, lfsObjects) => {
  const fixture = new ServicesFixture();
  const purged = purgeObjects(fixture.deps)({ repository: repositoryMessage("a.git"), objects, lfsObjects }, fixture.call());
  await expect(purged).rejects.toMatchObject({ code: "invalid_argument" });
});
