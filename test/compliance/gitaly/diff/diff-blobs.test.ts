import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { createChangedRepo, patchesOf } from "../../../support/git/changed-repo.ts";
import { TempRepo } from "../../../support/git/temp-repo.ts";
import { type Message, onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";

const method = "gitaly.DiffService/DiffBlobs";

onEachKindOfNode((node) => {
  test.each(["sha1", "sha256"] as const)("what FindChangedPaths found, and single pairs (%s)", async (objectFormat) => {
    await using changed = await createChangedRepo(objectFormat);
    const { work, left, right } = changed;
    const repository = await node.publish(work);
    const requests = [{ treeRequest: { leftTreeRevision: left, rightTreeRevision: right } }];
    const [found] = await node.messages("gitaly.DiffService/FindChangedPaths", { repository, requests, findRenames: true });
    const answers = await node.messages(method, { repository, rawInfo: found.paths });
    const stock = await patchesOf(work, left, right);
    expect(answers.map(({ patch }: Message) => patch.toString("latin1"))).toEqual(stock);

    // The same path again and again, in another order than git's.
    const [info] = found.paths.filter(({ path }: Message) => path.toString() === "changed.txt");
    const back = { ...info, oldBlobId: info.newBlobId, newBlobId: info.oldBlobId };
    const repeated = await node.messages(method, { repository, rawInfo: [info, back, info] });
    const forth = stock[found.paths.indexOf(info)];
    const [reverse] = await patchesOf(work, right, left, "--", "changed.txt");
    expect(repeated.map(({ patch }: Message) => patch.toString("latin1"))).toEqual([forth, reverse, forth]);

    const zero = "0".repeat(left.length);
    const blobPairs = [
      { leftBlob: Buffer.from(info.oldBlobId), rightBlob: Buffer.from(info.newBlobId) },
      { leftBlob: Buffer.from(zero), rightBlob: Buffer.from("main:changed.txt") },
      { leftBlob: Buffer.from(`${left}:binary`), rightBlob: Buffer.from(await work.git("rev-parse", `${right}:binary`)) },
    ];
    const [pair, added, binary] = await node.messages(method, { repository, blobPairs });
    expect(pair).toMatchObject({ patch: Buffer.from(forth as string), patchSize: forth?.length, linesAdded: 2, linesRemoved: 2 });
    expect(added).toMatchObject({ leftBlobId: zero, linesAdded: 40, linesRemoved: 0, status: "STATUS_END_OF_PATCH" });
    expect(binary.binary).toBe(true);
    expect(binary.patch.toString()).toBe(`Binary files a/binary and b/${await work.git("rev-parse", `${right}:binary`)} differ\n`);
    const [limited] = await node.messages(method, { repository, blobPairs: blobPairs.slice(0, 1), patchBytesLimit: 10 });
    expect(limited).toMatchObject({ patch: Buffer.alloc(0), overPatchBytesLimit: true, patchSize: forth?.length });
  });

  test("attributes of the default branch, and messages of a long patch", async () => {
    await using work = await TempRepo.create();
    await work.commit(".gitattributes", "*.dat binary\n");
    await work.commit("a.dat", "text\n");
    const other = await work.commit("long.txt", `${"x".repeat(9000)}\n`);
    const repository = await node.publish(work);
    const blob = await work.git("rev-parse", `${other}:long.txt`);
    const answer = async (leftBlob: string) =>
      await node.messages(method, { repository, blobPairs: [{ leftBlob: Buffer.from(leftBlob), rightBlob: Buffer.from(blob) }] });
    const [binary] = await answer("main:a.dat");
    expect(binary).toMatchObject({ binary: true, linesAdded: 0, patch: Buffer.from(`Binary files a/a.dat and b/${blob} differ\n`) });
    const parts = await answer(await work.git("rev-parse", "main:a.dat"));
    expect(parts.map(({ patch }) => patch.length)).toEqual([5120, parts[0].patchSize - 5120]);
    expect(parts.map(({ status: at }) => at)).toEqual(["STATUS_INCOMPLETE", "STATUS_END_OF_PATCH"]);
    expect(Buffer.concat(parts.map(({ patch }) => patch)).toString()).toBe(`@@ -1 +1 @@\n-text\n+${"x".repeat(9000)}\n`);
  });

  test("errors", async () => {
    await using changed = await createChangedRepo();
    const repository = await node.publish(changed.work);
    const blob = Buffer.from("main:script");
    const failure = async (request: object) => (await node.failure(method, { repository, ...request })).code;
    expect(await failure({})).toBe(status.INVALID_ARGUMENT);
    expect(await failure({ blobPairs: [{ leftBlob: blob, rightBlob: blob }] })).toBe(status.INVALID_ARGUMENT);
    expect(await failure({ blobPairs: [{ leftBlob: blob, rightBlob: Buffer.from(changed.left) }] })).toBe(status.INVALID_ARGUMENT);
    expect(await failure({ blobPairs: [{ leftBlob: blob, rightBlob: Buffer.from("main:none") }] })).toBe(status.INVALID_ARGUMENT);
    const rawInfo = [{ oldBlobId: "1".repeat(40), newBlobId: "2".repeat(40), path: Buffer.from("x") }];
    expect(await failure({ rawInfo })).toBe(status.FAILED_PRECONDITION);
    expect(await failure({ rawInfo: [{ ...rawInfo[0], newBlobId: "x" }] })).toBe(status.INVALID_ARGUMENT);
  });
});
