import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { createChangedRepo } from "../../../support/git/changed-repo.ts";
import { type Message, onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";

const method = "gitaly.DiffService/DiffStats";

onEachKindOfNode((node) => {
  test("the changed lines of each file, as git counts them", async () => {
    await using changed = await createChangedRepo();
    const { work, left, right } = changed;
    const repository = await node.publish(work);
    const [{ stats }] = await node.messages(method, { repository, leftCommitId: left, rightCommitId: right });
    const lines = stats.map(({ additions, deletions, path, oldPath }: Message) => {
      const paths = oldPath.length > 0 ? `\0${oldPath.toString("latin1")}\0${path.toString("latin1")}` : path.toString("latin1");
      return `${additions}\t${deletions}\t${paths}\0`;
    });
    const expected = await work.git("diff", "--numstat", "-z", left, right);
    expect(lines.join("")).toBe(expected.replace("-\t-\t", "0\t0\t"));
    expect(expected).toContain("\0dir/old name.txt\0dir/new b name.txt\0");
  });

  test("errors", async () => {
    const repository = await node.create();
    expect(await node.failure(method, { repository, rightCommitId: "a" })).toMatchObject({ code: status.INVALID_ARGUMENT });
    const missing = { repository, leftCommitId: "a", rightCommitId: "b" };
    expect(await node.failure(method, missing)).toMatchObject({ code: status.FAILED_PRECONDITION });
    const unknown = { storageName: "default", relativePath: "none.git" };
    expect(await node.failure(method, { repository: unknown })).toMatchObject({ code: status.NOT_FOUND });
  });
});
