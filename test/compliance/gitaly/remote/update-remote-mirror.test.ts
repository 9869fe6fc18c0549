import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { refsOf, startRemote } from "../../../support/git/git-remote.ts";
import { TempRepo } from "../../../support/git/temp-repo.ts";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";

const method = "gitaly.RemoteService/UpdateRemoteMirror";

onEachKindOfNode((node) => {
  test("pushes branches and tags, and deletes only refs that the default branch contains", async () => {
    await using remote = await startRemote();
    await using work = await TempRepo.create();
    await work.commit("a", "1");
    for (let at = 0; at < 11; at++) await work.git("tag", `v${at}`);
    await work.git("branch", "merged");
    await work.git("checkout", "-q", "-b", "unmerged");
    const unmerged = await work.commit("b", "1");
    await work.git("checkout", "-q", "main");
    const mirror = async () => await node.call(method, [{ repository: await node.publish(work), remote: { url: remote.url } }]);
    expect(await mirror()).toEqual({ divergentRefs: [] });
    expect(await remote.refs()).toEqual(await refsOf(work));
    await work.git("branch", "-D", "merged", "unmerged");
    await mirror();
    expect(await remote.refs()).toEqual({ ...(await refsOf(work)), "refs/heads/unmerged": unmerged });
  });

  test("pushes only matching branches, and keeps divergent ones on request", async () => {
    await using remote = await startRemote();
    await using work = await TempRepo.create();
    const theirs = await remote.work.commit("a", "theirs");
    const ours = await work.commit("a", "ours");
    for (const branch of ["release-1-stable", "release-stable", "other"]) await work.git("branch", branch);
    const first = { repository: await node.publish(work), remote: { url: remote.url }, onlyBranchesMatching: [Buffer.from("main")] };
    const second = { onlyBranchesMatching: [Buffer.from("release-*-stable")] };
    expect(await node.call(method, [{ ...first, keepDivergentRefs: true }, second])).toEqual({
      divergentRefs: [Buffer.from("refs/heads/main")],
    });
    expect(await remote.refs()).toEqual({ "refs/heads/main": theirs, "refs/heads/release-1-stable": ours });
    await node.call(method, [first]);
    expect((await remote.refs())["refs/heads/main"]).toBe(ours);
    expect((await node.failure(method, [{ ...first, remote: { url: `${remote.origin}/none.git` } }])).code).toBe(
      status.FAILED_PRECONDITION,
    );
  });
});
