import { createHash } from "node:crypto";
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { status } from "@grpc/grpc-js";
import { afterAll, beforeAll, expect, test } from "vitest";
import { TempRepo } from "../../support/git/temp-repo.ts";
import { type Message, onEachKindOfNode, type RepositoryMessage } from "../../support/grpc/gitaly-scene.ts";
import { jane as user } from "../../support/grpc/operation-user.ts";

const bytes = (text: string) => Buffer.from(text);
const invalid = status.INVALID_ARGUMENT;
const numbered = Array.from({ length: 40_000 }, (_, at) => `line ${at + 1}\n`);

// The request fields that Gitaly 19 has added.
onEachKindOfNode((node) => {
  let work: TempRepo;
  let repository: RepositoryMessage;
  const commits: Record<string, string> = {};
  beforeAll(async () => {
    work = await TempRepo.create();
    for (const dir of ["a", "a-b"]) await mkdir(join(work.dir, dir));
    for (const path of ["README.md", "a/one.txt", "a-b/two.rb"])
      commits[path] = await work.commit(path, `first\nneedle größe in ${path}\nlast\n`);
    commits["old"] = await work.commit("old", numbered.join(""));
    await work.git("mv", "old", "lines");
    await work.git("commit", "-q", "-m", "Rename\n\nReviewed-by: Ann");
    commits["lines"] = await work.git("rev-parse", "HEAD");
    commits[".mailmap"] = await work.commit(".mailmap", "Proper Name <author@example.com>\n");
    await work.git("tag", "-a", "-m", "Tag", "annotated");
    await work.git("tag", "light");
    repository = await node.publish(work);
  });
  afterAll(() => work[Symbol.asyncDispose]());

  const all = async (method: string, request: object, field: string): Promise<Message[]> =>
    (await node.messages(`gitaly.${method}`, { repository, ...request })).flatMap((response) => response[field]);
  const codeOf = async (method: string, request: object) => (await node.failure(`gitaly.${method}`, { repository, ...request })).code;

  const getTree = "CommitService/GetTreeEntries";
  const root = { revision: bytes("main"), path: bytes("."), sort: "TREES_FIRST_FILESYSTEM" };

  test("GetTreeEntries sorts trees first and by path, and skips an offset", async () => {
    const paths = async (more: object) => (await all(getTree, { ...root, ...more }, "entries")).map(({ path }) => String(path));
    expect(await paths({})).toEqual(["a", "a-b", ".mailmap", "README.md", "lines"]);
    expect(await paths({ offset: 5, paginationParams: { limit: 2 } })).toEqual([]);
    const page = { offset: 1, paginationParams: { limit: 2 } };
    expect(await paths(page)).toEqual(["a-b", ".mailmap"]);
    const [{ nextCursor: pageToken }] = await all(getTree, { ...root, ...page }, "paginationCursor");
    expect(await paths({ paginationParams: { limit: 2, pageToken } })).toEqual(["README.md", "lines"]);
    for (const more of [{ offset: -1 }, { offset: 1 }, { offset: 1, paginationParams: { limit: 1, pageToken } }]) {
      expect(await codeOf(getTree, { ...root, ...more })).toBe(invalid);
    }
  });

  test("GetTreeEntries adds the last commit of each entry", async () => {
    const lastCommits = async (more: object) =>
      Object.fromEntries((await all(getTree, { ...root, ...more }, "entries")).map(({ path, lastCommit }) => [path, lastCommit?.id]));
    const { old: _renamed, ...files } = commits;
    expect(await lastCommits({ withLastCommit: true, recursive: true })).toEqual({
      ...files,
      a: files["a/one.txt"],
      "a-b": files["a-b/two.rb"],
    });
    expect(await lastCommits({ withLastCommit: true, path: bytes("a") })).toEqual({ "a/one.txt": files["a/one.txt"] });
    expect(await lastCommits({ path: bytes("a") })).toEqual({ "a/one.txt": undefined });
  });

  test("ListCommits follows renames across pages, parses trailers and honours the mailmap", async () => {
    const method = "CommitService/ListCommits";
    const file = { revisions: ["main"], paths: [bytes("lines")] };
    const ids = async (more: object) => (await all(method, { ...file, ...more }, "commits")).map(({ id }) => id);
    expect(await ids({})).toEqual([commits["lines"]]);
    expect(await ids({ follow: true })).toEqual([commits["lines"], commits["old"]]);
    const [{ nextCursor: pageToken }] = await all(method, { ...file, follow: true, paginationParams: { limit: 1 } }, "paginationCursor");
    expect(await ids({ follow: true, paginationParams: { limit: 1, pageToken } })).toEqual([commits["old"]]);
    for (const more of [{ paths: [] }, { reverse: true }, { skip: 1 }])
      expect(await codeOf(method, { ...file, follow: true, ...more })).toBe(invalid);
    const trailers = async (more: object) => (await all(method, { ...file, ...more }, "commits"))[0].trailers;
    expect([await trailers({}), await trailers({ trailers: true })]).toEqual([[], [{ key: bytes("Reviewed-by"), value: bytes("Ann") }]]);
    const author = bytes("Proper Name");
    expect([await ids({ author }), await ids({ author, honorMailmap: true })]).toEqual([[], [commits["lines"]]]);
  });

  test("SearchFilesByContent limits the matches, their size and their paths", async () => {
    const method = "RepositoryService/SearchFilesByContent";
    const search = { ref: bytes("main"), query: "needle" };
    const matches = async (more: object) => {
      const responses = await node.messages(`gitaly.${method}`, { repository, ...search, ...more });
      return responses
        .map(({ matchData, endOfMatch }) => (endOfMatch ? "|" : String(matchData)))
        .join("")
        .split("|")
        .slice(0, -1);
    };
    const files = async (more: object) => (await matches(more)).map((match) => match.split("\0")[0]);
    expect(await files({ limit: 2 })).toEqual(["main:README.md", "main:a-b/two.rb"]);
    expect(await files({ pathspecs: [bytes(":(glob,icase)**/*.RB"), bytes("a/")] })).toEqual(["main:a-b/two.rb", "main:a/one.txt"]);
    expect(await files({ pathspecs: [bytes(":!a*")] })).toEqual(["main:README.md"]);
    const firstLine = "main:README.md\x001\0first\n";
    expect(await matches({ limit: 1, maxMatchBytes: firstLine.length + 5 })).toEqual([firstLine]);
    expect(await matches({ limit: 1, maxMatchBytes: firstLine.length })).toEqual([firstLine]);
    expect(await matches({ limit: 1, maxMatchBytes: 8 })).toEqual(["main:RE\n"]);
    for (const pathspec of ["", ":(attr:a)b", ":/a", ":(glob", ":(glob,literal)a", "/a", "a/../../b", ":!"]) {
      expect(await codeOf(method, { ...search, pathspecs: [bytes(pathspec)] })).toBe(invalid);
    }
  });

  test("GetBlob and TreeEntry return a range of lines", async () => {
    const oid = await work.git("rev-parse", "main:lines");
    for (const [method, file, unlimited] of [
      ["BlobService/GetBlob", { oid }, -1],
      ["CommitService/TreeEntry", { revision: bytes("main"), path: bytes("lines") }, 0],
    ] as const) {
      const read = async (start: number, end: number, limit: number = unlimited) =>
        String(Buffer.concat(await all(method, { ...file, limit, lineRange: { start, end } }, "data")));
      expect(await read(2, 3)).toBe("line 2\nline 3\n");
      expect(await read(10_000, 50_000)).toBe(numbered.slice(9999).join(""));
      expect(await read(30_000, 30_001, 13)).toBe("line 30000\nli");
      expect(await all(method, { ...file, limit: unlimited, lineRange: { start: 40_001, end: 40_001 } }, "size")).toEqual([
        String(numbered.join("").length),
      ]);
      for (const lineRange of [
        { start: 0, end: 1 },
        { start: 2, end: 1 },
      ])
        expect(await codeOf(method, { ...file, lineRange })).toBe(invalid);
    }
  });

  test("ListRefs has the tagger date of annotated tags on request", async () => {
    const dates = async (includeTaggerDate: boolean) =>
      (await all("RefService/ListRefs", { patterns: [bytes("refs/tags/")], includeTaggerDate }, "references")).map(
        ({ taggerDate }) => taggerDate?.seconds,
      );
    expect([await dates(true), await dates(false)]).toEqual([
      ["1700000000", undefined],
      [undefined, undefined],
    ]);
  });

  test("GetArchive says which path is missing", async () => {
    const detailOf = async (request: object) =>
      (await node.failure("gitaly.RepositoryService/GetArchive", { repository, commitId: "main", ...request })).detail;
    expect(await detailOf({ path: bytes("./none") })).toMatchObject({
      type: "gitaly.GetArchiveError",
      message: { archivePathNotFound: { path: bytes("./none") } },
    });
    expect(await detailOf({ exclude: [bytes("a"), bytes("none/")] })).toMatchObject({
      message: { excludePathNotFound: { index: 1, path: bytes("none/") } },
    });
    expect(await detailOf({ commitId: "4b825dc642cb6eb9a060e54bf8d69288fbee4904" })).toMatchObject({ message: { emptyRootTree: {} } });
    expect(await detailOf({ commitId: "unknown" })).toBeUndefined();
  });

  test("DiffStats ignores white space, and GetPatchID hashes the whole diff", async () => {
    await using changes = await TempRepo.create();
    for (const name of ["amount", "any"]) await changes.commit(name, "a b\n");
    const leftCommitId = await changes.commit("binary", "\0 1");
    await changes.commit("amount", "a   b\n");
    await changes.commit("any", "ab\n");
    const rightCommitId = await changes.commit("binary", "\0 2");
    const target = { repository: await node.publish(changes) };
    const changed = async (whitespaceChanges: string) =>
      (await all("DiffService/DiffStats", { ...target, leftCommitId, rightCommitId, whitespaceChanges }, "stats")).map(({ path }) =>
        String(path),
      );
    expect(await changed("WHITESPACE_CHANGES_UNSPECIFIED")).toEqual(["amount", "any", "binary"]);
    expect(await changed("WHITESPACE_CHANGES_IGNORE")).toEqual(["any", "binary"]);
    expect(await changed("WHITESPACE_CHANGES_IGNORE_ALL")).toEqual(["binary"]);

    const text = (name: string, line: string) => `diff --git a/${name} b/${name}\n--- a/${name}\n+++ b/${name}\n-a b\n+${line}\n`;
    const blobIds = (await changes.git("rev-parse", `${leftCommitId}:binary`, "HEAD:binary")).replace("\n", "");
    const hashed = `${text("amount", "a   b")}${text("any", "ab")}diff --git a/binary b/binary\n${blobIds}`;
    const request = { ...target, oldRevision: bytes(leftCommitId), newRevision: bytes(rightCommitId), wholeDiffHash: true };
    expect(await node.call("gitaly.DiffService/GetPatchID", request)).toEqual({
      patchId: createHash("sha256").update(hashed).digest("hex"),
    });
    expect(await codeOf("DiffService/GetPatchID", { ...request, oldRevision: bytes("main") })).toBe(status.FAILED_PRECONDITION);
  });

  test("CreateRepository takes only the files backend", async () => {
    await node.create({ referenceBackend: "REFERENCE_BACKEND_FILES" });
    for (const referenceBackend of ["REFERENCE_BACKEND_REFTABLE", "REFERENCE_BACKEND_MVCC"]) {
      await expect(node.create({ referenceBackend })).rejects.toMatchObject({ code: invalid });
    }
  });

  test("UserRebaseConfirmable leaves out the history of base_commit_id", async () => {
    await using stack = await TempRepo.create();
    await stack.commit("a", "1");
    await stack.git("checkout", "-q", "-b", "topic");
    const base = await stack.commit("parent", "1");
    const branchSha = await stack.commit("child", "1");
    await stack.git("checkout", "-q", "main");
    await writeFile(join(stack.dir, "parent"), "squashed");
    await stack.git("add", "parent");
    const main = await stack.commit("a", "2");
    const target = await node.publish(stack);
    const method = "gitaly.OperationService/UserRebaseConfirmable";
    const header = { repository: target, user, branch: bytes("topic"), branchSha, remoteRepository: target, remoteBranch: bytes("main") };
    const requests = (baseCommitId: string) => [{ header: { ...header, baseCommitId } }, { apply: true }];
    expect((await node.failure(method, requests(""))).detail?.message.rebaseConflict.conflictingFiles).toEqual([bytes("parent")]);
    expect((await node.failure(method, requests("abc"))).code).toBe(invalid);
    expect((await node.failure(method, requests(main))).code).toBe(status.FAILED_PRECONDITION);
    const [{ rebaseSha }] = await node.messages(method, requests(base));
    const { commit } = await node.call("gitaly.CommitService/FindCommit", { repository: target, revision: bytes("topic") });
    expect(commit).toMatchObject({ id: rebaseSha, parentIds: [main], subject: bytes("Change child") });
  });
});
