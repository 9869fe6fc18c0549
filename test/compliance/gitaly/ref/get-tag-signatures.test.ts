import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { createRefRepo, signature } from "../../../support/git/ref-repo.ts";
import { type Message, onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";

const method = "gitaly.RefService/GetTagSignatures";

onEachKindOfNode((node) => {
  test("the signature of a tag, and what was signed", async () => {
    await using work = await createRefRepo();
    const repository = await node.publish(work);
    const list = async (...tagRevisions: string[]): Promise<Message[]> =>
      (await node.messages(method, { repository, tagRevisions })).flatMap(({ signatures }) => signatures);
    const [tagId, unsignedId] = (await work.git("rev-parse", "signed", "annotated")).split("\n");
    const content = await work.git("cat-file", "tag", "signed");
    const [signed, unsigned] = await list("signed", unsignedId as string);
    expect(signed).toEqual({
      tagId,
      signature: Buffer.from(signature.trimEnd()),
      content: Buffer.from(content.slice(0, content.indexOf("-----BEGIN"))),
    });
    expect(unsigned).toMatchObject({ tagId: unsignedId, signature: Buffer.alloc(0) });
    expect((await list("--tags")).map(({ tagId }) => tagId)).toHaveLength(5);
    expect(await list("main")).toEqual([]);
    expect(await node.failure(method, { repository })).toMatchObject({ code: status.INVALID_ARGUMENT, message: "missing revisions" });
  });
});
