import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";

const method = "gitaly.RepositoryService/ObjectFormat";

onEachKindOfNode((node) => {
  test("the format with which a repository was created", async () => {
    for (const objectFormat of ["OBJECT_FORMAT_SHA1", "OBJECT_FORMAT_SHA256"]) {
      expect(await node.call(method, { repository: await node.create({ objectFormat }) })).toEqual({ format: objectFormat });
    }
    const missing = { storageName: "default", relativePath: "none.git" };
    expect(await node.failure(method, { repository: missing })).toMatchObject({ code: status.NOT_FOUND });
    expect(await node.failure(method, {})).toMatchObject({ code: status.INVALID_ARGUMENT, message: "repository not set" });
  });
});
