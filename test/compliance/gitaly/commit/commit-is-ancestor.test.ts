import { status } from "@grpc/grpc-js";
import { afterAll, expect, test } from "vitest";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";
import { PublishedHistory } from "../../../support/grpc/published-history.ts";

const method = "gitaly.CommitService/CommitIsAncestor";

onEachKindOfNode((node) => {
  const history = new PublishedHistory(node);
  afterAll(() => history.remove());

  test("whether a commit is in the history of another", async () => {
    const { work, repository, commits } = await history.get();
    const revisions = [commits.first, "v1", "side", "main", commits.merge];
    for (const ancestorId of revisions) {
      for (const childId of revisions) {
        const { code } = await work.tryGit("merge-base", "--is-ancestor", ancestorId, childId);
        expect({ ancestorId, childId, ...(await node.call(method, { repository, ancestorId, childId })) }).toEqual({
          ancestorId,
          childId,
          value: code === 0,
        });
      }
    }
  });

  test("an unknown commit is in no history; an empty one is an error", async () => {
    const { repository } = await history.get();
    expect((await node.call(method, { repository, ancestorId: "0".repeat(40), childId: "main" })).value).toBe(false);
    expect((await node.call(method, { repository, ancestorId: "main", childId: "none" })).value).toBe(false);
    expect(await node.failure(method, { repository, childId: "main" })).toMatchObject({ code: status.INVALID_ARGUMENT });
    expect(await node.failure(method, { repository, ancestorId: "main" })).toMatchObject({ code: status.INVALID_ARGUMENT });
  });
});
