import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { createTreeRepo, listWithGit } from "../../../support/git/tree-repo.ts";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";

const method = "gitaly.BlobService/GetBlobs";
const types: Record<string, string> = { blob: "BLOB", tree: "TREE", commit: "COMMIT" };

onEachKindOfNode((node) => {
  test("everything of a tree, as git lists it, in the order of the request", async () => {
    await using work = await createTreeRepo();
    const repository = await node.publish(work);
    const entries = await listWithGit(work, "-r", "-t", "main");
    const revisionPaths = entries.map(({ path }) => ({ revision: "main", path: Buffer.from(path, "latin1") }));
    const messages = await node.messages(method, { repository, revisionPaths, limit: 4 });
    const expected = entries.map(async ({ oid, mode, type, path }) => ({
      ...{ oid, mode, type: types[type], isSubmodule: type === "commit", revision: "main", path: Buffer.from(path, "latin1") },
      size: type === "commit" ? "0" : await work.git("cat-file", "-s", oid),
      data: Buffer.from(type === "blob" ? (await work.tryGit("cat-file", "blob", oid)).stdout.slice(0, 4) : "", "latin1"),
    }));
    expect(messages).toEqual(await Promise.all(expected));
  });

  test("a path where nothing is comes back without an id; a request without paths is an error", async () => {
    await using work = await createTreeRepo();
    const repository = await node.publish(work);
    const revisionPaths = ["none", "a/none", "README.md", ".", `a${"/".repeat(1_000_000)}x`].map((path) => ({
      revision: "HEAD",
      path: Buffer.from(path),
    }));
    const messages = await node.messages(method, { repository, revisionPaths, limit: -1 });
    expect(messages.map(({ oid, data }) => [oid !== "", data.toString()])).toEqual([
      [false, ""],
      [false, ""],
      [true, "# Read me\n"],
      [false, ""],
      [false, ""],
    ]);
    expect(messages.map(({ path }) => path)).toEqual(revisionPaths.map(({ path }) => path));
    const code = status.INVALID_ARGUMENT;
    expect(await node.failure(method, { repository })).toMatchObject({ code, message: "empty RevisionPaths" });
    expect(await node.failure(method, { repository, revisionPaths: [{ revision: "-x", path: Buffer.from("a") }] })).toMatchObject({ code });
  });
});
