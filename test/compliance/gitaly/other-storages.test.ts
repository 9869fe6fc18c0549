import { status } from "@grpc/grpc-js";
import { afterAll, beforeAll, describe, expect, inject, test } from "vitest";
import { refsOn } from "../../support/git/git-remote.ts";
import { change, commitRequests, create } from "../../support/grpc/file-changes.ts";
import { GitalyCaller, type RepositoryMessage } from "../../support/grpc/gitaly-scene.ts";
import { jane } from "../../support/grpc/operation-user.ts";
import { type OtherStorage, startOtherStorage } from "../../support/grpc/other-storage.ts";

const service = "gitaly.RepositoryService";
const operations = "gitaly.OperationService";
const bytes = (text: string) => Buffer.from(text);

let other: OtherStorage;
beforeAll(async () => {
  other = await startOtherStorage();
});
afterAll(() => other[Symbol.asyncDispose]());

async function commit(node: GitalyCaller, repository: RepositoryMessage, path: string, fields: object = {}): Promise<string> {
  const requests = commitRequests(repository, [create(path, `${path}\n`.repeat(50))], fields);
  return (await node.call(`${operations}/UserCommitFiles`, requests)).branchUpdate.commitId;
}

const writeRef = (repository: RepositoryMessage, ref: string, revision: string) =>
  other.caller.call(`${service}/WriteRef`, { repository, ref: bytes(ref), revision: bytes(revision) });

