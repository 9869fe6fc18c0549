import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { createRefRepo } from "../../../support/git/ref-repo.ts";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";

const method = "gitaly.RefService/FindAllRemoteBranches";

onEachKindOfNode((node) => {
  test("the branches of one remote", async () => {
    await using work = await createRefRepo();
    const repository = await node.publish(work);
    const [{ branches }] = await node.messages(method, { repository, remoteName: "origin" });
    const expected = { name: Buffer.from("refs/remotes/origin/main"), targetCommit: { id: await work.git("rev-parse", "old") } };
    expect(branches).toMatchObject([expected]);
    expect(await node.messages(method, { repository, remoteName: "orig" })).toEqual([]);
    expect(await node.failure(method, { repository })).toMatchObject({ code: status.INVALID_ARGUMENT, message: "empty RemoteName" });
  });
});
