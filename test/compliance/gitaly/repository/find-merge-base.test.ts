import { status } from "@grpc/grpc-js";
import { afterAll, expect, test } from "vitest";
import { writeCommit } from "../../../support/git/history-repo.ts";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";
import { PublishedHistory } from "../../../support/grpc/published-history.ts";

const method = "gitaly.RepositoryService/FindMergeBase";

onEachKindOfNode((node) => {
  const history = new PublishedHistory(node);
  afterAll(() => history.remove());

  test("the best common ancestor, as git finds it", async () => {
    const { work, repository, commits } = await history.get();
    for (const names of [
      ["v1", "side"],
      ["main", "side"],
      ["side", "v1", commits.first],
      ["main", "main"],
    ]) {
      const { base } = await node.call(method, { repository, revisions: names.map((name) => Buffer.from(name)) });
      expect(base).toBe(await work.git("merge-base", ...names));
    }
  });

  test("without a common ancestor the id is empty; one revision is an error", async () => {
    const { work } = await history.get();
    const alone = await writeCommit(work, { message: "Alone\n", minute: 7 });
    await work.git("update-ref", "refs/heads/alone", alone);
    const repository = await node.publish(work);
    const call = async (...names: string[]) => await node.call(method, { repository, revisions: names.map((name) => Buffer.from(name)) });
    expect([(await call("main", "alone")).base, (await call("main", "none")).base]).toEqual(["", ""]);
    const failure = { code: status.INVALID_ARGUMENT, message: "at least 2 revisions are required" };
    expect(await node.failure(method, { repository, revisions: [Buffer.from("main")] })).toMatchObject(failure);
  });
});
