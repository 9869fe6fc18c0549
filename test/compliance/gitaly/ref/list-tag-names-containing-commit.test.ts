import { expect, test } from "vitest";
import { createRefRepo, listRefsWithGit } from "../../../support/git/ref-repo.ts";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";

const method = "gitaly.RefService/ListTagNamesContainingCommit";

onEachKindOfNode((node) => {
  test("the tags that git finds, also annotated ones", async () => {
    await using work = await createRefRepo();
    const repository = await node.publish(work);
    for (const revision of ["old", "main", "side"]) {
      const commitId = await work.git("rev-parse", revision);
      const expected = (await listRefsWithGit(work, ["refname:lstrip=2"], `--contains=${commitId}`, "refs/tags")).flat();
      const messages = await node.messages(method, { repository, commitId });
      expect(messages.flatMap(({ tagNames }) => tagNames.map(String))).toEqual(expected);
    }
  });
});
