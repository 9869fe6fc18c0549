import { createHash } from "node:crypto";
import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";

const method = "gitaly_gossip.v1.ClusterService/FindMissingLfsObjects";
const oids = Array.from({ length: 20 }, (_, at) => createHash("sha256").update(`${at}`).digest("hex"));

onEachKindOfNode((node) => {
  test("the objects that the repository lacks are listed, and bad requests are refused", async () => {
    const repository = await node.create();
    await node.call("gitaly_gossip.v1.ClusterService/UploadLfsObject", [{ repository, oid: oids[17], size: "2", data: Buffer.from("17") }]);
    expect(await node.call(method, { repository, oids })).toEqual({ oids: oids.toSpliced(17, 1) });
    for (const bad of [["../x"], Array.from({ length: 1001 }, () => oids[0])]) {
      expect(await node.failure(method, { repository, oids: bad })).toMatchObject({ code: status.INVALID_ARGUMENT });
    }
    expect(await node.failure(method, { repository: { ...repository, relativePath: "none.git" }, oids })).toMatchObject({
      code: status.NOT_FOUND,
    });
  });
});
