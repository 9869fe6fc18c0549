import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { createChangedRepo } from "../../../support/git/changed-repo.ts";
import { type Message, onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";

const method = "gitaly.RepositoryService/GetRawChanges";

onEachKindOfNode((node) => {
  test.each(["sha1", "sha256"] as const)("the changed files with the sizes that git tells (%s)", async (objectFormat) => {
    await using changed = await createChangedRepo(objectFormat);
    const { work, left, right } = changed;
    const repository = await node.publish(work);
    const changes = async (fromRevision: string, toRevision: string): Promise<Message[]> => {
      const messages = await node.messages(method, { repository, fromRevision, toRevision });
      return messages.flatMap(({ rawChanges }) => rawChanges);
    };
    const all = await changes(left, right);
    const letters = (await work.git("diff", "--name-status", left, right)).split("\n").map((line) => line[0]);
    expect(all.map(({ operation }) => operation[0])).toEqual(letters);
    expect(letters.join("")).toMatch(/^[ADMRT]{10}$/);
    for (const { blobId, size, newPathBytes, oldPathBytes, newMode, operation } of all) {
      if (newMode === 0o160000) expect(blobId).toBe("");
      else expect(size).toBe(await work.git("cat-file", "-s", blobId));
      expect(newPathBytes.length === 0).toBe(operation === "DELETED");
      expect(oldPathBytes.length === 0).toBe(operation === "ADDED");
    }
    const zero = "0".repeat(left.length);
    const files = (await work.git("ls-tree", "-r", "--name-only", "-z", left)).split("\0").filter(Boolean);
    expect((await changes(zero, left)).map(({ newPathBytes }) => newPathBytes.toString("latin1"))).toEqual(files);
    expect(await changes(left, zero)).toEqual([]);
  });

  test("errors", async () => {
    const repository = await node.create();
    const failure = async (fromRevision: string, toRevision: string) =>
      (await node.failure(method, { repository, fromRevision, toRevision })).code;
    expect(await failure("", "0".repeat(40))).toBe(status.INVALID_ARGUMENT);
    expect(await failure("0".repeat(40), "1".repeat(40))).toBe(status.INVALID_ARGUMENT);
  });
});
