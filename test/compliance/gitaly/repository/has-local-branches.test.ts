import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { TempRepo } from "../../../support/git/temp-repo.ts";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";

const method = "gitaly.RepositoryService/HasLocalBranches";

onEachKindOfNode((node) => {
  test("only branches count", async () => {
    await using work = await TempRepo.create();
    await work.commit("a", "one");
    const empty = await node.create();
    const url = node.urlOf(empty);
    expect(await node.call(method, { repository: empty })).toEqual({ value: false });
    await work.git("push", "-q", url, "main:refs/tags/v1");
    expect(await node.call(method, { repository: empty })).toEqual({ value: false });
    await work.git("push", "-q", url, "main:refs/heads/dev");
    expect(await node.call(method, { repository: empty })).toEqual({ value: true });
    const missing = { ...empty, relativePath: "none.git" };
    expect(await node.failure(method, { repository: missing })).toMatchObject({ code: status.NOT_FOUND });
  });
});
