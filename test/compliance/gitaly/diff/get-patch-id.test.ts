import { execFileSync } from "node:child_process";
import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { createChangedRepo } from "../../../support/git/changed-repo.ts";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";

const method = "gitaly.DiffService/GetPatchID";

onEachKindOfNode((node) => {
  test("the id of git patch-id, for trees and for single files", async () => {
    await using changed = await createChangedRepo();
    const { work, left, right } = changed;
    const repository = await node.publish(work);
    const ask = async (oldRevision: string, newRevision: string, contextFree = false) => {
      const revisions = { oldRevision: Buffer.from(oldRevision), newRevision: Buffer.from(newRevision) };
      return (await node.call(method, { repository, ...revisions, contextFree })).patchId;
    };
    const stock = async (...args: string[]) => {
      const input = Buffer.from(`${await work.git("diff", "--full-index", ...args)}\n`, "latin1");
      return execFileSync("git", ["patch-id", "--verbatim"], { input, cwd: work.dir }).toString().split(" ")[0];
    };
    expect(await ask(left, "main")).toBe(await stock(left, right));
    expect(await ask(left, "main", true)).toBe(await stock("-U0", left, right));
    expect(await ask(`${left}:changed.txt`, "main:changed.txt")).toBe(await stock(`${left}:changed.txt`, `${right}:changed.txt`));
    const failure = async (oldRevision: string, newRevision: string) =>
      (await node.failure(method, { repository, oldRevision: Buffer.from(oldRevision), newRevision: Buffer.from(newRevision) })).code;
    expect(await failure("", "main")).toBe(status.INVALID_ARGUMENT);
    expect(await failure("main", "main")).toBe(status.FAILED_PRECONDITION);
    expect(await failure("main", "main:none")).toBe(status.FAILED_PRECONDITION);
  });
});
