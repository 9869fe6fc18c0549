import { status } from "@grpc/grpc-js";
import { afterAll, expect, test } from "vitest";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";
import { PublishedHistory } from "../../../support/grpc/published-history.ts";

const method = "gitaly.CommitService/CountDivergingCommits";

onEachKindOfNode((node) => {
  const history = new PublishedHistory(node);
  afterAll(() => history.remove());

  test("the commits that only one side has, as git counts them", async () => {
    const { work, repository, commits } = await history.get();
    const request = { repository, from: Buffer.from("v1"), to: Buffer.from("side") };
    const [left, right] = (await work.git("rev-list", "--left-right", "--count", "v1...side")).split("\t").map(Number);
    expect(await node.call(method, request)).toEqual({ leftCount: left, rightCount: right });
    expect(await node.call(method, { ...request, to: Buffer.from(commits.odd) })).toEqual({ leftCount: 0, rightCount: 0 });
    const all = { ...request, from: Buffer.from(commits.first), to: Buffer.from("main") };
    expect([(await node.call(method, all)).rightCount, (await node.call(method, { ...all, maxCount: 2 })).rightCount]).toEqual([4, 2]);
  });

  test("errors", async () => {
    const { repository } = await history.get();
    const request = { repository, from: Buffer.from("main") };
    expect(await node.failure(method, request)).toMatchObject({ code: status.INVALID_ARGUMENT, message: "from and to are both required" });
    expect(await node.failure(method, { ...request, to: Buffer.from("none") })).toMatchObject({ code: status.FAILED_PRECONDITION });
  });
});
