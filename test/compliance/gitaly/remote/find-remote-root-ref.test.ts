import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { startRemote } from "../../../support/git/git-remote.ts";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";

const method = "gitaly.RemoteService/FindRemoteRootRef";

onEachKindOfNode((node) => {
  test("names the remote's default branch", async () => {
    await using remote = await startRemote();
    const request = { repository: await node.create(), remoteUrl: remote.unresolvableUrl, resolvedAddress: "127.0.0.1" };
    expect((await node.failure(method, request)).code).toBe(status.NOT_FOUND);
    await remote.work.commit("a", "1");
    await remote.work.git("checkout", "-q", "-b", "größe/trunk");
    expect(await node.call(method, request)).toEqual({ ref: "größe/trunk" });
    expect((await node.failure(method, { ...request, resolvedAddress: "a name" })).code).toBe(status.INVALID_ARGUMENT);
  });
});
