import { status } from "@grpc/grpc-js";
import { afterAll, expect, test } from "vitest";
import { writeCommit } from "../../../support/git/history-repo.ts";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";
import { PublishedHistory } from "../../../support/grpc/published-history.ts";

const method = "gitaly.CommitService/GetCommitMessages";

onEachKindOfNode((node) => {
  const history = new PublishedHistory(node);
  afterAll(() => history.remove());

  test("the whole message of each commit, in pieces", async () => {
    const { work, commits } = await history.get();
    const long = `Long\n\n${"x".repeat(300_000)}\n`;
    const longOid = await writeCommit(work, { message: long, minute: 9, parents: [commits.renamed] });
    await work.git("update-ref", "refs/heads/long", longOid);
    const repository = await node.publish(work);
    const messages = await node.messages(method, { repository, commitIds: [commits.odd, longOid] });
    const texts: [string, string][] = [];
    for (const { commitId, message } of messages) {
      expect(message.length).toBeLessThanOrEqual(128 * 1024);
      if (commitId !== "") texts.push([commitId, ""]);
      else (texts.at(-1) as [string, string])[1] += message.toString("latin1");
    }
    expect(texts).toEqual([
      [commits.odd, "Caf\xe9\n\nBody\n"],
      [longOid, long],
    ]);
  });

  test("a missing commit is an error", async () => {
    const { repository } = await history.get();
    expect(await node.failure(method, { repository, commitIds: ["0".repeat(40)] })).toMatchObject({ code: status.FAILED_PRECONDITION });
  });
});
