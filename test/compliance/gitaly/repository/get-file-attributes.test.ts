import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { TempRepo } from "../../../support/git/temp-repo.ts";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";

const method = "gitaly.RepositoryService/GetFileAttributes";

onEachKindOfNode((node) => {
  test("what .gitattributes says, as git reads it", async () => {
    await using work = await TempRepo.create();
    await work.commit(".gitattributes", "*.bin binary\n*.txt text eol=lf\n/docs/** linguist-documentation\n");
    const repository = await node.publish(work);
    const attributes = ["text", "eol", "diff", "linguist-documentation"];
    const paths = ["a.bin", "docs/a/b.txt", "other"];
    const lines = (await work.git("check-attr", "--cached", ...attributes, "--", ...paths)).split("\n").map((line) => line.split(": "));
    const expected = lines.filter(([, , value]) => value !== "unspecified").map(([path, attribute, value]) => ({ path, attribute, value }));
    expect(expected).toHaveLength(5);
    const ask = { repository, revision: Buffer.from("main"), attributes, paths };
    expect((await node.call(method, ask)).attributeInfos).toEqual(expected);
    const code = status.INVALID_ARGUMENT;
    expect(await node.failure(method, { ...ask, revision: Buffer.alloc(0) })).toMatchObject({ code, message: "revision is required" });
    expect(await node.failure(method, { ...ask, paths: [] })).toMatchObject({ code, message: "file paths are required" });
    expect(await node.failure(method, { ...ask, attributes: [] })).toMatchObject({ code, message: "attributes are required" });
    const many = Array(500).fill("text");
    expect(await node.failure(method, { ...ask, paths: many, attributes: many })).toMatchObject({ code: status.RESOURCE_EXHAUSTED });
    expect(await node.failure(method, { ...ask, revision: Buffer.from("none") })).toMatchObject({ code: status.NOT_FOUND });
  });
});
