import { status } from "@grpc/grpc-js";
import { afterAll, expect, test } from "vitest";
import { type Message, onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";
import { PublishedHistory } from "../../../support/grpc/published-history.ts";

const method = "gitaly.CommitService/ListCommitsByRefName";

onEachKindOfNode((node) => {
  const history = new PublishedHistory(node);
  afterAll(() => history.remove());

  test("the commit of each ref, under the name that was asked for", async () => {
    const { work, commits } = await history.get();
    // The arguments of git are UTF-8 here, and these bytes are too.
    const odd = Buffer.from("refs/heads/\u00e9");
    await work.git("update-ref", String(odd), commits.odd);
    const repository = await node.publish(work);
    const refNames = [Buffer.from("side"), Buffer.from("refs/tags/v1"), Buffer.from("none"), Buffer.from("HEAD"), odd];
    const [{ commitRefs }] = await node.messages(method, { repository, refNames });
    expect(commitRefs.map(({ refName, commit }: Message) => [refName.toString("latin1"), commit.id])).toEqual([
      ["side", commits.side],
      ["refs/tags/v1", commits.odd],
      ["HEAD", commits.renamed],
      [odd.toString("latin1"), commits.odd],
    ]);
    expect(await node.failure(method, { repository, refNames: [Buffer.from("-x")] })).toMatchObject({ code: status.INVALID_ARGUMENT });
  });
});
