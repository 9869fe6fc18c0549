import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { partedRepo } from "../../../support/git/parted-repo.ts";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";
import { jane as user } from "../../../support/grpc/operation-user.ts";

const method = "gitaly.OperationService/UserMergeToRef";
const bytes = (text: string) => Buffer.from(text, "latin1");
const target = "refs/merge-requests/x/merge";
const zero = "0".repeat(40);

onEachKindOfNode((node) => {
  test("the merge of two commits gets a ref, and a second one takes its place", async () => {
    await using scene = await partedRepo(node);
    const { work, repository, ours, theirs } = scene;
    const request = { repository, user, sourceSha: theirs, targetRef: bytes(target), timestamp: { seconds: 12 } };
    const first = await node.call(method, { ...request, firstParentRef: bytes("refs/heads/main"), message: bytes("One\n") });
    expect(await scene.valueOf(target)).toBe(first.commitId);
    await work.git("fetch", "-q", node.urlOf(repository), target);
    const tree = await work.git("merge-tree", "--write-tree", "main", "other");
    const jane = "Jane Doe <janedoe@gitlab.com> 12 +0800";
    expect(await work.git("cat-file", "commit", first.commitId)).toBe(
      `tree ${tree}\nparent ${ours}\nparent ${theirs}\nauthor ${jane}\ncommitter ${jane}\n\nOne`,
    );
    // An old field names the branch. The message may be empty.
    const second = await node.call(method, { ...request, branch: bytes("main~1") });
    expect(await scene.valueOf(target)).toBe(second.commitId);
    await work.git("fetch", "-q", node.urlOf(repository), target);
    expect(await work.git("log", "-1", "--format=%P%B", second.commitId)).toBe(`${await work.git("rev-parse", "main~1")} ${theirs}`);
    expect(await scene.valueOf("refs/heads/main")).toBe(ours);
  });

  test("the ref must have the value that the caller expects", async () => {
    await using scene = await partedRepo(node);
    const { repository, ours, theirs } = scene;
    const request = { repository, user, sourceSha: theirs, targetRef: bytes(target), firstParentRef: bytes("main") };
    const { commitId } = await node.call(method, { ...request, expectedOldOid: zero });
    for (const expectedOldOid of [zero, ours]) {
      expect(await node.failure(method, { ...request, expectedOldOid })).toMatchObject({
        code: status.FAILED_PRECONDITION,
        message: `Could not update ${target}. Please refresh and try again`,
      });
    }
    expect(await scene.valueOf(target)).toBe(commitId);
    await node.call(method, { ...request, expectedOldOid: commitId });
  });

  test("refs that stand for others are refused, and so are conflicts", async () => {
    await using scene = await partedRepo(node, {
      more: async (work) => {
        await work.git("update-ref", "refs/merge-requests/x/written-before", "main");
        await work.git("checkout", "-q", "-b", "clash");
        await work.commit("b", "clash\n");
        await work.git("checkout", "-q", "main");
      },
    });
    const { work, repository, theirs } = scene;
    const request = { repository, user, sourceSha: theirs, firstParentRef: bytes("main") };
    for (const targetRef of ["refs/merge-requests/x/written*", "refs/merge-requests/x"]) {
      expect(await node.failure(method, { ...request, targetRef: bytes(targetRef) })).toMatchObject({
        code: status.INVALID_ARGUMENT,
        message: 'target reference is ambiguous: reference is ambiguous: conflicts with "refs/merge-requests/x/written-before"',
      });
    }
    const clash = await work.git("rev-parse", "clash");
    expect(await node.failure(method, { ...request, firstParentRef: bytes("clash"), targetRef: bytes(target) })).toEqual({
      code: status.FAILED_PRECONDITION,
      message: `Failed to create merge commit for source_sha ${theirs} and target_sha ${clash} at ${target}`,
      detail: {
        type: "gitaly.UserMergeToRefError",
        message: expect.objectContaining({
          mergeConflict: { conflictingFiles: [expect.any(Buffer)], conflictingCommitIds: [clash, theirs] },
        }),
      },
    });
  });

  test("bad requests say what is wrong, in this order", async () => {
    await using scene = await partedRepo(node);
    const whole = { repository: scene.repository, user, sourceSha: scene.theirs, firstParentRef: bytes("main"), targetRef: bytes(target) };
    const none = bytes("");
    for (const [change, message] of [
      [{ firstParentRef: none, user: null }, "empty first parent ref and branch name"],
      [{ user: null, sourceSha: "" }, "empty user"],
      [{ sourceSha: "", targetRef: none }, "empty source SHA"],
      [{ targetRef: none }, "empty target ref"],
      [{ targetRef: bytes("refs/heads/x"), sourceSha: "f001" }, "invalid target ref"],
      [{ sourceSha: "f001" }, "Invalid merge source"],
      [{ firstParentRef: bytes("no-such"), user: { ...user, timezone: "x" } }, "Invalid merge source"],
      [{ user: { ...user, timezone: "x" }, expectedOldOid: "x" }, "unknown time zone x"],
      [{ expectedOldOid: "x" }, 'invalid expected old object ID: invalid object ID: "x", expected length 40, got 1'],
    ] as const) {
      expect(await node.failure(method, { ...whole, ...change })).toMatchObject({ code: status.INVALID_ARGUMENT, message });
    }
  });
});
