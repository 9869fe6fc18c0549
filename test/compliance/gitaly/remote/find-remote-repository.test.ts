import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { startRemote } from "../../../support/git/git-remote.ts";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";

const method = "gitaly.RemoteService/FindRemoteRepository";

onEachKindOfNode((node) => {
  test("finds a repository that has a HEAD", async () => {
    await using remote = await startRemote();
    const exists = async (url: string) => (await node.call(method, { remote: url, storageName: "default" })).exists;
    expect(await exists(remote.url)).toBe(false);
    await remote.work.commit("a", "1");
    expect([await exists(remote.url), await exists(`${remote.origin}/none.git`)]).toEqual([true, false]);
    expect(await node.call(method, { remote: remote.unresolvableUrl, resolvedAddress: "127.0.0.1" })).toEqual({ exists: true });
    expect((await node.failure(method, { remote: remote.work.dir })).code).toBe(status.INVALID_ARGUMENT);
  });
});
