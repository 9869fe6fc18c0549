import { status } from "@grpc/grpc-js";
import { afterAll, expect, test } from "vitest";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";
import { commitIds, PublishedHistory } from "../../../support/grpc/published-history.ts";

const method = "gitaly.CommitService/FindAllCommits";

onEachKindOfNode((node) => {
  const history = new PublishedHistory(node);
  afterAll(() => history.remove());

  test.each<[string[], object]>([
    [["--branches"], {}],
    [["side"], { revision: Buffer.from("side") }],
    [["--skip=1", "--max-count=2", "main"], { revision: Buffer.from("main"), skip: 1, maxCount: 2 }],
    [["--topo-order", "--branches"], { order: "TOPO" }],
    [["--date-order", "--branches"], { order: "DATE" }],
  ])("the commits of git log %j", async (args, request) => {
    const { work, repository } = await history.get();
    const expected = (await work.git("log", "--format=%H", ...args)).split("\n");
    expect(commitIds(await node.messages(method, { repository, ...request }))).toEqual(expected);
  });

  test("an unknown revision and an empty repository have no commits; a bad revision is an error", async () => {
    const { repository } = await history.get();
    expect(await node.messages(method, { repository, revision: Buffer.from("none") })).toEqual([]);
    expect(await node.messages(method, { repository: await node.create() })).toEqual([]);
    expect(await node.failure(method, { repository, revision: Buffer.from("-x") })).toMatchObject({ code: status.INVALID_ARGUMENT });
  });
});
