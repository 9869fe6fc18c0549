import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";
import { archiveOf, entry, storedHooks } from "../../../support/hooks/hook-archives.ts";

const [get, set] = ["gitaly.RepositoryService/GetCustomHooks", "gitaly.RepositoryService/SetCustomHooks"];

onEachKindOfNode((node) => {
  test("hooks end with their repository", async () => {
    const repository = await node.create();
    const request = [{ repository, data: archiveOf(entry("custom_hooks/update")) }];
    await node.call(set, request);
    expect(String(await storedHooks(node, repository))).toContain("custom_hooks/update");
    await node.call("gitaly.RepositoryService/RemoveRepository", { repository });
    expect((await node.failure(set, request)).code).toBe(status.NOT_FOUND);
    expect((await node.failure(get, { repository })).code).toBe(status.NOT_FOUND);
    await node.call("gitaly.RepositoryService/CreateRepository", { repository });
    expect(await node.messages(get, { repository })).toEqual([]);
  });
});
