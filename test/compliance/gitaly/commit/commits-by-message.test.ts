import { status } from "@grpc/grpc-js";
import { afterAll, expect, test } from "vitest";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";
import { commitIds, PublishedHistory } from "../../../support/grpc/published-history.ts";

const method = "gitaly.CommitService/CommitsByMessage";

onEachKindOfNode((node) => {
  const history = new PublishedHistory(node);
  afterAll(() => history.remove());

  test.each<[string[], object]>([
    [["--grep=fix", "-i", "main"], { query: "fix" }],
    [["--grep=fix", "-i", "side"], { query: "fix", revision: Buffer.from("side") }],
    [["--grep=fix", "-i", "--skip=1", "--max-count=1", "main"], { query: "fix", offset: 1, limit: 1 }],
    [["--grep=e", "-i", "main", "--", "dir/b"], { query: "e", path: Buffer.from("dir/b") }],
  ])("the commits of git log %j", async (args, request) => {
    const { work, repository } = await history.get();
    const expected = (await work.git("log", "--format=%H", ...args)).split("\n");
    expect(expected[0]).not.toBe("");
    expect(commitIds(await node.messages(method, { repository, ...request }))).toEqual(expected);
  });

  test("an unknown revision has no commits; no query is an error", async () => {
    const { repository } = await history.get();
    expect(await node.messages(method, { repository, query: "a", revision: Buffer.from("none") })).toEqual([]);
    expect(await node.messages(method, { repository: await node.create(), query: "a" })).toEqual([]);
    expect(await node.failure(method, { repository })).toMatchObject({ code: status.INVALID_ARGUMENT, message: "empty Query" });
  });
});
