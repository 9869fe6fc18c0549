import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { TempRepo } from "../../../support/git/temp-repo.ts";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";

const method = "gitaly.RepositoryService/Fsck";

onEachKindOfNode((node) => {
  // The node takes no push that git fsck would complain of. A test of plain disks has other repositories.
  test("a sound repository gives no complaints", async () => {
    await using work = await TempRepo.create();
    await work.commit("a", "one");
    const repository = await node.publish(work);
    expect(await node.call(method, { repository })).toEqual({ error: Buffer.alloc(0) });
    expect(await node.failure(method, { repository: { ...repository, relativePath: "none.git" } })).toMatchObject({
      code: status.NOT_FOUND,
    });
  });
});
