import { status } from "@grpc/grpc-js";
import { afterAll, expect, test } from "vitest";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";
import { PublishedHistory } from "../../../support/grpc/published-history.ts";

const method = "gitaly.CommitService/CountCommits";

onEachKindOfNode((node) => {
  const history = new PublishedHistory(node);
  afterAll(() => history.remove());

  test.each<[string[], object]>([
    [["main"], { revision: Buffer.from("main") }],
    [["--all"], { all: true }],
    [["--all", "--not", "side"], { revisions: ["--all", "--not", "side"].map((each) => Buffer.from(each)) }],
    [["--first-parent", "main"], { revision: Buffer.from("main"), firstParent: true }],
    [["--max-count=2", "main"], { revision: Buffer.from("main"), maxCount: 2 }],
    [["main", "--", "dir"], { revision: Buffer.from("main"), path: Buffer.from("dir") }],
    [["--after=@1700000061", "main"], { revision: Buffer.from("main"), after: { seconds: "1700000061" } }],
  ])("as git rev-list --count %j", async (args, request) => {
    const { work, repository } = await history.get();
    expect((await node.call(method, { repository, ...request })).count).toBe(Number(await work.git("rev-list", "--count", ...args)));
  });

  test("an unknown revision and an empty repository have no commits; no revision is an error", async () => {
    const { repository } = await history.get();
    expect((await node.call(method, { repository, revision: Buffer.from("none") })).count).toBe(0);
    expect((await node.call(method, { repository: await node.create(), all: true })).count).toBe(0);
    expect(await node.failure(method, { repository })).toMatchObject({ code: status.INVALID_ARGUMENT });
  });
});
