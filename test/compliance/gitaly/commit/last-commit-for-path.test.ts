import { status } from "@grpc/grpc-js";
import { afterAll, expect, test } from "vitest";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";
import { PublishedHistory } from "../../../support/grpc/published-history.ts";

const method = "gitaly.CommitService/LastCommitForPath";

onEachKindOfNode((node) => {
  const history = new PublishedHistory(node);
  afterAll(() => history.remove());

  test.each(["dir/a", "dir/b", "dir", "new name.txt", "file.txt", ".", "*.txt", "dir/../dir/a"])(
    "the last commit that changed %s, as git finds it",
    async (path) => {
      const { work, repository } = await history.get();
      const request = { repository, revision: Buffer.from("main"), path: Buffer.from(path) };
      expect((await node.call(method, request)).commit.id).toBe(await work.git("log", "-1", "--format=%H", "main", "--", path));
    },
  );

  test("no path stands for the root; with literal paths, a wildcard is a plain character", async () => {
    const { repository, commits } = await history.get();
    const request = { repository, revision: Buffer.from("main") };
    for (const path of ["", "/"])
      expect((await node.call(method, { ...request, path: Buffer.from(path) })).commit.id).toBe(commits.renamed);
    const wildcard = { ...request, path: Buffer.from("*.txt") };
    expect((await node.call(method, { ...wildcard, globalOptions: { literalPathspecs: true } })).commit).toBeNull();
    expect((await node.call(method, { ...wildcard, literalPathspec: true })).commit).toBeNull();
  });

  test("an unknown path or revision has no commit; a path outside is an error", async () => {
    const { repository } = await history.get();
    const request = { repository, revision: Buffer.from("main"), path: Buffer.from("a") };
    expect((await node.call(method, request)).commit).toBeNull();
    expect((await node.call(method, { ...request, revision: Buffer.from("none") })).commit).toBeNull();
    for (const path of ["/etc", "../x", "dir/../../x"]) {
      expect(await node.failure(method, { ...request, path: Buffer.from(path) })).toMatchObject({ code: status.INVALID_ARGUMENT });
    }
  });
});
