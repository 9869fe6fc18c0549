import { createHash } from "node:crypto";
import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { CodedError } from "../../../../src/base/index.ts";
import { forUsersOfEachNode } from "../../../support/cli/user-scene.ts";

const method = "gitaly_gossip.v1.ClusterService/RemoveUnchangedRepository";
const exists = "gitaly.RepositoryService/RepositoryExists";
const sha256 = (text: string) => createHash("sha256").update(text).digest("hex");

forUsersOfEachNode((open) => {
  test("a repository is removed only with the digest of its refs", async () => {
    await using scene = await open();
    const { node, user } = scene;
    const work = await scene.init("work", { a: "a" });
    const repository = await scene.publish(work);
    expect((await node.failure(method, { repository })).code).toBe(status.INVALID_ARGUMENT);
    expect((await node.failure(method, { repository, refsDigest: sha256("") })).code).toBe(status.FAILED_PRECONDITION);
    await node.call(method, { repository, refsDigest: sha256(`${(await user.git(work, "rev-parse", "main")).trim()} refs/heads/main\n`) });
    expect(await node.call(exists, { repository })).toEqual({ exists: false });
  });

  test.each([
    ["nothing happens", false, "disk"],
    ["somebody pushes", true, "others have written to it"],
    ["the node is of an earlier release", true, "earlier release"],
  ])("a failed import removes its repository or keeps it: %s before the removal", async (event, stays, message) => {
    await using scene = await open();
    const { node, user } = scene;
    const work = await scene.init("work", { ".gitattributes": "*.bin filter=lfs -text\n", "a.bin": "a" });
    const repository = scene.newName();
    const result = await scene.repoWith(
      (real) => ({
        uploadLfsObject: () => Promise.reject(new CodedError("limit_exceeded", "the disk is full")),
        async removeUnchangedRepository(request, options) {
          if (event.includes("earlier")) throw new CodedError("not_built_yet", "unknown method");
          if (event.includes("pushes")) await user.git(work, "push", "-q", node.urlOf(repository), "main:theirs");
          return await real.removeUnchangedRepository(request, options);
        },
      }),
      ...["import", work, "--as", repository.relativePath],
    );
    expect(result).toMatchObject({ code: 1, stderr: expect.stringContaining(message) });
    expect(await node.call(exists, { repository })).toEqual({ exists: stays });
  });
});
