import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { walkRepos } from "../../../../src/grpc/services/internal-gitaly/walk-repos.ts";
import { catalogEntry } from "../../../../src/repository/clustered/catalog-entry.ts";
import { GitalyCaller } from "../../../support/grpc/gitaly-scene.ts";
import { collect, fakeGeneration, ServicesFixture } from "../../../support/grpc/services-fixture.ts";
import { startPagesNode } from "../../../support/http/pages-node.ts";

const method = "gitaly.InternalGitaly/WalkRepos";

test("a standalone node lists the repositories of a storage", async () => {
  await using started = await startPagesNode("plain disk");
  const node = new GitalyCaller(started.addresses);
  const paths = [(await node.create()).relativePath, (await node.create()).relativePath];
  const found = await node.messages(method, { storageName: "default" });
  expect(found.map(({ relativePath }) => relativePath)).toEqual(paths.sort());
  expect(Number(found[0].modificationTime.seconds)).toBeGreaterThan(1_700_000_000);
  expect((await node.failure(method, { storageName: "other" })).code).toBe(status.INVALID_ARGUMENT);
});

test("a cluster lists all pages of its catalog", async () => {
  const paths = Array.from({ length: 2000 }, (_, at) => `${10_000 + at}.git`);
  const fixture = new ServicesFixture();
  fixture.catalog.list = async ({ after, limit }) =>
    paths
      .filter((path) => path > after)
      .slice(0, limit)
      .map((path) => catalogEntry(fakeGeneration(path), 0));
  const found = await collect(walkRepos(fixture.deps)({ storageName: "default" }, fixture.call()));
  expect(found.map(({ relativePath }) => relativePath)).toEqual(paths);
  expect(found[0]?.modificationTime).toEqual({ seconds: 2, nanos: 0 });
});
