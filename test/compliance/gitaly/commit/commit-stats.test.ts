import { status } from "@grpc/grpc-js";
import { afterAll, expect, test } from "vitest";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";
import { PublishedHistory } from "../../../support/grpc/published-history.ts";

const method = "gitaly.CommitService/CommitStats";

onEachKindOfNode((node) => {
  const history = new PublishedHistory(node);
  afterAll(() => history.remove());

  test.each(["first", "odd", "side", "merge", "renamed"] as const)("the changes of the commit %s, as git counts them", async (which) => {
    const { work, repository, commits } = await history.get();
    const oid = commits[which];
    const parent = which === "first" ? await work.git("hash-object", "-t", "tree", "/dev/null") : `${oid}^`;
    const text = await work.git("diff", "--shortstat", parent, oid);
    const count = (word: string) => Number(new RegExp(`(\\d+) ${word}`).exec(text)?.[1] ?? 0);
    const expected = { oid, additions: count("insertion"), deletions: count("deletion"), files: count("file") };
    expect(expected.files).toBe({ first: 3, odd: 1, side: 1, merge: 1, renamed: 1 }[which]);
    expect(await node.call(method, { repository, revision: Buffer.from(oid) })).toEqual(expected);
  });

  test("errors", async () => {
    const { repository } = await history.get();
    expect(await node.failure(method, { repository })).toMatchObject({ code: status.INVALID_ARGUMENT });
    expect(await node.failure(method, { repository, revision: Buffer.from("none") })).toMatchObject({ code: status.INTERNAL });
    const missing = { storageName: "default", relativePath: "none.git" };
    expect(await node.failure(method, { repository: missing })).toMatchObject({ code: status.NOT_FOUND });
  });
});
