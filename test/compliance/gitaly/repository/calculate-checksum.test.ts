import { createHash } from "node:crypto";
import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { TempRepo } from "../../../support/git/temp-repo.ts";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";

const method = "gitaly.RepositoryService/CalculateChecksum";

onEachKindOfNode((node) => {
  test.each(["sha1", "sha256"] as const)(
    "is the XOR of the digests of HEAD and of the refs that GitLab keeps (%s)",
    async (objectFormat) => {
      await using work = await TempRepo.create({ objectFormat });
      const oid = await work.commit("a", "1");
      await work.git("tag", "-a", "-m", "Tag", "v1");
      await work.git("update-ref", "refs/notes/commits", oid);
      const sum = Buffer.alloc(20);
      for (const line of (await work.git("show-ref", "--head")).split("\n")) {
        for (const [at, byte] of createHash("sha1").update(line).digest().entries()) sum.writeUInt8(sum.readUInt8(at) ^ byte, at);
      }
      await work.git("update-ref", "refs/other/ignored", oid);
      const checksum = sum.toString("hex").replace(/^(?:00)+/, "");
      expect(await node.call(method, { repository: await node.publish(work) })).toEqual({ checksum });
    },
  );

  test("is zero for an empty repository, and fails for a missing one", async () => {
    const repository = await node.create();
    expect(await node.call(method, { repository })).toEqual({ checksum: "0".repeat(40) });
    expect((await node.failure(method, { repository: { ...repository, relativePath: "none.git" } })).code).toBe(status.NOT_FOUND);
  });
});
