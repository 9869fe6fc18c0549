import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { type ServiceError, status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { partedRepo } from "../../../support/git/parted-repo.ts";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";
import { jane as user } from "../../../support/grpc/operation-user.ts";

const method = "gitaly.OperationService/UserMergeBranch";
const bytes = (text: string) => Buffer.from(text, "latin1");
const [branch, message] = [bytes("main"), bytes("Merge it")];
const timestamp = { seconds: 12, nanos: 34 };
const apply = { apply: true };

onEachKindOfNode((node) => {
  test.each(["sha1", "sha256"] as const)("a merge is the commit that stock git makes (%s)", async (objectFormat) => {
    await using scene = await partedRepo(node, { objectFormat });
    const { work, repository, ours, theirs } = scene;
    const request = { repository, user, branch, commitId: theirs, message, timestamp };
    const [made, moved] = await node.messages(method, [request, apply], { betweenTurns: () => scene.valueOf("refs/heads/main") });
    expect(moved.branchUpdate).toMatchObject({ commitId: made.commitId, repoCreated: false, branchCreated: false });
    expect(await scene.valueOf("refs/heads/main")).toBe(made.commitId);
    await work.git("fetch", "-q", node.urlOf(repository), "main");
    await work.git("merge", "-q", "--no-edit", "other");
    const tree = await work.git("rev-parse", "HEAD^{tree}");
    const jane = "Jane Doe <janedoe@gitlab.com> 12 +0800";
    expect(await work.git("cat-file", "commit", made.commitId)).toBe(
      `tree ${tree}\nparent ${ours}\nparent ${theirs}\nauthor ${jane}\ncommitter ${jane}\n\nMerge it`,
    );
  });

  test("a squash has one parent, and a merge that changes nothing is a commit all the same", async () => {
    await using scene = await partedRepo(node);
    const { work, repository, ours, theirs } = scene;
    const request = { repository, user, branch, commitId: theirs, message, squash: true };
    const [squashed] = await node.messages(method, [request, apply]);
    const [again] = await node.messages(method, [{ ...request, squash: false }, apply]);
    await work.git("fetch", "-q", node.urlOf(repository), "main");
    const parts = (commit: string) => work.git("log", "-1", "--format=%P %T", commit);
    const tree = await work.git("merge-tree", "--write-tree", "main", "other");
    expect(await parts(squashed.commitId)).toBe(`${ours} ${tree}`);
    expect(await parts(again.commitId)).toBe(`${squashed.commitId} ${theirs} ${tree}`);
  });

  test("many merged files arrive as stock git merges them", async () => {
    await using scene = await partedRepo(node, {
      more: async (work) => {
        const write = async (change: (text: string) => string) => {
          for (let at = 0; at < 300; at++) await writeFile(join(work.dir, `f${at}`), change(`${at}\n2\n3\n4\n5\n`));
          await work.git("add", ".");
          await work.git("commit", "-q", "-m", "x");
        };
        await write((text) => text);
        await work.git("branch", "-f", "other");
        await write((text) => `top\n${text}`);
        await work.git("checkout", "-q", "other");
        await write((text) => `${text}bottom\n`);
      },
    });
    const { work, repository } = scene;
    const [made] = await node.messages(method, [
      { repository, user, branch, commitId: await work.git("rev-parse", "other"), message },
      apply,
    ]);
    await work.git("fetch", "-q", node.urlOf(repository), "main");
    expect(await work.git("rev-parse", `${made.commitId}^{tree}`)).toBe(await work.git("merge-tree", "--write-tree", "main", "other"));
  });

  test("the branch stays where it is unless the client agrees", async () => {
    await using scene = await partedRepo(node);
    const request = { repository: scene.repository, user, branch, commitId: scene.theirs, message };
    const aborted = { code: status.FAILED_PRECONDITION, message: "merge aborted by client" };
    expect(await node.failure(method, [request, { apply: false }])).toMatchObject(aborted);
    expect(await node.failure(method, [request, {}])).toMatchObject(aborted);
    expect(await node.failure(method, [request])).toMatchObject({ code: status.INTERNAL, message: "EOF" });
    expect(await scene.valueOf("refs/heads/main")).toBe(scene.ours);
  });

  test("a push between the two requests stays, and the merge is refused", async () => {
    await using scene = await partedRepo(node);
    const { work, repository, ours, theirs } = scene;
    const pushed = await work.commit("d", "meanwhile\n");
    const betweenTurns = () => work.git("push", "-q", node.urlOf(repository), "main");
    const failed = await node.failure(method, [{ repository, user, branch, commitId: theirs, message }, apply], { betweenTurns });
    expect(failed).toMatchObject({
      code: status.FAILED_PRECONDITION,
      message: "reference update: reference does not point to expected object",
      detail: {
        type: "gitaly.UserMergeBranchError",
        message: { referenceUpdate: { referenceName: bytes("refs/heads/main"), oldOid: ours } },
      },
    });
    expect(await scene.valueOf("refs/heads/main")).toBe(pushed);
  });

  test("a push to another branch does not disturb a merge", async () => {
    await using scene = await partedRepo(node);
    const { work, repository, theirs } = scene;
    const betweenTurns = () => work.git("push", "-q", node.urlOf(repository), "main:refs/heads/third");
    const [made] = await node.messages(method, [{ repository, user, branch, commitId: theirs, message }, apply], { betweenTurns });
    expect(await scene.valueOf("refs/heads/main")).toBe(made.commitId);
    expect(await scene.valueOf("refs/heads/third")).toBe(scene.ours);
  });

  test("of merges and pushes at the same moment, each that is acknowledged stays", async () => {
    const names = ["p", "q", "r", "s"];
    await using scene = await partedRepo(node, {
      more: async (work) => {
        for (const name of names) {
          await work.git("checkout", "-q", "-b", name, "main~1");
          await work.commit(`file ${name}`, name);
        }
        await work.git("checkout", "-q", "main");
      },
    });
    const { work, repository } = scene;
    const merge = async (name: string) => {
      const request = { repository, user, branch, commitId: await work.git("rev-parse", name), message };
      const [made] = await node.messages(method, [request, apply]).catch((error: ServiceError) => {
        expect(error.details).toBe("reference update: reference does not point to expected object");
        return [undefined];
      });
      return made?.commitId as string | undefined;
    };
    const push = (name: string) => work.git("push", "-q", node.urlOf(repository), `${name}:refs/heads/copy-${name}`);
    const [merged] = await Promise.all([Promise.all(names.map(merge)), Promise.all(names.map(push))]);
    const acknowledged = merged.filter((commit) => commit !== undefined);
    expect(acknowledged).not.toEqual([]);
    await work.git("fetch", "-q", node.urlOf(repository), "main");
    const history = (await work.git("rev-list", "FETCH_HEAD")).split("\n");
    expect(history).toEqual(expect.arrayContaining(acknowledged));
    for (const name of names) expect(await scene.valueOf(`refs/heads/copy-${name}`)).toBe(await work.git("rev-parse", name));
  });

  test("files that both sides have changed are listed", async () => {
    await using scene = await partedRepo(node, {
      more: async (work) => {
        await work.commit("b", "mine\n");
        await work.commit("x\xe4", "mine\n");
        await work.git("checkout", "-q", "other");
        await work.commit("x\xe4", "yours\n");
        await work.git("checkout", "-q", "main");
      },
    });
    const { work, repository } = scene;
    const [ours, theirs] = [await work.git("rev-parse", "main"), await work.git("rev-parse", "other")];
    const conflictingFiles = (await work.tryGit("merge-tree", "--write-tree", "-z", "--name-only", "--no-messages", "main", "other"))
      .stdout;
    expect(await node.failure(method, [{ repository, user, branch, commitId: theirs, message }])).toMatchObject({
      code: status.FAILED_PRECONDITION,
      message: "merging commits: merge: there are conflicting files",
      detail: {
        type: "gitaly.UserMergeBranchError",
        message: {
          mergeConflict: {
            conflictingFiles: conflictingFiles.split("\0").slice(1, -1).map(bytes),
            conflictingCommitIds: [ours, theirs],
          },
        },
      },
    });
  });

  test("an expected commit becomes the first parent, and the branch must be there", async () => {
    await using scene = await partedRepo(node);
    const { work, repository, ours, theirs } = scene;
    const request = { repository, user, branch, commitId: theirs, message };
    const [made] = await node.messages(method, [{ ...request, expectedOldOid: ours }, apply]);
    const failed = await node.failure(method, [{ ...request, expectedOldOid: ours }, apply]);
    expect(failed.message).toBe("reference update: reference does not point to expected object");
    expect(await scene.valueOf("refs/heads/main")).toBe(made.commitId);
    await work.git("fetch", "-q", node.urlOf(repository), "main");
    expect(await work.git("rev-parse", "FETCH_HEAD^1")).toBe(ours);
  });

  test("bad requests say what is wrong, in this order", async () => {
    await using scene = await partedRepo(node);
    const { repository, theirs } = scene;
    const whole = { repository, user, branch, commitId: theirs, message };
    const none = bytes("");
    for (const [change, code, text] of [
      [{ user: null, branch: none }, status.INVALID_ARGUMENT, "empty user"],
      [{ user: { ...user, email: none, name: none } }, status.INVALID_ARGUMENT, "empty user email"],
      [{ user: { ...user, name: none }, branch: none }, status.INVALID_ARGUMENT, "empty user name"],
      [{ branch: none, commitId: "" }, status.INVALID_ARGUMENT, "empty branch name"],
      [{ commitId: "", message: none }, status.INVALID_ARGUMENT, "empty commit ID"],
      [{ message: none, expectedOldOid: "x" }, status.INVALID_ARGUMENT, "empty message"],
      [
        { expectedOldOid: "1".repeat(40), branch: bytes("x") },
        status.INVALID_ARGUMENT,
        "cannot resolve expected old object ID: reference not found",
      ],
      [{ branch: bytes("refs/heads/main") }, status.NOT_FOUND, "reference not found"],
      [{ user: { ...user, timezone: "Moon/Base" } }, status.INVALID_ARGUMENT, "unknown time zone Moon/Base"],
      [{ commitId: "1".repeat(40) }, status.INTERNAL, `merge: no commit "${"1".repeat(40)}"`],
    ] as const) {
      expect(await node.failure(method, [{ ...whole, ...change }])).toMatchObject({ code, message: text });
    }
  });
});
