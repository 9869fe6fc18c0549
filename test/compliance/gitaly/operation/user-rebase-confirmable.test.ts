import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { type PartedRepo, partedRepo } from "../../../support/git/parted-repo.ts";
import type { TempRepo } from "../../../support/git/temp-repo.ts";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";
import { jane as user } from "../../../support/grpc/operation-user.ts";

const method = "gitaly.OperationService/UserRebaseConfirmable";
const bytes = (text: string) => Buffer.from(text, "latin1");
const apply = { apply: true };
const type = "gitaly.UserRebaseConfirmableError";

/** Adds to `other` a commit that `main` has too, a merge, an empty commit and one more. */
const manyCommits = async (work: TempRepo) => {
  await work.commit("both", "same\n");
  await work.git("checkout", "-q", "other");
  await work.git("cherry-pick", "main");
  await work.git("merge", "-q", "--no-edit", "main~1");
  await work.git("commit", "-q", "--allow-empty", "-m", "Nothing");
  await work.commit("last", "x\n", "One\n\nwith a body\n");
  await work.git("checkout", "-q", "main");
};

onEachKindOfNode((node) => {
  const header = async ({ work, repository }: PartedRepo, change: object = {}) => {
    const branchSha = await work.git("rev-parse", "other");
    const branches = { branch: bytes("other"), branchSha, remoteRepository: repository, remoteBranch: bytes("main") };
    return { header: { repository, user, ...branches, timestamp: { seconds: 12 }, ...change } };
  };

  test("the commits of the branch follow the other one, as stock git makes them", async () => {
    await using scene = await partedRepo(node, { more: manyCommits });
    const { work, repository } = scene;
    const [made, moved] = await node.messages(method, [await header(scene), apply], {
      betweenTurns: () => scene.valueOf("refs/heads/other"),
    });
    expect(moved.rebaseApplied).toBe(true);
    expect(await scene.valueOf("refs/heads/other")).toBe(made.rebaseSha);
    await work.git("fetch", "-q", node.urlOf(repository), "other");
    await work.git("rebase", "-q", "main", "other");
    const facts = (tip: string) => work.git("log", "--format=%T %an %ae %ad %B", "--date=raw", `main..${tip}`);
    expect(await facts("FETCH_HEAD")).toBe(await facts("other"));
    expect(await work.git("log", "-1", "--format=%cn %cd", "--date=raw", "FETCH_HEAD")).toBe("Jane Doe 12 +0800");
  });

  test("the other branch may be in another repository", async () => {
    await using upstream = await partedRepo(node, { more: (work) => work.commit("only there", "x\n") });
    await using scene = await partedRepo(node);
    const [made] = await node.messages(method, [await header(scene, { remoteRepository: upstream.repository }), apply]);
    await scene.work.git("fetch", "-q", node.urlOf(scene.repository), "other");
    expect(await scene.work.git("log", "-1", "--format=%H %P", "FETCH_HEAD")).toBe(
      `${made.rebaseSha} ${await upstream.valueOf("refs/heads/main")}`,
    );
  });

  test("where one branch has the other in its history, nothing is made", async () => {
    await using scene = await partedRepo(node);
    const { work, ours, theirs } = scene;
    const root = await work.git("rev-parse", "main~1");
    const onRoot = await node.messages(method, [await header(scene, { remoteBranch: bytes("main~1") }), apply]);
    expect(onRoot[0].rebaseSha).toBe(theirs);
    expect(await node.failure(method, [await header(scene, { branchSha: root }), apply])).toMatchObject({
      code: status.INTERNAL,
      message: "updating ref with hooks: reference update: reference does not point to expected object",
    });
    expect(await scene.valueOf("refs/heads/main")).toBe(ours);
  });

  test("a conflict names its commit, and the branch stays", async () => {
    await using scene = await partedRepo(node, { more: (work) => work.commit("b", "mine\n") });
    const { theirs, work } = scene;
    const conflictingCommitIds = [await work.git("rev-parse", "main"), theirs];
    expect(await node.failure(method, [await header(scene), apply])).toMatchObject({
      ...{ code: status.FAILED_PRECONDITION, message: `rebasing commits: rebase: commit "${theirs}": there are conflicting files` },
      detail: { type, message: { rebaseConflict: { conflictingFiles: [bytes("b")], conflictingCommitIds } } },
    });
    expect(await scene.valueOf("refs/heads/other")).toBe(theirs);
  });

  test("the branch stays where it is unless the client agrees", async () => {
    await using scene = await partedRepo(node);
    const whole = await header(scene);
    expect(await node.failure(method, [whole, { apply: false }])).toMatchObject({
      ...{ code: status.FAILED_PRECONDITION, message: "rebase aborted by client" },
    });
    expect(await node.failure(method, [whole])).toMatchObject({ code: status.INTERNAL, message: "recv: EOF" });
    expect(await scene.valueOf("refs/heads/other")).toBe(scene.theirs);
  });

  test("bad requests say what is wrong, in this order", async () => {
    await using scene = await partedRepo(node);
    const none = bytes("");
    for (const [change, code, message] of [
      [{ user: null, branch: none }, status.INVALID_ARGUMENT, "empty User"],
      [{ branch: none, branchSha: "" }, status.INVALID_ARGUMENT, "empty Branch"],
      [{ branchSha: "", remoteRepository: null }, status.INVALID_ARGUMENT, "empty BranchSha"],
      [{ remoteRepository: null, remoteBranch: none }, status.INVALID_ARGUMENT, "empty RemoteRepository"],
      [{ remoteBranch: none }, status.INVALID_ARGUMENT, "empty RemoteBranch"],
      [{ remoteBranch: bytes("a b"), branchSha: "x" }, status.INVALID_ARGUMENT, "invalid branch name"],
      [{ branchSha: "x" }, status.NOT_FOUND, 'invalid object ID: "x", expected length 40, got 1'],
      [{ remoteBranch: bytes("x") }, status.INVALID_ARGUMENT, "resolve start ref: reference not found"],
    ] as const) {
      expect(await node.failure(method, [await header(scene, change)])).toMatchObject({ code, message });
    }
  });
});
