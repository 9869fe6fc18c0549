import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { createRefRepo, listRefsWithGit } from "../../../support/git/ref-repo.ts";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";

const method = "gitaly.RefService/ListBranchNamesContainingCommit";

onEachKindOfNode((node) => {
  test.each(["sha1", "sha256"] as const)("the branches that git finds (%s)", async (objectFormat) => {
    await using work = await createRefRepo(objectFormat);
    const repository = await node.publish(work);
    const list = async (commitId: string, limit = 0) =>
      (await node.messages(method, { repository, commitId, limit })).flatMap(({ branchNames }) =>
        branchNames.map((name: Buffer) => name.toString("latin1")),
      );
    for (const revision of ["old", "main", "side"]) {
      const commitId = await work.git("rev-parse", revision);
      const expected = (await listRefsWithGit(work, ["refname:lstrip=2"], `--contains=${commitId}`, "refs/heads")).flat();
      expect(expected.length).toBeGreaterThan(0);
      expect(await list(commitId)).toEqual(expected);
      expect(await list(commitId, 1)).toEqual(expected.slice(0, 1));
    }
    for (const commitId of ["", "main", "abcd"]) {
      expect(await node.failure(method, { repository, commitId })).toMatchObject({ code: status.INVALID_ARGUMENT });
    }
    const missing = "1".repeat(objectFormat === "sha1" ? 40 : 64);
    expect(await node.failure(method, { repository, commitId: missing })).toMatchObject({ code: status.NOT_FOUND });
  });
});
