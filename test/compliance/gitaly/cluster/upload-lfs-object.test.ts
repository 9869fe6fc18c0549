import { createHash } from "node:crypto";
import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";

const method = "gitaly_gossip.v1.ClusterService/UploadLfsObject";
const oid = createHash("sha256").update("abc").digest("hex");

onEachKindOfNode((node) => {
  test("an object is stored only if its content matches", async () => {
    const repository = await node.create();
    const upload = (rest: string, id = oid) => [{ repository, oid: id, size: "3", data: Buffer.from("a") }, { data: Buffer.from(rest) }];
    const download = () => fetch(`${node.urlOf(repository)}/info/lfs/objects/${oid}`);
    for (const requests of [upload("bx"), upload("b"), upload("bcd"), upload("bc", "../x")]) {
      expect(await node.failure(method, requests)).toMatchObject({ code: status.INVALID_ARGUMENT });
    }
    expect((await download()).status).toBe(404);
    await node.call(method, upload("bc"));
    expect(await (await download()).text()).toBe("abc");
  });

  test("an object for which the disk has no space is refused before its content arrives", async () => {
    const failure = await node.failure(method, [{ repository: await node.create(), oid, size: String(2 ** 52) }]);
    expect(failure).toMatchObject({ code: status.RESOURCE_EXHAUSTED, message: expect.stringContaining("no space") });
  });
});
