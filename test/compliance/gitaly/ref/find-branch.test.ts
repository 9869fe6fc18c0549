import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { createRefRepo } from "../../../support/git/ref-repo.ts";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";

const method = "gitaly.RefService/FindBranch";

onEachKindOfNode((node) => {
  test("a branch by its short name, of any bytes; an empty response if there is none", async () => {
    await using work = await createRefRepo();
    const repository = await node.publish(work);
    const find = async (name: string) => (await node.call(method, { repository, name: Buffer.from(name, "latin1") })).branch;
    expect(await find("old")).toMatchObject({ name: Buffer.from("old"), targetCommit: { id: await work.git("rev-parse", "old") } });
    expect((await find("\xc2x")).name).toEqual(Buffer.from("\xc2x", "latin1"));
    for (const name of ["none", "refs/heads/old", "v1.9", "none*", "a b"]) expect(await find(name)).toBeNull();
    const several = { repository, name: Buffer.from("ol*") };
    expect(await node.failure(method, several)).toMatchObject({
      code: status.INVALID_ARGUMENT,
      message: expect.stringContaining("reference is ambiguous"),
    });
    const message = "Branch name cannot be empty";
    expect(await node.failure(method, { repository })).toMatchObject({ code: status.INVALID_ARGUMENT, message });
  });
});
