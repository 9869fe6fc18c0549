import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { TempRepo } from "../../../support/git/temp-repo.ts";
import { type Message, onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";

const method = "gitaly.RepositoryService/CreateBundleFromRefList";
const lines = (...patterns: string[]) => patterns.map((pattern) => Buffer.from(pattern));

onEachKindOfNode((node) => {
  test("refs from several messages, without the history that is there already", async () => {
    await using work = await TempRepo.create();
    const first = await work.commit("a", "1");
    const second = await work.commit("b", "2");
    await work.git("branch", "side", first);
    await work.git("branch", "other");
    const repository = await node.publish(work);
    const requests = [{ repository, patterns: lines("refs/heads/main", "refs/heads/none") }, { patterns: lines(`^${first}`) }];
    const messages = await node.messages(method, requests);
    await using target = await TempRepo.create();
    await writeFile(join(target.dir, "some.bundle"), Buffer.concat(messages.map(({ data }: Message) => data)));
    expect(await target.git("bundle", "list-heads", "some.bundle")).toBe(`${second} refs/heads/main`);
    expect((await target.tryGit("bundle", "verify", "some.bundle")).stderr).toContain(first);

    const increment = await node.messages(method, [{ repository, patterns: lines("--all", `^${first}`) }]);
    await writeFile(join(target.dir, "all.bundle"), Buffer.concat(increment.map(({ data }: Message) => data)));
    const heads = ["refs/heads/main", "refs/heads/other", "HEAD"].map((name) => `${second} ${name}`);
    expect(await target.git("bundle", "list-heads", "all.bundle")).toBe(heads.join("\n"));
  });

  test("errors", async () => {
    const repository = await node.create();
    expect(await node.failure(method, [{ repository, patterns: lines("refs/heads/none") }])).toMatchObject({
      code: status.FAILED_PRECONDITION,
    });
    // gitaly-backup would take FAILED_PRECONDITION for an empty bundle, and report success.
    expect(await node.failure(method, [{ repository, patterns: lines("--output=/tmp/x") }])).toMatchObject({
      code: status.INTERNAL,
    });
    expect(await node.failure(method, [{ patterns: lines("main") }])).toMatchObject({ code: status.INVALID_ARGUMENT });
    expect(await node.failure(method, [])).toMatchObject({ code: status.INTERNAL });
  });
});
