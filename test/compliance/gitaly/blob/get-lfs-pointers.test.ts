import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";
import { createLfsRepo } from "../../../support/lfs/lfs-repo.ts";

const method = "gitaly.BlobService/GetLFSPointers";

onEachKindOfNode((node) => {
  test("the pointers among the given blobs; an object that does not exist is an error", async () => {
    const { work, pointers } = await createLfsRepo();
    await using _ = work;
    const repository = await node.publish(work);
    const blobIds = (await work.git("rev-parse", "main:one.bin", "main:long.bin", "main:no-size.bin", "main:two.bin", "main")).split("\n");
    expect(await node.messages(method, { repository, blobIds })).toEqual([{ lfsPointers: pointers }]);
    expect(await node.failure(method, { repository, blobIds: ["1".repeat(40)] })).toMatchObject({ code: status.NOT_FOUND });
    expect(await node.failure(method, { repository })).toMatchObject({ code: status.INVALID_ARGUMENT, message: "empty BlobIds" });
  });
});
