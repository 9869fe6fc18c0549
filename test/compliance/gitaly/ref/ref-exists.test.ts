import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { createRefRepo } from "../../../support/git/ref-repo.ts";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";

const method = "gitaly.RefService/RefExists";

onEachKindOfNode((node) => {
  test("whether git knows a ref, by its full name only", async () => {
    await using work = await createRefRepo();
    const repository = await node.publish(work);
    const ask = (ref: string) => ({ repository, ref: Buffer.from(ref, "latin1") });
    for (const ref of [
      "refs/heads/main",
      "refs/heads/\xc2x",
      "refs/tags/a/blob",
      "refs/tags/a",
      "refs/heads/ma",
      "refs/heads/main/",
      "refs/",
    ]) {
      const isThere = (await work.git("for-each-ref", "--format=%(refname)")).split("\n").includes(ref);
      expect([ref, (await node.call(method, ask(ref))).value]).toEqual([ref, isThere]);
    }
    for (const ref of ["main", "HEAD", ""]) {
      expect(await node.failure(method, ask(ref))).toMatchObject({ code: status.INVALID_ARGUMENT, message: "invalid refname" });
    }
  });
});
