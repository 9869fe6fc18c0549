import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { createChangedRepo } from "../../../support/git/changed-repo.ts";
import { type Message, onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";

const method = "gitaly.DiffService/RawPatch";

onEachKindOfNode((node) => {
  test("the mails of git format-patch", async () => {
    await using changed = await createChangedRepo();
    const { work, left } = changed;
    await work.commit("more", "more", "Caf\u00e9\n\nMore text");
    const repository = await node.publish(work);
    const messages = await node.messages(method, { repository, leftCommitId: left, rightCommitId: "main" });
    const text = Buffer.concat(messages.map(({ data }: Message) => data)).toString("latin1");
    expect(text).toBe(`${await work.git("format-patch", "--stdout", "--signature=GitLab", `${left}..main`)}\n`);
    expect(text.match(/^From /gm)).toHaveLength(2);
    expect(await node.messages(method, { repository, leftCommitId: "main", rightCommitId: left })).toEqual([]);
  });

  test("errors", async () => {
    const repository = await node.create();
    expect(await node.failure(method, { repository, rightCommitId: "a" })).toMatchObject({ code: status.INVALID_ARGUMENT });
    const missing = { repository, leftCommitId: "a", rightCommitId: "b" };
    expect(await node.failure(method, missing)).toMatchObject({ code: status.FAILED_PRECONDITION });
  });
});
