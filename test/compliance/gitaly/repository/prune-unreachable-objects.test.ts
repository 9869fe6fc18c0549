import { readdir, utimes } from "node:fs/promises";
import { join } from "node:path";
import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { TempRepo } from "../../../support/git/temp-repo.ts";
import { GitalyCaller, onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";
import { startPagesNode } from "../../../support/http/pages-node.ts";

const method = "gitaly.RepositoryService/PruneUnreachableObjects";

onEachKindOfNode((node) => {
  test("succeeds for an empty repository, and fails for a missing one", async () => {
    const repository = await node.create();
    expect(await node.call(method, { repository })).toEqual({});
    expect((await node.failure(method, { repository: { ...repository, relativePath: "none.git" } })).code).toBe(status.NOT_FOUND);
  });
});

// test/integration/maintenance/grace-period.test.ts has the same for a cluster.
test("a standalone node drops unreachable objects, except those of the last 30 minutes", async () => {
  await using started = await startPagesNode("plain disk");
  await using work = await TempRepo.create();
  const node = new GitalyCaller(started.addresses);
  const kept = await work.commit("a", "kept");
  const repository = await node.publish(work);
  const abandon = async (content: string) => {
    await work.git("reset", "-q", "--hard", kept);
    const oid = await work.commit("a", content);
    for (const refspec of ["main:topic", ":topic"]) await work.git("push", "-q", node.urlOf(repository), refspec);
    return oid;
  };
  const old = await abandon("old");
  const objectDir = join(started.storageDir, repository.relativePath, "objects");
  const anHourAgo = Date.now() / 1000 - 3600;
  for (const path of await readdir(objectDir, { recursive: true })) await utimes(join(objectDir, path), anHourAgo, anHourAgo);
  const recent = await abandon("recent");
  await node.call(method, { repository });
  const requests = [{ repository, revisions: [kept, old, recent].map((oid) => Buffer.from(oid)) }];
  const { revisions } = await node.call("gitaly.CommitService/CheckObjectsExist", requests);
  expect(revisions).toMatchObject([{ exists: true }, { exists: false }, { exists: true }]);
});
