import { expect, test } from "vitest";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";
import { createLfsRepo } from "../../../support/lfs/lfs-repo.ts";

const method = "gitaly.BlobService/ListAllLFSPointers";

onEachKindOfNode((node) => {
  test("all pointers, also one that no branch reaches any more", async () => {
    const { work, pointers } = await createLfsRepo();
    await using _ = work;
    const repository = await node.publish(work);
    await work.git("push", "-q", node.urlOf(repository), "+main~:refs/heads/main");
    const [{ lfsPointers }] = await node.messages(method, { repository });
    expect(lfsPointers).toHaveLength(2);
    expect(lfsPointers).toEqual(expect.arrayContaining([...pointers]));
    expect((await node.messages(method, { repository, limit: 1 }))[0].lfsPointers).toHaveLength(1);
  });
});
