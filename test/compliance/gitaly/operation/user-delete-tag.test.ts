import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { TempRepo } from "../../../support/git/temp-repo.ts";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";
import { jane as user } from "../../../support/grpc/operation-user.ts";

const method = "gitaly.OperationService/UserDeleteTag";
const bytes = (text: string) => Buffer.from(text, "latin1");

onEachKindOfNode((node) => {
  test("a tag goes if it is where the caller expects it, and the branch of that name stays", async () => {
    await using work = await TempRepo.create();
    const commit = await work.commit("a", "one");
    await work.git("tag", "-a", "-m", "x", "main");
    const tag = await work.git("rev-parse", "refs/tags/main");
    const repository = await node.publish(work);
    const request = { repository, user, tagName: bytes("main") };
    expect(await node.failure(method, { ...request, expectedOldOid: commit })).toEqual({
      ...{ code: status.FAILED_PRECONDITION, detail: undefined },
      message: "reference update: reference does not point to expected object",
    });
    expect(await work.git("ls-remote", "--refs", node.urlOf(repository), "refs/tags/*")).toBe(`${tag}\trefs/tags/main`);
    expect(await node.call(method, { ...request, expectedOldOid: tag })).toMatchObject({ preReceiveError: "" });
    expect(await work.git("ls-remote", node.urlOf(repository), "refs/*")).toBe(`${commit}\trefs/heads/main`);
  });

  test("bad requests say what is wrong, in this order", async () => {
    const repository = await node.create();
    const whole = { repository, user, tagName: bytes("v1") };
    for (const [change, code, message] of [
      [{ repository: null, tagName: bytes("") }, status.INVALID_ARGUMENT, "repository not set"],
      [{ user: null, tagName: bytes("") }, status.INVALID_ARGUMENT, "empty tag name"],
      [{ user: null }, status.INVALID_ARGUMENT, "empty user"],
      [
        { expectedOldOid: "x" },
        status.INVALID_ARGUMENT,
        'invalid expected old object ID: invalid object ID: "x", expected length 40, got 1',
      ],
      [{}, status.FAILED_PRECONDITION, "tag not found: v1"],
    ] as const) {
      expect(await node.failure(method, { ...whole, ...change })).toMatchObject({ code, message });
    }
  });
});
