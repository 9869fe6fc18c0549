import { status } from "@grpc/grpc-js";
import { afterAll, beforeAll, expect, test } from "vitest";
import type { TempRepo } from "../../../support/git/temp-repo.ts";
import { createTreeRepo, listWithGit, rawName } from "../../../support/git/tree-repo.ts";
import { type Message, onEachKindOfNode, type RepositoryMessage } from "../../../support/grpc/gitaly-scene.ts";

const method = "gitaly.CommitService/GetTreeEntries";
const types: Record<string, string> = { blob: "BLOB", tree: "TREE", commit: "COMMIT" };

onEachKindOfNode((node) => {
  let work: TempRepo;
  let repository: RepositoryMessage;
  beforeAll(async () => {
    work = await createTreeRepo("sha256");
    repository = await node.publish(work);
  });
  afterAll(() => work[Symbol.asyncDispose]());
  const ask = (path: string, more: object = {}) => ({
    repository,
    revision: Buffer.from("main"),
    path: Buffer.from(path, "latin1"),
    ...more,
  });
  const list = async (path: string, more: object = {}) => {
    const messages = await node.messages(method, ask(path, more));
    const entries: Message[] = messages.flatMap(({ entries }) => entries);
    return {
      entries: entries.map(({ oid, mode, type, path }) => ({ oid, mode, type, path: path.toString("latin1") })),
      flat: Object.fromEntries(entries.map(({ path, flatPath }) => [path.toString("latin1"), flatPath.toString("latin1")])),
      cursor: messages[0]?.paginationCursor?.nextCursor,
    };
  };
  const expected = async (...args: string[]) => (await listWithGit(work, ...args)).map((entry) => ({ ...entry, type: types[entry.type] }));
  const paths = ({ entries }: { entries: { path: string }[] }) => entries.map(({ path }) => path);

  test("a directory, and everything below it, as git lists them", async () => {
    expect((await list(".")).entries).toEqual(await expected("main"));
    expect((await list("odd/")).entries).toEqual(await expected("main", "odd/"));
    expect((await list("odd/{{x}}")).entries).toEqual(await expected("main", "odd/{{x}}/"));
    expect((await list(".", { recursive: true })).entries).toEqual(await expected("-r", "-t", "main"));
    expect(paths(await list("a", { recursive: true }))).toEqual(["a/b", "a/b/c", "a/b/c/deep.txt", "a/link"]);
  });

  test("a flat path leads past directories with one directory in them", async () => {
    expect((await list(".")).flat).toMatchObject({ a: "a", odd: "odd", "README.md": "README.md", module: "module", [rawName]: rawName });
    expect((await list("a")).flat).toEqual({ "a/b": "a/b/c", "a/link": "a/link" });
    expect((await list("a", { skipFlatPaths: true })).flat).toEqual({ "a/b": "", "a/link": "" });
  });

  test("entries are sorted by type or by path", async () => {
    const all = paths(await list(".", { recursive: true }));
    const sorted = await list(".", { recursive: true, sort: "TREES_FIRST" });
    const order = ["TREE", "BLOB", "COMMIT"];
    expect(sorted.entries.map(({ type }) => order.indexOf(type as string))).toEqual([0, 0, 0, 0, 0, 1, 1, 1, 1, 1, 1, 1, 1, 2]);
    expect(paths(await list(".", { recursive: true, sort: "FILESYSTEM" }))).toEqual(all.toSorted((a, b) => (a < b ? -1 : 1)));
  });

  test("pages follow each other in the same tree, whatever is pushed meanwhile", async () => {
    const all = paths(await list(".", { recursive: true }));
    const seen: string[] = [];
    const target = await node.publish(work);
    const other = await work.git("commit-tree", "-m", "Another tree", "main:odd");
    const page = (pageToken: string) => list(".", { repository: target, recursive: true, paginationParams: { limit: 3, pageToken } });
    let next = "";
    do {
      const { entries, cursor } = await page(next);
      expect(entries.length).toBeLessThanOrEqual(3);
      seen.push(...entries.map(({ path }) => path));
      if (next === "") await work.git("push", "-q", node.urlOf(target), `+${other}:refs/heads/main`);
      next = cursor;
    } while (next !== "");
    expect(seen).toEqual(all);
    expect(paths(await list(".", { repository: target }))).toEqual(["z", "{{x}}"]);
    expect(paths(await list(".", { paginationParams: { limit: 0 } }))).toEqual([]);
    expect(paths(await list(".", { paginationParams: { limit: -1 } }))).toEqual(paths(await list(".")));
    const bad = ask(".", { paginationParams: { limit: 1, pageToken: "none" } });
    expect(await node.failure(method, bad)).toMatchObject({ code: status.INVALID_ARGUMENT, message: "could not find starting OID: none" });
  });

  test("errors say what is wrong", async () => {
    const type = "gitaly.GetTreeEntriesError";
    const resolveTree = { type, message: { resolveTree: { revision: Buffer.from("main") } } };
    const bad = { code: status.INVALID_ARGUMENT, message: "invalid revision or path", detail: resolveTree };
    expect(await node.failure(method, ask(""))).toMatchObject({
      code: status.INVALID_ARGUMENT,
      detail: { type, message: { path: { errorType: "ERROR_TYPE_EMPTY_PATH" } } },
    });
    for (const path of ["none", "..", "./a", "/a"]) expect(await node.failure(method, ask(path))).toMatchObject(bad);
    expect(await node.failure(method, ask("none", { recursive: true }))).toMatchObject({ ...bad, code: status.NOT_FOUND });
    expect(await node.failure(method, ask("README.md"))).toMatchObject({ ...bad, message: "path not treeish" });
    const inModule = { ...bad, code: status.NOT_FOUND, message: "revision doesn't exist" };
    expect(await node.failure(method, ask("module"))).toMatchObject(inModule);
    expect(await node.failure(method, ask(".", { revision: Buffer.from("-x") }))).toMatchObject({
      message: "revision can't start with '-'",
    });
  });
});
