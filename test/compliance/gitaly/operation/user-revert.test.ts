import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { partedRepo } from "../../../support/git/parted-repo.ts";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";
import { jane as user } from "../../../support/grpc/operation-user.ts";

const method = "gitaly.OperationService/UserRevert";
const bytes = (text: string) => Buffer.from(text, "latin1");
const [branchName, message] = [bytes("main"), bytes("Undo it")];
const error = (message: object) => ({ detail: { type: "gitaly.UserRevertError", message } });

onEachKindOfNode((node) => {
  test("a revert has the tree that stock git makes, also of the root commit", async () => {
    await using scene = await partedRepo(node, { more: (work) => work.commit("c", "ours\nmore\n") });
    const { work, repository } = scene;
    for (const id of [await work.git("rev-parse", "main"), await work.git("rev-list", "--max-parents=0", "main")]) {
      const before = await scene.valueOf("refs/heads/main");
      const { branchUpdate } = await node.call(method, {
        repository,
        user,
        commit: { id },
        branchName,
        message,
        timestamp: { seconds: 12 },
      });
      expect(branchUpdate).toMatchObject({ branchCreated: false, repoCreated: false });
      await work.git("fetch", "-q", node.urlOf(repository), "main");
      await work.git("revert", "--no-edit", id);
      const jane = "Jane Doe <janedoe@gitlab.com> 12 +0800";
      expect(await work.git("cat-file", "commit", "FETCH_HEAD")).toBe(
        `tree ${await work.git("rev-parse", "HEAD^{tree}")}\nparent ${before}\nauthor ${jane}\ncommitter ${jane}\n\nUndo it`,
      );
    }
    expect(await work.git("ls-tree", "--name-only", "FETCH_HEAD")).toBe("c");
  });

  test("the only commit of a repository can be reverted", async () => {
    await using scene = await partedRepo(node, { more: (work) => work.git("reset", "-q", "--hard", "main~1") });
    const { work, repository } = scene;
    await node.call(method, { repository, user, commit: { id: await work.git("rev-parse", "main") }, branchName, message });
    await work.git("fetch", "-q", node.urlOf(repository), "main");
    expect(await work.git("ls-tree", "FETCH_HEAD")).toBe("");
  });

  test("an empty repository gets the history of another one with the revert", async () => {
    await using source = await partedRepo(node);
    const repository = await node.create();
    const request = { repository, user, commit: { id: source.ours }, branchName, message };
    const { branchUpdate } = await node.call(method, { ...request, startRepository: source.repository });
    expect(branchUpdate).toMatchObject({ branchCreated: true, repoCreated: true });
    const { work } = source;
    await work.git("fetch", "-q", node.urlOf(repository), "main");
    expect(await work.git("log", "-1", "--format=%H %P", "FETCH_HEAD")).toBe(`${branchUpdate.commitId} ${source.ours}`);
    expect(await work.git("ls-tree", "--name-only", "FETCH_HEAD")).toBe("a");
  });

  test("conflicts, what is gone already, other ways and moved branches are refused", async () => {
    await using scene = await partedRepo(node, { more: (work) => work.commit("c", "changed\n") });
    const { work, repository, ours, theirs } = scene;
    const tip = await work.git("rev-parse", "main");
    const whole = { repository, user, commit: { id: tip }, branchName, message };
    const refused = status.FAILED_PRECONDITION;
    const moved = "update reference with hooks: reference update: reference does not point to expected object";
    for (const [change, code, text, detail] of [
      [
        { commit: { id: ours } },
        refused,
        "revert: there are conflicting files",
        error({ mergeConflict: { conflictingFiles: [bytes("c")] } }),
      ],
      [
        { commit: { id: theirs } },
        refused,
        "revert: could not apply because the result was empty",
        error({ error: "changesAlreadyApplied" }),
      ],
      [
        { commit: { id: theirs }, startBranchName: bytes("other") },
        refused,
        "revert: branch diverged",
        error({ notAncestor: { parentRevision: bytes(tip) } }),
      ],
      [{ expectedOldOid: ours }, status.INTERNAL, moved, { detail: undefined }],
      [{ commit: { id: "1".repeat(40) } }, status.NOT_FOUND, "revert commit lookup: commit not found", { detail: undefined }],
    ] as const) {
      expect(await node.failure(method, { ...whole, ...change })).toMatchObject({ code, message: text, ...detail });
    }
    expect(await scene.valueOf("refs/heads/main")).toBe(tip);
  });

  test("bad requests say what is missing, in this order", async () => {
    const repository = await node.create();
    for (const [request, text] of [
      [{}, "repository not set"],
      [{ repository }, "empty User"],
      [{ repository, user }, "empty Commit"],
      [{ repository, user, commit: { id: "x" } }, "empty BranchName"],
      [{ repository, user, commit: { id: "x" }, branchName }, "empty Message"],
      [{ repository, user, commit: { id: "x" }, branchName, message }, "resolve start ref: reference not found"],
    ] as const) {
      expect(await node.failure(method, request)).toMatchObject({ code: status.INVALID_ARGUMENT, message: text });
    }
  });
});
