import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { createRefRepo } from "../../../support/git/ref-repo.ts";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";

const method = "gitaly.RefService/GetTagMessages";

onEachKindOfNode((node) => {
  test("the whole text of each tag follows its id", async () => {
    await using work = await createRefRepo();
    const repository = await node.publish(work);
    const tagIds = (await work.git("rev-parse", "annotated", "long", "silent")).split("\n");
    const messages = await node.messages(method, { repository, tagIds });
    expect(messages.map(({ tagId, message }) => tagId || message.toString())).toEqual([
      ...[tagIds[0], "Title\n\nText\n\n"],
      ...[tagIds[1], `${"x".repeat(20_000)}\n`],
      tagIds[2],
    ]);
    const commit = await work.git("rev-parse", "main");
    expect(await node.failure(method, { repository, tagIds: [commit] })).toMatchObject({ code: status.NOT_FOUND });
  });
});
