import { execFileSync } from "node:child_process";
import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { TempRepo } from "../../../support/git/temp-repo.ts";
import { type Message, onEachKindOfNode, type RepositoryMessage } from "../../../support/grpc/gitaly-scene.ts";

const method = "gitaly.RepositoryService/GetSnapshot";

onEachKindOfNode((node) => {
  /** Unpacks a snapshot into `target`. */
  const unpack = async (repository: RepositoryMessage, target: string): Promise<void> => {
    const messages = await node.messages(method, { repository });
    await mkdir(target);
    execFileSync("tar", ["-x", "-C", target], { input: Buffer.concat(messages.map(({ data }: Message) => data)) });
  };

  test.each(["sha1", "sha256"] as const)("git can clone what is in the archive (%s)", async (objectFormat) => {
    await using work = await TempRepo.create({ objectFormat });
    await work.commit("a", "1");
    await work.git("tag", "-a", "-m", "Tag", "v1");
    await work.git("checkout", "-q", "-b", "caf\u00e9");
    await work.commit("b", "2");
    const repository = await node.publish(work);
    // This push brings a pack of its own, or loose objects.
    await work.commit("c", "3");
    await work.git("push", "-q", "--mirror", node.urlOf(repository));
    await using target = await TempRepo.create({ init: false });
    await unpack(repository, join(target.dir, "snapshot"));
    await target.git("--git-dir", "snapshot", "fsck", "--strict");
    await target.git("clone", "-q", "--mirror", join(target.dir, "snapshot"), "clone");
    expect(await target.git("--git-dir", "clone", "for-each-ref")).toBe(await work.git("for-each-ref"));
    expect(await target.git("--git-dir", "snapshot", "symbolic-ref", "HEAD")).toBe(await work.git("symbolic-ref", "HEAD"));
  });

  test("an empty repository, and errors", async () => {
    await using target = await TempRepo.create({ init: false });
    const repository = await node.create();
    await unpack(repository, join(target.dir, "snapshot"));
    expect(await target.git("--git-dir", "snapshot", "symbolic-ref", "HEAD")).toBe("refs/heads/main");
    expect(await node.failure(method, { repository: { ...repository, relativePath: "none.git" } })).toMatchObject({
      code: status.NOT_FOUND,
    });
  });
});
