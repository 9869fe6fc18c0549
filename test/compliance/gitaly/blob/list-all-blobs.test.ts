import { expect, test } from "vitest";
import { createTreeRepo } from "../../../support/git/tree-repo.ts";
import { type Message, onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";

const method = "gitaly.BlobService/ListAllBlobs";

onEachKindOfNode((node) => {
  test("all blobs, as git counts them, also those that no branch reaches any more", async () => {
    await using work = await createTreeRepo();
    const repository = await node.publish(work);
    const all = await work.git("cat-file", "--batch-all-objects", "--batch-check=%(objecttype) %(objectname) %(objectsize)");
    const expected = all.split("\n").flatMap((line) => /^blob (.*)$/.exec(line)?.[1] ?? []);
    const other = await work.git("commit-tree", "-m", "Another tree", "main:odd");
    await work.git("push", "-q", node.urlOf(repository), `+${other}:refs/heads/main`);
    const list = async (more: object): Promise<Message[]> =>
      (await node.messages(method, { repository, ...more })).flatMap(({ blobs }) => blobs);
    expect((await list({})).map(({ oid, size }) => `${oid} ${size}`).sort()).toEqual(expected);
    expect((await list({ limit: 2, bytesLimit: 1 })).map(({ data }) => data.length <= 1)).toEqual([true, true]);
    expect(await node.messages(method, { repository: await node.create() })).toEqual([]);
  });
});
