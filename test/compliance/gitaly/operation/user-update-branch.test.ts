import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { TempRepo } from "../../../support/git/temp-repo.ts";
import { onEachKindOfNode, type RepositoryMessage } from "../../../support/grpc/gitaly-scene.ts";
import { jane as user } from "../../../support/grpc/operation-user.ts";

const method = "gitaly.OperationService/UserUpdateBranch";
const bytes = (text: string) => Buffer.from(text, "latin1");
const zero = "0".repeat(40);

onEachKindOfNode((node) => {
  const request = (repository: RepositoryMessage, branchName: string, oldrev: string, newrev: string) => ({
    ...{ repository, user, branchName: bytes(branchName), oldrev: bytes(oldrev), newrev: bytes(newrev) },
  });
  const tipOf = async (work: TempRepo, repository: RepositoryMessage, branch: string) =>
    (await work.git("ls-remote", node.urlOf(repository), `refs/heads/${branch}`)).split("\t")[0];

  test("a branch is made, moves to and fro, and goes, as stock git then sees it", async () => {
    await using work = await TempRepo.create();
    const first = await work.commit("a", "one");
    const second = await work.commit("a", "two");
    const repository = await node.publish(work);
    for (const [branch, oldrev, newrev] of [
      ["main", second, first],
      ["main", first, second],
      ["new", zero, first],
    ] as const) {
      expect(await node.call(method, request(repository, branch, oldrev, newrev))).toMatchObject({ preReceiveError: "" });
      expect(await tipOf(work, repository, branch)).toBe(newrev);
    }
    await node.call(method, request(repository, "new", first, zero));
    expect(await tipOf(work, repository, "new")).toBe("");
  });

  test("a branch that is elsewhere stays, and so does one whose new commit is missing", async () => {
    await using work = await TempRepo.create();
    const first = await work.commit("a", "one");
    const second = await work.commit("a", "two");
    const repository = await node.publish(work);
    for (const [oldrev, newrev] of [
      [first, first],
      [zero, first],
      [second, "1".repeat(40)],
    ] as const) {
      expect(await node.failure(method, request(repository, "main", oldrev, newrev))).toMatchObject({
        code: status.FAILED_PRECONDITION,
        message: "Could not update main. Please refresh and try again.",
      });
    }
    expect(await tipOf(work, repository, "main")).toBe(second);
  });

  test("bad requests say what is wrong, in this order", async () => {
    const repository = await node.create();
    const whole = request(repository, "main", zero, zero);
    const invalid = (oid: string) => `invalid object ID: "${oid}", expected length 40, got ${oid.length}`;
    for (const [change, code, message] of [
      [{ user: null, branchName: bytes("") }, status.INVALID_ARGUMENT, "empty user"],
      [{ branchName: bytes(""), oldrev: bytes("") }, status.INVALID_ARGUMENT, "empty branch name"],
      [{ oldrev: bytes(""), newrev: bytes("") }, status.INVALID_ARGUMENT, "empty oldrev"],
      [{ newrev: bytes("") }, status.INVALID_ARGUMENT, "empty newrev"],
      [{ oldrev: bytes("main"), newrev: bytes("dev") }, status.INTERNAL, `could not parse newrev: ${invalid("dev")}`],
      [{ oldrev: bytes("main") }, status.INTERNAL, `could not parse oldrev: ${invalid("main")}`],
    ] as const) {
      expect(await node.failure(method, { ...whole, ...change })).toMatchObject({ code, message });
    }
  });
});
