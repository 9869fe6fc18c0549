import { status } from "@grpc/grpc-js";
import { afterAll, expect, test } from "vitest";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";
import { commitIds, PublishedHistory } from "../../../support/grpc/published-history.ts";

const method = "gitaly.CommitService/ListCommitsByOid";

onEachKindOfNode((node) => {
  const history = new PublishedHistory(node);
  afterAll(() => history.remove());

  test("the commits in the order of their ids, without those that are missing", async () => {
    const { repository, commits } = await history.get();
    const oid = [commits.side, "0".repeat(40), commits.first.slice(0, 12), "", commits.side];
    expect(commitIds(await node.messages(method, { repository, oid }))).toEqual([commits.side, commits.first, commits.side]);
    expect(await node.messages(method, { repository })).toEqual([]);
    expect(await node.failure(method, { repository, oid: ["--x"] })).toMatchObject({ code: status.INVALID_ARGUMENT });
  });
});
