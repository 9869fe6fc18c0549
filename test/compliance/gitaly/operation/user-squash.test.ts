import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { partedRepo } from "../../../support/git/parted-repo.ts";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";
import { jane as user } from "../../../support/grpc/operation-user.ts";

const method = "gitaly.OperationService/UserSquash";
const bytes = (text: string) => Buffer.from(text, "latin1");
const author = { name: bytes("Ann"), email: bytes("ann@example.com"), timezone: "Europe/Berlin" };
const commitMessage = bytes("All of it");

onEachKindOfNode((node) => {
  test("a squash is one commit on the start, which the repository keeps without a ref", async () => {
    await using scene = await partedRepo(node, {
      more: async (work) => {
        await work.git("checkout", "-q", "other");
        await work.commit("second", "2\n");
        await work.git("checkout", "-q", "main");
      },
    });
    const { work, repository, ours } = scene;
    const request = { repository, user, author, commitMessage, timestamp: { seconds: 12 } };
    const { squashSha } = await node.call(method, { ...request, startSha: ours, endSha: await work.git("rev-parse", "other") });
    const refs = await work.git("ls-remote", node.urlOf(repository));
    await node.call("gitaly.OperationService/UserFFBranch", { repository, user, branch: bytes("main"), commitId: squashSha });
    await work.git("fetch", "-q", node.urlOf(repository), "main");
    const tree = await work.git("merge-tree", "--write-tree", "main", "other");
    expect(await work.git("cat-file", "commit", squashSha)).toBe(
      `tree ${tree}\nparent ${ours}\nauthor Ann <ann@example.com> 12 +0100\ncommitter Jane Doe <janedoe@gitlab.com> 12 +0800\n\nAll of it`,
    );
    expect(await work.git("log", "-1", "--format=%B", squashSha)).toBe("All of it\n");
    expect(refs).not.toContain(squashSha);
  });

  test("a squash of what the start has already is a commit all the same", async () => {
    await using scene = await partedRepo(node, {
      more: async (work) => {
        await work.git("cherry-pick", "other");
      },
    });
    const { work, repository, theirs } = scene;
    const startSha = await work.git("rev-parse", "main");
    const { squashSha } = await node.call(method, { repository, user, author, commitMessage, startSha, endSha: theirs });
    const { commit } = await node.call("gitaly.CommitService/FindCommit", { repository, revision: bytes(squashSha) });
    expect(commit).toMatchObject({ parentIds: [startSha], treeId: await work.git("rev-parse", "main^{tree}"), body: bytes("All of it\n") });
  });

  test("conflicts and unknown commits are refused", async () => {
    await using scene = await partedRepo(node, { more: (work) => work.commit("b", "mine\n") });
    const startSha = await scene.work.git("rev-parse", "main");
    const request = { repository: scene.repository, user, author, commitMessage, startSha, endSha: scene.theirs };
    const rebaseConflict = { conflictingFiles: [bytes("b")], conflictingCommitIds: [startSha, scene.theirs] };
    expect(await node.failure(method, request)).toMatchObject({
      ...{ code: status.FAILED_PRECONDITION, message: "squashing commits: merge: there are conflicting files" },
      detail: { type: "gitaly.UserSquashError", message: { rebaseConflict } },
    });
    const unknown = "1".repeat(40);
    for (const [change, what] of [
      [{ startSha: unknown, endSha: "x" }, "start"],
      [{ endSha: unknown }, "end"],
    ] as const) {
      expect(await node.failure(method, { ...request, ...change })).toMatchObject({
        ...{ code: status.INVALID_ARGUMENT, message: `resolving ${what} revision: reference not found` },
        detail: { message: { resolveRevision: { revision: bytes(unknown) } } },
      });
    }
  });

  test("bad requests say what is missing, in this order", async () => {
    const repository = await node.create();
    const whole = { repository, user, startSha: "x", endSha: "x", commitMessage, author };
    const none = bytes("");
    for (const [change, message] of [
      [{ user: null, startSha: "" }, "empty User"],
      [{ user: { ...user, name: none, email: none } }, "empty user name"],
      [{ user: { ...user, email: none }, startSha: "" }, "empty user email"],
      [{ startSha: "", endSha: "" }, "empty StartSha"],
      [{ endSha: "", commitMessage: none }, "empty EndSha"],
      [{ commitMessage: none, author: null }, "empty CommitMessage"],
      [{ author: null }, "empty Author"],
      [{ author: { ...author, name: none, email: none } }, "empty author name"],
      [{ author: { ...author, email: none } }, "empty author email"],
    ] as const) {
      expect(await node.failure(method, { ...whole, ...change })).toMatchObject({ code: status.INVALID_ARGUMENT, message });
    }
  });
});
