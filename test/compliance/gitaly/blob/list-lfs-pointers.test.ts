import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";
import { createLfsRepo } from "../../../support/lfs/lfs-repo.ts";

const method = "gitaly.BlobService/ListLFSPointers";

onEachKindOfNode((node) => {
  test("the pointers that revisions reach", async () => {
    const { work, pointers } = await createLfsRepo();
    await using _ = work;
    const repository = await node.publish(work);
    const list = (...revisions: string[]) => node.messages(method, { repository, revisions });
    const [all] = await list("--all");
    expect(all.lfsPointers).toHaveLength(2);
    expect(all.lfsPointers).toEqual(expect.arrayContaining([...pointers]));
    expect(await list("main", "--not", "main~")).toEqual([{ lfsPointers: [pointers[1]] }]);
    expect((await node.messages(method, { repository, revisions: ["main"], limit: 1 }))[0].lfsPointers).toHaveLength(1);
    expect(await node.failure(method, { repository })).toMatchObject({ code: status.INVALID_ARGUMENT, message: "missing revisions" });
  });
});
