import { status } from "@grpc/grpc-js";
import { afterAll, beforeAll, expect, test } from "vitest";
import type { TempRepo } from "../../../support/git/temp-repo.ts";
import { createTreeRepo, listWithGit, rawName } from "../../../support/git/tree-repo.ts";
import { type Message, onEachKindOfNode, type RepositoryMessage } from "../../../support/grpc/gitaly-scene.ts";

const method = "gitaly.CommitService/TreeEntry";
const types: Record<string, string> = { blob: "BLOB", tree: "TREE", commit: "COMMIT" };

onEachKindOfNode((node) => {
  let work: TempRepo;
  let repository: RepositoryMessage;
  beforeAll(async () => {
    work = await createTreeRepo();
    await work.git("branch", "\u00c4hh");
    repository = await node.publish(work);
  });
  afterAll(() => work[Symbol.asyncDispose]());
  const ask = (path: string, more: object = {}) => ({
    repository,
    revision: Buffer.from("main"),
    path: Buffer.from(path, "latin1"),
    ...more,
  });
  const join = (messages: Message[]) => Buffer.concat(messages.map(({ data }) => data)).toString("latin1");

  test("every entry of a tree, as git lists it", async () => {
    const entries = await listWithGit(work, "-r", "-t", "main");
    expect(entries.map(({ path }) => path)).toEqual(expect.arrayContaining([rawName, "module", "a/link", "odd/{{x}}/in braces"]));
    for (const { path, mode, type, oid } of entries) {
      const messages = await node.messages(method, ask(path));
      expect(messages).toHaveLength(1);
      expect(messages[0]).toMatchObject({ oid, mode, type: types[type] });
      const size = type === "commit" ? "0" : await work.git("cat-file", "-s", oid);
      expect(messages[0].size).toBe(size);
      if (type === "blob") expect(join(messages)).toBe((await work.tryGit("cat-file", "blob", oid)).stdout);
      else expect(messages[0].data).toHaveLength(0);
    }
  });

  test("a directory may end with slashes, and a revision may have any bytes", async () => {
    const [entry] = await node.messages(method, ask("a/b//", { revision: Buffer.from("refs/heads/\u00c4hh") }));
    expect(entry.oid).toBe(await work.git("rev-parse", "main:a/b"));
  });

  test("a limit cuts the content and not the size; a larger file than max_size is an error", async () => {
    const messages = await node.messages(method, ask("README.md", { limit: 4 }));
    expect(messages).toMatchObject([{ size: "10", data: Buffer.from("# Re") }]);
    expect(await node.failure(method, ask("README.md", { maxSize: 9 }))).toMatchObject({ code: status.FAILED_PRECONDITION });
    expect(join(await node.messages(method, ask("README.md", { maxSize: 10 })))).toBe("# Read me\n");
  });

  test.each(["none", "a/none", "README.md/x", "module/x", "../README.md", "/README.md", "./README.md", "a//link", "."])(
    "nothing is at %j",
    async (path) => {
      expect(await node.failure(method, ask(path))).toMatchObject({ code: status.NOT_FOUND, message: "tree entry not found" });
    },
  );

  test("a path of a million slashes does not hold up the node", async () => {
    expect(await node.failure(method, ask(`${"/".repeat(1_000_000)}x`))).toMatchObject({ code: status.NOT_FOUND });
  });

  test("bad requests are refused", async () => {
    const code = status.INVALID_ARGUMENT;
    expect(await node.failure(method, ask(""))).toMatchObject({ code, message: "empty Path" });
    expect(await node.failure(method, ask("a", { revision: Buffer.alloc(0) }))).toMatchObject({ code, message: "empty revision" });
    expect(await node.failure(method, ask("a", { limit: -1 }))).toMatchObject({ code, message: "negative Limit" });
    expect(await node.failure(method, ask("a", { maxSize: -1 }))).toMatchObject({ code, message: "negative MaxSize" });
    expect(await node.failure(method, ask("a", { revision: Buffer.from("none") }))).toMatchObject({ code: status.NOT_FOUND });
  });
});
