import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { partedRepo } from "../../../support/git/parted-repo.ts";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";
import { jane as user } from "../../../support/grpc/operation-user.ts";

const method = "gitaly.OperationService/UserCherryPick";
const bytes = (text: string) => Buffer.from(text, "latin1");
const [branchName, message] = [bytes("main"), bytes("Pick it")];
const timestamp = { seconds: 12 };

onEachKindOfNode((node) => {
  test("a picked commit has the changes and the author of the other one", async () => {
    await using scene = await partedRepo(node);
    const { work, repository, ours, theirs } = scene;
    const request = { repository, user, commit: { id: theirs }, branchName, message, timestamp };
    const { branchUpdate } = await node.call(method, request);
    expect(branchUpdate).toMatchObject({ branchCreated: false, repoCreated: false });
    expect(await scene.valueOf("refs/heads/main")).toBe(branchUpdate.commitId);
    await work.git("fetch", "-q", node.urlOf(repository), "main");
    await work.git("cherry-pick", "other");
    expect(await work.git("cat-file", "commit", branchUpdate.commitId)).toBe(
      `tree ${await work.git("rev-parse", "HEAD^{tree}")}\nparent ${ours}\nauthor Author <author@example.com> 1700000000 +0000\n` +
        "committer Jane Doe <janedoe@gitlab.com> 12 +0800\n\nPick it",
    );
    expect(await node.failure(method, request)).toMatchObject({
      code: status.FAILED_PRECONDITION,
      message: "cherry-pick: could not apply because the result was empty",
      detail: { type: "gitaly.UserCherryPickError", message: { error: "changesAlreadyApplied" } },
    });
  });

  test("of a merge, what it brought to its first parent is picked, for the author that the caller names", async () => {
    await using scene = await partedRepo(node, {
      more: async (work) => {
        await work.git("checkout", "-q", "-b", "merged");
        await work.git("merge", "-q", "--no-edit", "other");
        await work.git("checkout", "-q", "main");
      },
    });
    const { work, repository, ours } = scene;
    const request = { repository, user, commit: { id: await work.git("rev-parse", "merged") }, branchName, message, timestamp };
    const author = { commitAuthorName: bytes("Ann"), commitAuthorEmail: bytes("ann@example.com") };
    const { branchUpdate } = await node.call(method, { ...request, ...author });
    await work.git("fetch", "-q", node.urlOf(repository), "main");
    await work.git("cherry-pick", "-m1", "merged");
    const facts = await work.git("log", "-1", "--format=%P %T %an %ae %ad", "--date=raw", branchUpdate.commitId);
    expect(facts).toBe(`${ours} ${await work.git("rev-parse", "HEAD^{tree}")} Ann ann@example.com 12 +0800`);
  });

  test("commits apply in any order, and a dry run leaves the branch alone", async () => {
    await using scene = await partedRepo(node, {
      more: async (work) => {
        await work.git("checkout", "-q", "other");
        await work.commit("second", "2\n");
        await work.git("checkout", "-q", "main");
      },
    });
    const { work, repository, ours, theirs } = scene;
    const request = { repository, user, branchName, message };
    const dry = await node.call(method, { ...request, commit: { id: theirs }, dryRun: true });
    expect(dry.branchUpdate).toMatchObject({ commitId: ours, branchCreated: false });
    expect(await scene.valueOf("refs/heads/main")).toBe(ours);
    for (const revision of ["other", "other~1"])
      await node.call(method, { ...request, commit: { id: await work.git("rev-parse", revision) } });
    await work.git("fetch", "-q", node.urlOf(repository), "main");
    await work.git("cherry-pick", "other", "other~1");
    expect(await work.git("rev-parse", "FETCH_HEAD^{tree}")).toBe(await work.git("rev-parse", "HEAD^{tree}"));
  });

  test("a new branch starts at a branch, also of another repository", async () => {
    await using source = await partedRepo(node, { more: (work) => work.commit("only there", "x\n") });
    await using scene = await partedRepo(node);
    const { work, repository, theirs } = scene;
    const request = { repository, user, commit: { id: theirs }, branchName: bytes("new"), message };
    const here = await node.call(method, { ...request, startBranchName: branchName });
    expect(here.branchUpdate).toMatchObject({ branchCreated: true, repoCreated: false });
    const there = { startBranchName: branchName, startRepository: source.repository };
    const elsewhere = await node.call(method, { ...request, ...there, branchName: bytes("newer") });
    await work.git("fetch", "-q", node.urlOf(repository), "newer");
    expect(await work.git("log", "-1", "--format=%H %P", "FETCH_HEAD")).toBe(
      `${elsewhere.branchUpdate.commitId} ${await source.valueOf("refs/heads/main")}`,
    );
    expect(await work.git("ls-tree", "--name-only", "FETCH_HEAD")).toBe("a\nb\nc\nonly there");
    // With only the start, the new branch would have nothing of the picked commit.
    const dry = await node.call(method, { ...request, ...there, branchName: bytes("dry"), dryRun: true });
    expect(dry.branchUpdate).toMatchObject({ commitId: await source.valueOf("refs/heads/main"), branchCreated: true });
    expect(await scene.valueOf("refs/heads/dry")).toBe(await source.valueOf("refs/heads/main"));
  });

  test("conflicts, other ways and moved branches are refused with what is in the way", async () => {
    await using scene = await partedRepo(node, { more: (work) => work.commit("b", "mine\n") });
    const { work, repository, theirs } = scene;
    const [tip, root] = [await work.git("rev-parse", "main"), await work.git("rev-parse", "main~2")];
    const whole = { repository, user, commit: { id: theirs }, branchName, message };
    const failure = (change: object) => node.failure(method, { ...whole, ...change });
    const error = (detail: object) => ({ detail: { type: "gitaly.UserCherryPickError", message: detail } });
    const refused = status.FAILED_PRECONDITION;
    expect(await failure({})).toMatchObject({
      ...{ code: refused, message: "cherry pick: merge: there are conflicting files" },
      ...error({ cherryPickConflict: { conflictingFiles: [bytes("b")] } }),
    });
    const other = await failure({ commit: { id: tip }, startBranchName: bytes(root) });
    expect(other).toMatchObject({
      ...{ code: refused, message: "cherry-pick: branch diverged" },
      ...error({ targetBranchDiverged: { parentRevision: bytes(tip) } }),
    });
    expect(await failure({ commit: { id: root } })).toMatchObject({ code: status.INTERNAL });
    expect(await scene.valueOf("refs/heads/main")).toBe(tip);
  });

  test("bad requests say what is wrong, in this order", async () => {
    await using scene = await partedRepo(node);
    const whole = { repository: scene.repository, user, commit: { id: scene.theirs }, branchName, message };
    const none = bytes("");
    const invalid = status.INVALID_ARGUMENT;
    for (const [change, code, text] of [
      [{ user: null, commit: null }, invalid, "empty User"],
      [{ commit: null, branchName: none }, invalid, "empty Commit"],
      [{ branchName: none, message: none }, invalid, "empty BranchName"],
      [{ message: none, startBranchName: bytes("x") }, invalid, "empty Message"],
      [{ startBranchName: bytes("x"), commit: { id: "x" } }, invalid, "resolve start ref: reference not found"],
      [{ commit: { id: "will not find" } }, status.NOT_FOUND, 'cherry-pick: commit lookup: commit not found: "will not find"'],
      [{ expectedOldOid: "x" }, invalid, 'invalid expected old object ID: invalid object ID: "x", expected length 40, got 1'],
    ] as const) {
      expect(await node.failure(method, { ...whole, ...change })).toMatchObject({ code, message: text });
    }
  });
});
