import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { refsOn, startRemote } from "../../../support/git/git-remote.ts";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";

const method = "gitaly.RepositoryService/CreateRepositoryFromURL";
let count = 0;
const newName = () => ({ storageName: "default", relativePath: `from-url/${process.pid}-${count++}.git` });

onEachKindOfNode((node) => {
  test.each(["sha1", "sha256"] as const)("clones branches, tags and HEAD, and for a mirror all refs (%s)", async (objectFormat) => {
    await using remote = await startRemote(objectFormat);
    const { work, url } = remote;
    await work.commit("a", "1");
    await work.git("checkout", "-q", "-b", "trunk");
    const tip = await work.commit("a", "2");
    await work.git("tag", "-a", "-m", "Tag", "v1");
    const cloned = await remote.refs();
    await work.git("update-ref", "refs/pull/1/head", tip);
    const [repository, mirror] = [newName(), newName()];
    await node.call(method, { repository, url });
    await node.call(method, { repository: mirror, url, mirror: true });
    expect([await refsOn(node, repository), await refsOn(node, mirror)]).toEqual([cloned, await remote.refs()]);
    expect(String((await node.call("gitaly.RefService/FindDefaultBranchName", { repository })).name)).toBe("refs/heads/trunk");
    expect((await node.call("gitaly.RepositoryService/Fsck", { repository })).error).toHaveLength(0);
    expect((await node.failure(method, { repository, url })).code).toBe(status.ALREADY_EXISTS);
  });

  test("connects to the resolved address, with the credentials of the URL or the header", async () => {
    await using remote = await startRemote();
    const url = remote.unresolvableUrl.replace("//", "//ann:p%40ss@");
    await node.call(method, { repository: newName(), url, resolvedAddress: "127.0.0.1" });
    await node.call(method, { repository: newName(), url: remote.url, httpAuthorizationHeader: "Bearer token" });
    expect([...remote.authorizations]).toEqual([`Basic ${btoa("ann:p@ss")}`, "Bearer token"]);
  });

  test("a failed import leaves no repository, and its error has no password", async () => {
    await using remote = await startRemote();
    const { work, origin } = remote;
    await work.commit("a", "1");
    const repository = newName();
    const failure = async (url: string) => {
      const failed = await node.failure(method, { repository, url: url.replace("//", "//ann:secret@") });
      expect(failed.message).not.toContain("secret");
      expect(await node.call("gitaly.RepositoryService/RepositoryExists", { repository })).toEqual({ exists: false });
      return failed;
    };
    expect(await failure(`${origin}/none.git`)).toMatchObject({ code: status.NOT_FOUND, detail: { message: { error: "remoteNotFound" } } });
    expect(await failure(`${origin}/moved/.git`)).toMatchObject({
      code: status.FAILED_PRECONDITION,
      message: expect.stringContaining("302"),
    });
    for (const url of ["", work.dir, `file://${work.dir}`]) expect((await failure(url)).code).toBe(status.INVALID_ARGUMENT);
    await work.commit(".gitmodules", '[submodule "a"]\n\tpath = a\n\turl = -dash\n');
    expect((await failure(remote.url)).code).toBe(status.FAILED_PRECONDITION);
  });
});