describe.each(["cluster", "standalone"] as const)("%s", (kind) => {
  const node = new GitalyCaller(inject("gitalyNodes")[kind], () => other.metadata());
  const parentsOf = async (repository: RepositoryMessage, oid: string) =>
    (await node.call("gitaly.CommitService/FindCommit", { repository, revision: bytes(oid) })).commit.parentIds;
  const expectSound = async (repository: RepositoryMessage) =>
    expect(String((await node.call(`${service}/Fsck`, { repository })).error)).toBe("");

  /** A repository with one commit on the other server, and the name for its fork. */
  async function upstream(name: string) {
    const relativePath = `across/${kind}-${name}.git`;
    const sourceRepository = { storageName: "other", relativePath };
    await other.caller.call(`${service}/CreateRepository`, { repository: sourceRepository });
    const first = await commit(other.caller, sourceRepository, "dir/first");
    return { sourceRepository, repository: { storageName: "default", relativePath }, first };
  }

  async function forked(name: string) {
    const pair = await upstream(name);
    await node.call(`${service}/CreateFork`, pair);
    return pair;
  }

  test("CreateFork copies branches, tags and HEAD, or one branch", async () => {
    const { sourceRepository, repository, first } = await upstream("fork");
    for (const ref of ["refs/heads/topic", "refs/tags/v1", "refs/merge-requests/1/head"]) await writeRef(sourceRepository, ref, first);
    await writeRef(sourceRepository, "HEAD", "refs/heads/topic");
    const headOf = async (one: object) =>
      String((await node.call("gitaly.RefService/FindDefaultBranchName", { repository: one, headOnly: true })).name);

    await node.call(`${service}/CreateFork`, { repository, sourceRepository });
    expect(await refsOn(node, repository)).toEqual({ "refs/heads/main": first, "refs/heads/topic": first, "refs/tags/v1": first });
    expect(await headOf(repository)).toBe("refs/heads/topic");
    expect((await node.failure(`${service}/CreateFork`, { repository, sourceRepository })).code).toBe(status.ALREADY_EXISTS);
    await expectSound(repository);

    const single = { ...repository, relativePath: `single/${repository.relativePath}` };
    const missing = { repository: single, sourceRepository, revision: bytes("refs/heads/none") };
    expect((await node.failure(`${service}/CreateFork`, missing)).code).toBe(status.NOT_FOUND);
    const gone = { repository: single, sourceRepository: { storageName: "other", relativePath: "gone.git" } };
    expect((await node.failure(`${service}/CreateFork`, gone)).code).toBe(status.NOT_FOUND);
    await node.call(`${service}/CreateFork`, { ...missing, revision: bytes("refs/heads/main") });
    expect(await refsOn(node, single)).toEqual({ "refs/heads/main": first });
    expect(await headOf(single)).toBe("refs/heads/main");
  });

  test("FetchSourceBranch fetches a branch, or a commit that any ref reaches", async () => {
    const { sourceRepository, repository, first } = await forked("fetch");
    const request = (sourceBranch: string) => ({
      repository,
      sourceRepository,
      sourceBranch: bytes(sourceBranch),
      targetRef: bytes("refs/tmp/a"),
    });
    const expectFetched = async (revision: string, oid: string) => {
      expect(await node.call(`${service}/FetchSourceBranch`, request(revision))).toEqual({ result: true });
      expect(await refsOn(node, repository)).toEqual({ "refs/heads/main": first, "refs/tmp/a": oid });
    };
    const next = (path: string) => commit(other.caller, sourceRepository, path);
    const [belowBranch, tip] = [await next("a"), await next("b")];
    await expectFetched(belowBranch, belowBranch);
    await expectFetched("main", tip);

    const [belowHidden, hidden, dropped] = [await next("c"), await next("d"), await next("e")];
    await writeRef(sourceRepository, "refs/keep-around/x", hidden);
    await writeRef(sourceRepository, "refs/heads/main", tip);
    await expectFetched(belowHidden, belowHidden);
    await expectFetched(hidden, hidden);
    await expectSound(repository);

    expect(await node.call(`${service}/FetchSourceBranch`, request("none"))).toEqual({ result: false });
    expect((await node.failure(`${service}/FetchSourceBranch`, request(dropped))).code).toBe(status.ABORTED);
    const stranger = new GitalyCaller(inject("gitalyNodes")[kind], () => other.metadata("wrong"));
    expect((await stranger.failure(`${service}/FetchSourceBranch`, request("main"))).code).toBe(status.PERMISSION_DENIED);
  });

  test("FetchSourceBranch does not report a bad configuration as a missing branch", async () => {
    const repository = await node.create();
    const sourceRepository = { ...repository, storageName: "other" };
    const request = { repository, sourceRepository, sourceBranch: bytes("main"), targetRef: bytes("refs/tmp/a") };
    for (const servers of ["no JSON", JSON.stringify({ other: { address: "unknown://" } }), "{}"]) {
      const caller = new GitalyCaller(inject("gitalyNodes")[kind], () => ({ "gitaly-servers": btoa(servers) }));
      expect((await caller.failure(`${service}/FetchSourceBranch`, request)).code).toBe(status.INVALID_ARGUMENT);
    }
  });

  test("commits, reverts and rebases start from the other server", async () => {
    const { sourceRepository: startRepository, repository } = await forked("start");
    const next = (path: string) => commit(other.caller, startRepository, path);

    const byName = await next("dir/a");
    const fields = { startRepository, startBranchName: bytes("main"), branchName: bytes("edit") };
    const edit = await node.call(`${operations}/UserCommitFiles`, commitRequests(repository, [change("DELETE", "dir/a")], fields));
    expect(await parentsOf(repository, edit.branchUpdate.commitId)).toEqual([byName]);

    const startSha = await next("dir/b");
    const bySha = await commit(node, repository, "dir/c", { startRepository, startSha, branchName: bytes("by-sha") });
    expect(await parentsOf(repository, bySha)).toEqual([startSha]);

    const id = await next("d");
    const revert = { ...fields, repository, user: jane, commit: { id }, branchName: bytes("revert"), message: bytes("Revert") };
    expect(await parentsOf(repository, (await node.call(`${operations}/UserRevert`, revert)).branchUpdate.commitId)).toEqual([id]);

    const onto = await next("e");
    const header = { repository, user: jane, branch: bytes("by-sha"), branchSha: bySha };
    const requests = [{ header: { ...header, remoteRepository: startRepository, remoteBranch: bytes("main") } }, { apply: true }];
    const [{ rebaseSha }] = await node.messages(`${operations}/UserRebaseConfirmable`, requests);
    expect(await parentsOf(repository, rebaseSha)).toEqual([onto]);
    await expectSound(repository);
  });

  test("ResolveConflicts merges a target branch of the other server", async () => {
    const { sourceRepository: targetRepository, repository } = await forked("conflicts");
    const edit = async (on: GitalyCaller, one: RepositoryMessage, text: string) =>
      (await on.call(`${operations}/UserCommitFiles`, commitRequests(one, [change("UPDATE", "dir/first", {}, text)]))).branchUpdate
        .commitId;
    const [ourCommitOid, theirCommitOid] = [await edit(node, repository, "ours\n"), await edit(other.caller, targetRepository, "theirs\n")];
    const branches = { sourceBranch: bytes("main"), targetBranch: bytes("main") };
    const header = { repository, targetRepository, ourCommitOid, theirCommitOid, ...branches, user: jane, commitMessage: bytes("Merge") };
    const filesJson = bytes(JSON.stringify([{ old_path: "dir/first", new_path: "dir/first", content: "both\n" }]));
    await node.call("gitaly.ConflictsService/ResolveConflicts", [{ header }, { filesJson }]);
    expect(await parentsOf(repository, "main")).toEqual([ourCommitOid, theirCommitOid]);
    await expectSound(repository);
  });
});
