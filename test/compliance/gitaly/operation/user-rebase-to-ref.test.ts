import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { partedRepo } from "../../../support/git/parted-repo.ts";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";
import { jane as user } from "../../../support/grpc/operation-user.ts";

const method = "gitaly.OperationService/UserRebaseToRef";
const bytes = (text: string) => Buffer.from(text, "latin1");
const target = "refs/merge-requests/x/rebase";

onEachKindOfNode((node) => {
  test("the rebased commits get a ref, and the branch stays", async () => {
    await using scene = await partedRepo(node);
    const { work, repository, ours, theirs } = scene;
    const request = { repository, user, sourceSha: theirs, targetRef: bytes(target), firstParentRef: bytes("refs/heads/main") };
    const { commitId } = await node.call(method, request);
    expect(await scene.valueOf(target)).toBe(commitId);
    expect(await scene.valueOf("refs/heads/other")).toBe(theirs);
    await work.git("fetch", "-q", node.urlOf(repository), target);
    await work.git("rebase", "-q", "main", "other");
    const facts = (tip: string) => work.git("log", "-1", "--format=%P %T %an %B", tip);
    expect(await facts(commitId)).toBe(await facts("other"));
    for (const expectedOldOid of ["0".repeat(40), ours]) {
      expect(await node.failure(method, { ...request, expectedOldOid })).toMatchObject({
        code: status.FAILED_PRECONDITION,
        message: `could not update ${target}. Please refresh and try again`,
      });
    }
  });

  test("a conflict names both commits", async () => {
    await using scene = await partedRepo(node, { more: (work) => work.commit("b", "mine\n") });
    const tip = await scene.work.git("rev-parse", "main");
    const request = {
      repository: scene.repository,
      user,
      sourceSha: scene.theirs,
      targetRef: bytes(target),
      firstParentRef: bytes("main"),
    };
    expect(await node.failure(method, request)).toMatchObject({
      code: status.FAILED_PRECONDITION,
      message: `failed to rebase ${scene.theirs} on ${tip} while preparing ${target} due to conflict`,
    });
  });

  test("bad requests say what is wrong, in this order", async () => {
    await using scene = await partedRepo(node);
    const whole = { repository: scene.repository, user, sourceSha: scene.theirs, firstParentRef: bytes("main"), targetRef: bytes(target) };
    const none = bytes("");
    for (const [change, message] of [
      [{ firstParentRef: none, user: null }, "empty FirstParentRef"],
      [{ user: null, sourceSha: "" }, "empty User"],
      [{ sourceSha: "", targetRef: none }, "empty SourceSha"],
      [{ targetRef: none }, "empty TargetRef"],
      [{ targetRef: bytes("refs/heads/x"), firstParentRef: bytes("x") }, "invalid TargetRef"],
      [{ firstParentRef: bytes("x"), sourceSha: "x" }, "invalid FirstParentRef"],
      [{ sourceSha: "f001" }, "invalid SourceSha"],
      [{ expectedOldOid: "x" }, 'invalid expected old object ID: invalid object ID: "x", expected length 40, got 1'],
    ] as const) {
      expect(await node.failure(method, { ...whole, ...change })).toMatchObject({ code: status.INVALID_ARGUMENT, message });
    }
  });
});
