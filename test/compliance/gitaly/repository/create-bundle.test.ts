import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { TempRepo } from "../../../support/git/temp-repo.ts";
import { type Message, onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";

const method = "gitaly.RepositoryService/CreateBundle";

onEachKindOfNode((node) => {
  test.each(["sha1", "sha256"] as const)("git can clone the bundle (%s)", async (objectFormat) => {
    await using work = await TempRepo.create({ objectFormat });
    await work.commit("a", "1");
    await work.git("tag", "-a", "-m", "Tag", "v1");
    await work.git("branch", "caf\u00e9");
    const messages = await node.messages(method, { repository: await node.publish(work) });
    await using target = await TempRepo.create({ init: false });
    await writeFile(join(target.dir, "all.bundle"), Buffer.concat(messages.map(({ data }: Message) => data)));
    await target.git("clone", "-q", "--mirror", "all.bundle", "clone");
    expect(await target.git("--git-dir", "clone", "for-each-ref")).toBe(await work.git("for-each-ref"));
    expect(await target.git("--git-dir", "clone", "symbolic-ref", "HEAD")).toBe("refs/heads/main");
  });

  test("an empty repository gives no bundle", async () => {
    const repository = await node.create();
    expect(await node.failure(method, { repository })).toMatchObject({ code: status.FAILED_PRECONDITION });
    expect(await node.failure(method, { repository: null })).toMatchObject({ code: status.INVALID_ARGUMENT });
  });
});
