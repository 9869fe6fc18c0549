import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { refsOn, startRemote } from "../../../support/git/git-remote.ts";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";
import { listenHttp } from "../../../support/http/stub-http.ts";

const method = "gitaly.RepositoryService/FetchRemote";

onEachKindOfNode((node) => {
  test("follows a remote through new commits, rewritten history, renamed branches and tags", async () => {
    await using remote = await startRemote();
    const { work, url } = remote;
    const first = await work.commit("a", "1");
    await work.git("branch", "topic");
    const repository = await node.create();
    const fetch = (more: object = {}) => node.call(method, { repository, remoteParams: { url }, checkTagsChanged: true, ...more });
    expect(await fetch()).toEqual({ repoChanged: true, tagsChanged: false });
    expect(await fetch()).toEqual({ repoChanged: false, tagsChanged: false });

    const second = await work.commit("a", "2");
    await work.git("branch", "-m", "topic", "topic/below");
    await work.git("tag", "v1");
    expect(await fetch()).toEqual({ repoChanged: true, tagsChanged: true });
    expect(await refsOn(node, repository)).toEqual(await remote.refs());

    await work.git("reset", "-q", "--hard", first);
    await work.commit("a", "rewritten");
    await work.git("branch", "-m", "topic/below", "renamed");
    await fetch({ noPrune: true });
    expect(await refsOn(node, repository)).toEqual({
      ...(await remote.refs()),
      "refs/heads/main": second,
      "refs/heads/topic/below": first,
    });
    await fetch({ force: true });
    expect(await refsOn(node, repository)).toEqual(await remote.refs());
  });

  test("fetches only what the refmaps name, and changes nothing if the remote fails", async () => {
    await using remote = await startRemote();
    const tip = await remote.work.commit("a", "1");
    await remote.work.git("tag", "v1");
    const repository = await node.create();
    const remoteParams = { url: remote.url, mirrorRefmaps: ["+refs/heads/*:refs/remotes/upstream/*"] };
    await node.call(method, { repository, remoteParams, noTags: true });
    for (const change of [{ url: `${remote.origin}/none.git` }, { mirrorRefmaps: ["refs/heads/none:refs/heads/none"] }]) {
      expect((await node.failure(method, { repository, remoteParams: { ...remoteParams, ...change } })).code).toBe(
        status.FAILED_PRECONDITION,
      );
    }
    expect((await node.failure(method, { repository })).code).toBe(status.INVALID_ARGUMENT);
    expect(await refsOn(node, repository)).toEqual({ "refs/remotes/upstream/main": tip });
  });

  test("a ref that is no fast-forward does not hide the failure of another", async () => {
    await using remote = await startRemote();
    const { work, url } = remote;
    await work.commit("a", "1");
    await work.git("branch", "topic");
    const request = { repository: await node.create(), remoteParams: { url }, noPrune: true };
    await node.call(method, request);
    await work.git("commit", "-q", "--amend", "-m", "Rewritten");
    await work.git("branch", "-m", "topic", "topic/below");
    expect(await node.failure(method, request)).toMatchObject({
      code: status.FAILED_PRECONDITION,
      message: expect.stringContaining("topic/below"),
    });
  });

  test("a ref that is no fast-forward does not keep the others from moving", async () => {
    await using remote = await startRemote();
    const { work, url } = remote;
    const first = await work.commit("a", "1");
    await work.git("branch", "topic");
    await work.git("branch", "gone");
    const request = { repository: await node.create(), remoteParams: { url } };
    await node.call(method, request);
    await work.git("branch", "-f", "topic", await work.commit("a", "2"));
    await work.git("branch", "-q", "-D", "gone");
    await work.git("tag", "-a", "-m", "Tag", "v1");
    await work.git("reset", "-q", "--hard", first);
    await work.git("commit", "-q", "--amend", "-m", "Rewritten");
    expect(await node.call(method, request)).toMatchObject({ repoChanged: true });
    expect(await refsOn(node, request.repository)).toEqual({ ...(await remote.refs()), "refs/heads/main": first });
  });

  test("gives up on a silent remote after the timeout", async () => {
    await using silent = await listenHttp(() => {});
    const request = { repository: await node.create(), remoteParams: { url: silent.url }, timeout: 1 };
    expect((await node.failure(method, request)).code).toBe(status.DEADLINE_EXCEEDED);
  });
});
