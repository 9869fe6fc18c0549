import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { TempRepo } from "../../../support/git/temp-repo.ts";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";
import { jane as user } from "../../../support/grpc/operation-user.ts";

const method = "gitaly.OperationService/UserDeleteBranch";
const bytes = (text: string) => Buffer.from(text, "latin1");

onEachKindOfNode((node) => {
  test("a branch goes if it is where the caller expects it, also the one that HEAD names", async () => {
    await using work = await TempRepo.create();
    const first = await work.commit("a", "one");
    const second = await work.commit("a", "two");
    await work.git("branch", "dev");
    const repository = await node.publish(work);
    const request = { repository, user, branchName: bytes("dev") };
    const referenceUpdate = { referenceName: bytes("refs/heads/dev"), oldOid: first, newOid: "0".repeat(40) };
    expect(await node.failure(method, { ...request, expectedOldOid: first })).toMatchObject({
      code: status.FAILED_PRECONDITION,
      message: "reference update failed: reference update: reference does not point to expected object",
      detail: { type: "gitaly.UserDeleteBranchError", message: { referenceUpdate } },
    });
    expect(await work.git("ls-remote", node.urlOf(repository), "refs/heads/*")).toBe(
      `${second}\trefs/heads/dev\n${second}\trefs/heads/main`,
    );
    await node.call(method, { ...request, expectedOldOid: second });
    await node.call(method, { ...request, branchName: bytes("main") });
    expect(await work.git("ls-remote", node.urlOf(repository))).toBe("");
  });

  test("bad requests say what is wrong, in this order", async () => {
    await using work = await TempRepo.create();
    await work.commit("a", "one");
    const repository = await node.publish(work);
    const whole = { repository, user, branchName: bytes("main") };
    for (const [change, code, message] of [
      [{ user: null, branchName: bytes("") }, status.INVALID_ARGUMENT, "bad request: empty branch name"],
      [{ user: null }, status.INVALID_ARGUMENT, "bad request: empty user"],
      [
        { expectedOldOid: "foobar" },
        status.INVALID_ARGUMENT,
        'invalid expected old object ID: invalid object ID: "foobar", expected length 40, got 6',
      ],
      [
        { expectedOldOid: "1".repeat(40), branchName: bytes("x") },
        status.INVALID_ARGUMENT,
        "cannot resolve expected old object ID: reference not found",
      ],
      [{ expectedOldOid: "0".repeat(40) }, status.INVALID_ARGUMENT, "cannot resolve expected old object ID: reference not found"],
      [{ branchName: bytes("refs/heads/main") }, status.FAILED_PRECONDITION, 'branch not found: "refs/heads/main"'],
    ] as const) {
      expect(await node.failure(method, { ...whole, ...change })).toMatchObject({ code, message });
    }
  });
});
