import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { createChangedRepo } from "../../../support/git/changed-repo.ts";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";

const method = "gitaly.DiffService/CommitDelta";

onEachKindOfNode((node) => {
  test.each(["sha1", "sha256"] as const)("the changed files, as git lists them (%s)", async (objectFormat) => {
    await using changed = await createChangedRepo(objectFormat);
    const { work, left, right } = changed;
    const request = { repository: await node.publish(work), leftCommitId: left, rightCommitId: right };
    const [{ deltas }] = await node.messages(method, request);
    const lines = deltas.map(
      (one: { fromPath: Buffer; toPath: Buffer; fromId: string; toId: string; oldMode: number; newMode: number }) => {
        const modes = [one.oldMode, one.newMode].map((mode) => mode.toString(8).padStart(6, "0"));
        return [...modes, one.fromId, one.toId, one.fromPath.toString("latin1"), one.toPath.toString("latin1")].join(" ");
      },
    );
    const zero = "0".repeat(left.length);
    const expected = (await work.git("diff", "--raw", "--no-abbrev", "-z", left, right)).matchAll(
      /:(\d+) (\d+) (\w+) (\w+) (\w)\d*\0([^\0]*)\0(?:([^\0:][^\0]*)\0)?/g,
    );
    const stock = Array.from(expected).flatMap(([, oldMode, newMode, from, to, kind, path, newPath = path]) =>
      kind === "T"
        ? [`${oldMode} 000000 ${from} ${zero} ${path} ${path}`, `000000 ${newMode} ${zero} ${to} ${path} ${path}`]
        : [`${oldMode} ${newMode} ${from} ${to} ${path} ${newPath}`],
    );
    expect(lines).toEqual(stock);
    expect(lines).toHaveLength(11);
    const [some] = await node.messages(method, { ...request, paths: [Buffer.from("dir")] });
    expect(some.deltas).toHaveLength(1);
    expect(await node.messages(method, { ...request, rightCommitId: left })).toEqual([]);
  });

  test("errors", async () => {
    const repository = await node.create();
    const failure = (fields: object) => node.failure(method, { repository, leftCommitId: "a", rightCommitId: "b", ...fields });
    expect(await failure({ leftCommitId: "" })).toMatchObject({ code: status.INVALID_ARGUMENT });
    expect(await failure({})).toMatchObject({ code: status.FAILED_PRECONDITION });
    expect(await failure({ repository: null })).toMatchObject({ code: status.INVALID_ARGUMENT });
  });
});
