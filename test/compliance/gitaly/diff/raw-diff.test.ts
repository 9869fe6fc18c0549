import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { createChangedRepo } from "../../../support/git/changed-repo.ts";
import { type Message, onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";

const method = "gitaly.DiffService/RawDiff";

onEachKindOfNode((node) => {
  test.each(["sha1", "sha256"] as const)("the text of git diff, byte by byte (%s)", async (objectFormat) => {
    await using changed = await createChangedRepo(objectFormat);
    const { work, left, right } = changed;
    const repository = await node.publish(work);
    const messages = await node.messages(method, { repository, leftCommitId: left, rightCommitId: right });
    const text = Buffer.concat(messages.map(({ data }: Message) => data)).toString("latin1");
    expect(text).toBe(`${await work.git("diff", "--full-index", left, right)}\n`);
  });

  test("errors", async () => {
    const repository = await node.create();
    expect(await node.failure(method, { repository, leftCommitId: "a" })).toMatchObject({ code: status.INVALID_ARGUMENT });
    const missing = { repository, leftCommitId: "a", rightCommitId: "b" };
    expect(await node.failure(method, missing)).toMatchObject({ code: status.FAILED_PRECONDITION });
  });
});
