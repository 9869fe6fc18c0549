import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { TempRepo } from "../../../support/git/temp-repo.ts";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";

const method = "gitaly.RepositoryService/GetInfoAttributes";

onEachKindOfNode((node) => {
  test("streams the .gitattributes of HEAD, or one empty message", async () => {
    await using work = await TempRepo.create();
    await work.commit("a", "1");
    for (const repository of [await node.create(), await node.publish(work)]) {
      expect(await node.messages(method, { repository })).toEqual([{ attributes: Buffer.alloc(0) }]);
    }
    const text = "*.pbxproj binary\n".repeat(20_000);
    await work.commit(".gitattributes", text);
    const repository = await node.publish(work);
    const messages = await node.messages(method, { repository });
    expect(messages.length).toBeGreaterThan(1);
    expect(String(Buffer.concat(messages.map(({ attributes }) => attributes)))).toBe(text);
    expect((await node.failure(method, { repository: { ...repository, relativePath: "none.git" } })).code).toBe(status.NOT_FOUND);
  });
});
