import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { partedRepo } from "../../../support/git/parted-repo.ts";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";
import { jane as user } from "../../../support/grpc/operation-user.ts";

const method = "gitaly.OperationService/UserFFBranch";
const branch = Buffer.from("main");

onEachKindOfNode((node) => {
  test("a branch moves forward to a commit that the repository has, also if it is there already", async () => {
    await using scene = await partedRepo(node, {
      more: (work) => work.git("branch", "next", "main").then(() => work.git("reset", "-q", "--hard", "main~1")),
    });
    const { repository, ours: commitId } = scene;
    expect(await scene.valueOf("refs/heads/main")).not.toBe(commitId);
    for (const _ of [1, 2]) {
      const { branchUpdate } = await node.call(method, { repository, user, branch, commitId });
      expect(branchUpdate).toMatchObject({ commitId, branchCreated: false, repoCreated: false });
      expect(await scene.valueOf("refs/heads/main")).toBe(commitId);
    }
  });

  test("a branch moves only forward, and only from the commit that the caller expects", async () => {
    await using scene = await partedRepo(node);
    const { work, repository, ours, theirs } = scene;
    const [root, tree] = [await work.git("rev-parse", "main~1"), await work.git("rev-parse", "main^{tree}")];
    const whole = { repository, user, branch, commitId: theirs };
    const referenceUpdate = { referenceName: Buffer.alloc(0), oldOid: root, newOid: theirs };
    for (const [change, code, message, detail] of [
      [{}, status.FAILED_PRECONDITION, "not fast forward", undefined],
      [{ commitId: root }, status.FAILED_PRECONDITION, "not fast forward", undefined],
      [
        { expectedOldOid: root },
        status.FAILED_PRECONDITION,
        "update reference with hooks: reference update: reference does not point to expected object",
        { type: "gitaly.UserFFBranchError", message: { referenceUpdate } },
      ],
      [{ commitId: "1".repeat(40) }, status.INTERNAL, `checking for ancestry: invalid commit: "${"1".repeat(40)}"`, undefined],
      [{ commitId: tree }, status.INTERNAL, `checking for ancestry: invalid commit: "${tree}"`, undefined],
      [{ branch: Buffer.from("x") }, status.INVALID_ARGUMENT, "reference not found", undefined],
    ] as const) {
      const failed = await node.failure(method, { ...whole, ...change });
      expect(failed).toMatchObject({ code, message });
      if (detail) expect(failed.detail).toMatchObject(detail);
      else expect(failed.detail).toBe(undefined);
    }
    expect(await scene.valueOf("refs/heads/main")).toBe(ours);
  });

  test("bad requests say what is wrong, in this order", async () => {
    const repository = await node.create();
    const whole = { repository, user, branch, commitId: "main" };
    for (const [change, message] of [
      [{ branch: null, user: null }, "empty branch name"],
      [{ user: null, commitId: "" }, "empty user"],
      [{ commitId: "", expectedOldOid: "x" }, "empty commit id"],
      [{ expectedOldOid: "foobar" }, 'invalid expected old object ID: invalid object ID: "foobar", expected length 40, got 6'],
      [{}, "reference not found"],
    ] as const) {
      expect(await node.failure(method, { ...whole, ...change })).toMatchObject({ code: status.INVALID_ARGUMENT, message });
    }
    await using scene = await partedRepo(node);
    const failed = await node.failure(method, { ...whole, repository: scene.repository });
    expect(failed.message).toBe('cannot parse commit ID: invalid object ID: "main", expected length 40, got 4');
  });
});
