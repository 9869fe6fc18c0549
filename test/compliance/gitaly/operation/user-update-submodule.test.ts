import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { TempRepo } from "../../../support/git/temp-repo.ts";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";
import { jane } from "../../../support/grpc/operation-user.ts";

const method = "gitaly.OperationService/UserUpdateSubmodule";
const bytes = (text: string) => Buffer.from(text, "latin1");
const [one, two] = ["1".repeat(40), "2".repeat(40)];
/** Who commits in `TempRepo`, and when. */
const committer = { ...jane, name: bytes("Committer"), email: bytes("committer@example.com"), timezone: "" };

/** A repository with submodules and a file. */
async function withSubmodules(): Promise<TempRepo> {
  const work = await TempRepo.create();
  await work.git("update-index", "--add", "--cacheinfo", `160000,${one},lib`, "--cacheinfo", `160000,${one},deep/er/lib`);
  await work.commit("file", "x");
  return work;
}

onEachKindOfNode((node) => {
  test("a submodule gets another commit, wherever it is", async () => {
    await using work = await withSubmodules();
    const repository = await node.publish(work);
    const request = { repository, user: committer, branch: bytes("main"), timestamp: { seconds: 1_700_000_000 } };
    for (const path of ["lib", "deep/er/lib"]) {
      const { branchUpdate } = await node.call(method, {
        ...request,
        submodule: bytes(path),
        commitSha: two,
        commitMessage: bytes("Newer\n"),
      });
      await work.git("update-index", "--cacheinfo", `160000,${two},${path}`);
      await work.git("-c", "user.name=Committer", "commit", "-q", "--author=Committer <committer@example.com>", "-m", "Newer");
      expect(branchUpdate).toMatchObject({ commitId: await work.git("rev-parse", "HEAD"), branchCreated: false, repoCreated: false });
    }
  });

  test("what is no submodule, or is at that commit already, is named", async () => {
    await using work = await withSubmodules();
    const repository = await node.publish(work);
    const request = { repository, user: jane, branch: bytes("main"), commitMessage: bytes("x"), commitSha: two };
    for (const [path, sha, errorType, message] of [
      ["../x", two, "ERROR_TYPE_INVALID_PATH", "Invalid submodule path"],
      ["file", two, "ERROR_TYPE_INVALID_PATH", "Invalid submodule path"],
      ["no/such", two, "ERROR_TYPE_INVALID_PATH", "Invalid submodule path"],
      ["deep", two, "ERROR_TYPE_INVALID_PATH", "Invalid submodule path"],
      ["lib", one, "ERROR_TYPE_PATH_EXISTS", `The submodule lib is already at ${one}`],
    ] as const) {
      expect(await node.failure(method, { ...request, submodule: bytes(path), commitSha: sha })).toMatchObject({
        ...{ code: status.INVALID_ARGUMENT, message },
        detail: { type: "gitaly.UserUpdateSubmoduleError", message: { pathError: { path: bytes(path), errorType } } },
      });
    }
    const stale = { ...request, submodule: bytes("lib"), expectedOldOid: await work.git("rev-parse", "HEAD^{tree}") };
    expect(await node.failure(method, stale)).toMatchObject({
      ...{ code: status.FAILED_PRECONDITION, message: "reference update: reference does not point to expected object" },
      detail: { message: { referenceUpdate: { referenceName: bytes("refs/heads/main") } } },
    });
  });

  test("bad requests say what is wrong, in this order", async () => {
    const repository = await node.create();
    const whole = { repository, user: jane, branch: bytes("main"), submodule: bytes("lib"), commitMessage: bytes("x"), commitSha: two };
    const { FAILED_PRECONDITION, INVALID_ARGUMENT } = status;
    for (const [fields, code, message] of [
      [{ repository: null, user: null }, INVALID_ARGUMENT, "repository not set"],
      [{ user: null, commitSha: "" }, INVALID_ARGUMENT, "empty User"],
      [{ commitSha: "", branch: bytes("") }, INVALID_ARGUMENT, "empty CommitSha"],
      [{ commitSha: "foobar", branch: bytes("") }, INVALID_ARGUMENT, "invalid CommitSha"],
      [{ branch: bytes(""), submodule: bytes("") }, INVALID_ARGUMENT, "empty Branch"],
      [{ submodule: bytes(""), commitMessage: bytes("") }, INVALID_ARGUMENT, "empty Submodule"],
      [{ commitMessage: bytes("") }, INVALID_ARGUMENT, "empty CommitMessage"],
      [{}, FAILED_PRECONDITION, "Repository is empty"],
    ] as const) {
      expect(await node.failure(method, { ...whole, ...fields })).toMatchObject({ code, message });
    }
    await using work = await withSubmodules();
    const published = await node.publish(work);
    const absent = { ...whole, repository: published, branch: bytes("no") };
    expect(await node.failure(method, absent)).toMatchObject({ code: INVALID_ARGUMENT, message: "Cannot find branch" });
  });
});
