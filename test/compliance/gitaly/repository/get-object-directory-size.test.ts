import { randomBytes } from "node:crypto";
import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { TempRepo } from "../../../support/git/temp-repo.ts";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";

const method = "gitaly.RepositoryService/GetObjectDirectorySize";

onEachKindOfNode((node) => {
  test("is the size of the objects in KiB", async () => {
    await using work = await TempRepo.create();
    await work.commit("a", randomBytes(100 * 1024));
    const repository = await node.publish(work);
    // The pack's index takes a little over 1 KiB.
    expect(await node.call(method, { repository })).toEqual({ size: "101" });
    expect(await node.call(method, { repository: await node.create() })).toEqual({ size: "0" });
    expect((await node.failure(method, { repository: { ...repository, gitObjectDirectory: "../.." } })).code).toBe(
      status.FAILED_PRECONDITION,
    );
  });
});
