import { randomBytes } from "node:crypto";
import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { filesOfProcesses } from "../../../support/base/process-files.ts";
import { until } from "../../../support/base/until.ts";
import { TempRepo } from "../../../support/git/temp-repo.ts";
import { type Message, onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";

const method = "gitaly.BlobService/GetBlob";
const join = (messages: Message[]) => Buffer.concat(messages.map(({ data }) => data));

onEachKindOfNode((node) => {
  test.each(["sha1", "sha256"] as const)("a blob of any size arrives in messages of at most 128 KiB (%s)", async (objectFormat) => {
    await using work = await TempRepo.create({ objectFormat });
    const large = Buffer.alloc(3 * 1024 * 1024, "0123456789\xe9", "latin1");
    for (const [name, content] of Object.entries({ large, medium: large.subarray(0, 300_000), small: Buffer.from("a\xff\n", "latin1") })) {
      await work.commit(name, content);
    }
    const repository = await node.publish(work);
    for (const [name, content] of [["large", large] as const, ["medium", large.subarray(0, 300_000)] as const]) {
      const oid = await work.git("rev-parse", `main:${name}`);
      const messages = await node.messages(method, { repository, oid, limit: -1 });
      expect(join(messages).equals(content)).toBe(true);
      expect(Math.max(...messages.map(({ data }) => data.length))).toBeLessThanOrEqual(128 * 1024);
      expect(messages.map(({ oid, size }) => [oid, size])).toEqual([
        [oid, String(content.length)],
        ...messages.slice(1).map(() => ["", "0"]),
      ]);
      expect(join(await node.messages(method, { repository, oid, limit: 200_000 })).equals(content.subarray(0, 200_000))).toBe(true);
    }
    const oid = await work.git("rev-parse", "main:small");
    expect(await node.messages(method, { repository, oid, limit: 2 })).toMatchObject([
      { oid, size: "3", data: Buffer.from("a\xff", "latin1") },
    ]);
    expect(await node.messages(method, { repository, oid })).toMatchObject([{ oid, size: "3", data: Buffer.alloc(0) }]);
  });

  test("what is no blob gives one empty message, and no id is an error", async () => {
    await using work = await TempRepo.create();
    const commit = await work.commit("a", "a");
    const repository = await node.publish(work);
    const nothing = [{ oid: "", size: "0", data: Buffer.alloc(0) }];
    for (const oid of [commit, "1".repeat(40)]) expect(await node.messages(method, { repository, oid, limit: -1 })).toEqual(nothing);
    expect(await node.failure(method, { repository })).toMatchObject({ code: status.INVALID_ARGUMENT, message: "empty Oid" });
  });

  test("a cancelled call leaves no child, and a push during a call changes nothing", async () => {
    await using work = await TempRepo.create();
    const noise = randomBytes(12_000_000);
    await work.commit("noise", noise);
    const repository = await node.publish(work);
    const oid = await work.git("rev-parse", "main:noise");
    const request = { repository, oid, limit: -1 };
    const other = await work.git("commit-tree", "-m", "Nothing", await work.git("hash-object", "-t", "tree", "-w", "/dev/null"));
    const read = await node.messagesAround(method, request, () =>
      work.git("push", "-q", node.urlOf(repository), `+${other}:refs/heads/main`),
    );
    expect(join(read).equals(noise)).toBe(true);
    const cancel = await node.hold(method, request);
    expect(filesOfProcesses("cmdline")).toContain(`blob\0${oid}`);
    cancel();
    await until("the child has ended", () => !filesOfProcesses("cmdline").includes(`blob\0${oid}`));
  });
});
