import { status } from "@grpc/grpc-js";
import { afterAll, beforeAll, expect, test } from "vitest";
import type { TempRepo } from "../../../support/git/temp-repo.ts";
import { createTreeRepo, listWithGit, rawName } from "../../../support/git/tree-repo.ts";
import { onEachKindOfNode, type RepositoryMessage } from "../../../support/grpc/gitaly-scene.ts";

const method = "gitaly.RepositoryService/SearchFilesByName";

onEachKindOfNode((node) => {
  let work: TempRepo;
  let repository: RepositoryMessage;
  beforeAll(async () => {
    work = await createTreeRepo();
    repository = await node.publish(work);
  });
  afterAll(() => work[Symbol.asyncDispose]());
  const ask = (more: object = {}) => ({ repository, query: ".", ref: Buffer.from("main"), ...more });
  const search = async (more: object = {}): Promise<string[]> =>
    (await node.messages(method, ask(more))).flatMap(({ files }) => files.map((file: Buffer) => file.toString("latin1")));

  test("all files, or those at a path, as git lists them", async () => {
    const all = (await listWithGit(work, "-r", "main")).map(({ path }) => path);
    expect(all).toContain(rawName);
    expect(await search()).toEqual(all);
    expect(await search({ query: "a" })).toEqual(["a/b/c/deep.txt", "a/link"]);
    expect(await search({ query: "README.md" })).toEqual(["README.md"]);
    expect(await search({ offset: 2, limit: 3 })).toEqual(all.slice(2, 5));
  });

  test("a filter has Go's syntax, and none takes long", async () => {
    expect(await search({ filter: "^(?i:readme)\\.(md|txt)$" })).toEqual(["README.md"]);
    expect(await search({ filter: "(([A-Za-z.]+)+)+!" })).toEqual([]);
    const code = status.INVALID_ARGUMENT;
    expect(await node.failure(method, ask({ filter: "+*." }))).toMatchObject({ code, message: expect.stringContaining("did not compile") });
    const message = "filter exceeds maximum length";
    expect(await node.failure(method, ask({ filter: "x".repeat(1001) }))).toMatchObject({ code, message });
  });

  test("nothing is found in an unknown revision; query and revision are needed", async () => {
    expect(await node.messages(method, ask({ ref: Buffer.from("none") }))).toEqual([{ files: [] }]);
    const code = status.INVALID_ARGUMENT;
    expect(await node.failure(method, ask({ query: "" }))).toMatchObject({ code, message: "no query given" });
    expect(await node.failure(method, ask({ ref: Buffer.alloc(0) }))).toMatchObject({ code, message: "no ref given" });
    expect(await node.failure(method, ask({ ref: Buffer.from("--x") }))).toMatchObject({ code, message: "invalid ref argument" });
  });
});
