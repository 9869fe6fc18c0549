import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { partedRepo } from "../../../support/git/parted-repo.ts";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";

const method = "gitaly.RepositoryService/FetchSourceBranch";
const bytes = (text: string) => Buffer.from(text, "latin1");
const target = "refs/merge-requests/1/head";

onEachKindOfNode((node) => {
  test("a ref gets the branch of another repository with its history, whatever it had", async () => {
    await using source = await partedRepo(node, { more: (work) => work.commit("only there", "x\n") });
    await using scene = await partedRepo(node);
    const { work, repository } = scene;
    const request = { repository, sourceRepository: source.repository, targetRef: bytes(target) };
    expect(await node.call(method, { ...request, sourceBranch: bytes("main") })).toEqual({ result: true });
    await work.git("fetch", "-q", node.urlOf(repository), target);
    expect(await work.git("rev-parse", "FETCH_HEAD")).toBe(await source.valueOf("refs/heads/main"));
    await work.git("fsck", "--strict", "--connectivity-only", "FETCH_HEAD");
    // This history is here already.
    expect(await node.call(method, { ...request, sourceBranch: bytes("refs/heads/other") })).toEqual({ result: true });
    expect(await scene.valueOf(target)).toBe(source.theirs);
  });

  test("a branch that cannot be fetched is no error, and an expected value must be right", async () => {
    await using scene = await partedRepo(node);
    const { repository, ours, theirs } = scene;
    const request = { repository, sourceRepository: repository, sourceBranch: bytes("main"), targetRef: bytes(target) };
    expect(await node.call(method, { ...request, sourceBranch: bytes("x") })).toEqual({ result: false });
    const nowhere = { ...repository, relativePath: "no/such.git" };
    expect(await node.call(method, { ...request, sourceRepository: nowhere })).toEqual({ result: false });
    expect(await scene.valueOf(target)).toBe("");
    await node.call(method, { ...request, expectedTargetOldOid: "0".repeat(40) });
    expect(await node.failure(method, { ...request, sourceBranch: bytes("other"), expectedTargetOldOid: theirs })).toMatchObject({
      code: status.INTERNAL,
      message: "commit: reference does not point to expected object",
    });
    expect(await scene.valueOf(target)).toBe(ours);
  });

  test("bad names are refused", async () => {
    const repository = await node.create();
    for (const [request, message] of [
      [{}, "repository not set"],
      [{ repository }, "empty revision"],
      [{ repository, sourceBranch: bytes("a b"), targetRef: bytes("x") }, "revision can't contain whitespace"],
      [{ repository, sourceBranch: bytes("a"), targetRef: bytes("-x") }, "revision can't start with '-'"],
    ] as const) {
      expect(await node.failure(method, request)).toMatchObject({ code: status.INVALID_ARGUMENT, message });
    }
  });
});
