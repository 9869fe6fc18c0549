import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { TempRepo } from "../../../support/git/temp-repo.ts";
import { type Change, change, commitRequests, create } from "../../../support/grpc/file-changes.ts";
import { onEachKindOfNode, type RepositoryMessage } from "../../../support/grpc/gitaly-scene.ts";
import { jane } from "../../../support/grpc/operation-user.ts";

const method = "gitaly.OperationService/UserCommitFiles";
const bytes = (text: string) => Buffer.from(text, "latin1");
const zero = "0".repeat(40);

onEachKindOfNode((node) => {
  const commit = async (repository: RepositoryMessage, changes: readonly Change[], fields: object = {}) => {
    const [response] = await node.messages(method, commitRequests(repository, changes, fields));
    return response.branchUpdate;
  };
  const failure = (repository: RepositoryMessage, changes: readonly Change[], fields: object = {}) =>
    node.failure(method, commitRequests(repository, changes, fields));
  const fileError = (errorType: string, path: string) => ({
    detail: { type: "gitaly.UserCommitFilesError", message: { indexUpdate: { errorType, path: bytes(path) } } },
  });
  /** All files of a branch, as `mode path`, each with its content. */
  const filesOf = async (repository: RepositoryMessage, branch = "main"): Promise<Record<string, string>> => {
    await using work = await TempRepo.create();
    await work.git("fetch", "-q", node.urlOf(repository), branch);
    await work.git("fsck", "--strict");
    const files: Record<string, string> = {};
    for (const line of (await work.git("ls-tree", "-r", "-z", "FETCH_HEAD")).split("\0").filter(Boolean)) {
      const [, mode, type, oid = "", path] = /^(\d+) (\w+) (\w+)\t(.*)$/s.exec(line) ?? [];
      files[`${mode} ${path}`] = type === "commit" ? oid : (await work.tryGit("cat-file", "blob", oid)).stdout;
    }
    return files;
  };

  test.each([
    ["OBJECT_FORMAT_SHA1", "23ec4ccd7fcc6ecf39431805bbff1cbcb6c23b9d"],
    ["OBJECT_FORMAT_SHA256", "0ab6f5df19cb4387f5b1bdac29ea497e12ad4ebd6c50c0a6ade01c75d2f5c5ad"],
  ])("the first commit of a repository has Gitaly's id (%s)", async (objectFormat, commitId) => {
    const repository = await node.create({ objectFormat });
    const fields = {
      ...{ branchName: bytes("master"), commitMessage: bytes("commit message"), timestamp: { seconds: 12345 } },
      ...{ commitAuthorName: bytes(" Author Name\n"), commitAuthorEmail: bytes("author.email@example.com") },
    };
    const update = await commit(repository, [create("file.txt", "content")], fields);
    expect(update).toEqual({ commitId, repoCreated: true, branchCreated: true });
  });

  test.each<[string, readonly Change[], Record<string, string>]>([
    ["content in two messages", [create("f", "My", " content")], { "100644 f": "My content" }],
    [
      "base64 in two messages",
      [
        change("CREATE", "f", { base64Content: true }, "TXkgY2\n9u", "dGVudA==\n"),
        change("CREATE", "g", { base64Content: true }, "T", "W", "Fu"),
      ],
      { "100644 f": "My content", "100644 g": "Man" },
    ],
    [
      "line ends stay as they are",
      [
        create("f", "a\r\n"),
        create("g", "x"),
        change("UPDATE", "g", {}, "b\r\n"),
        change("MOVE", "h", { previousPath: bytes("f") }, "c\r\n"),
      ],
      { "100644 g": "b\r\n", "100644 h": "c\r\n" },
    ],
    ["no content is an empty file", [create("f"), create("g", "x"), change("UPDATE", "g")], { "100644 f": "", "100644 g": "" }],
    [
      "paths are cleaned",
      [create("/file-1", "1"), create("a/./b", "2"), create("a/b2/../c", "3"), create("d/", "4")],
      { "100644 file-1": "1", "100644 a/b": "2", "100644 a/c": "3", "100644 d": "4" },
    ],
    ["a file replaces a directory", [change("CREATE_DIR", "d"), create("d/e/f", "x"), create("d", "file")], { "100644 d": "file" }],
    ["a directory has an empty file", [change("CREATE_DIR", "d", { executeFilemode: true }, "ignored")], { "100644 d/.gitkeep": "" }],
    [
      "modes stay",
      [
        [{ action: "CREATE", filePath: bytes("run"), executeFilemode: true }, "x"],
        create("f", "x"),
        change("UPDATE", "f", { executeFilemode: true }, "y"),
        change("MOVE", "g", { previousPath: bytes("f"), executeFilemode: true, inferContent: true }),
        change("UPDATE", "run", {}, "z"),
      ],
      { "100644 g": "y", "100755 run": "z" },
    ],
    [
      "modes change",
      [create("f", "x"), change("CHMOD", "f", { executeFilemode: true }), create("g", "y"), change("CHMOD", "g")],
      { "100755 f": "x", "100644 g": "y" },
    ],
    [
      "moves",
      [
        ...[create("a", "old"), create("b", "old"), create("c", "old"), create("dir/x", "x"), create("d", "new")],
        change("MOVE", "a2", { previousPath: bytes("a"), inferContent: true }, "ignored"),
        change("MOVE", "b2", { previousPath: bytes("b") }),
        change("MOVE", "c2", { previousPath: bytes("c") }, "foo"),
        change("MOVE", "dir", { previousPath: bytes("d"), inferContent: true }),
        change("MOVE", "again", { previousPath: bytes("a2"), inferContent: true }),
      ],
      { "100644 again": "old", "100644 b2": "", "100644 c2": "foo", "100644 dir": "new" },
    ],
    ["nothing is left", [create("a/b/c", "x"), change("DELETE", "a/b/c")], {}],
    [
      "a deleted directory",
      [create("a/b/c", "x"), create("a/b/d", "x"), create("a.b", "y"), create("a/e", "z"), change("DELETE", "a/b"), create("a0", "0")],
      { "100644 a/e": "z", "100644 a.b": "y", "100644 a0": "0" },
    ],
    ["a path in UTF-8", [create("h\xc3\xa9llo/w\xc3\xb6rld", "x")], { "100644 h\xc3\xa9llo/w\xc3\xb6rld": "x" }],
  ])("changes: %s", async (_title, changes, files) => {
    const repository = await node.create();
    expect(await commit(repository, changes)).toMatchObject({ repoCreated: true, branchCreated: true });
    expect(await filesOf(repository)).toEqual(files);
  });

  test("every refused change says what is wrong with which path", async () => {
    await using work = await TempRepo.create();
    await work.commit("file", "x");
    await work.git(
      "update-index",
      "--add",
      "--cacheinfo",
      `160000,${"1".repeat(40)},sub`,
      "--cacheinfo",
      `100644,${await work.git("rev-parse", "HEAD:file")},dir/x`,
    );
    await work.git("commit", "-q", "-m", "More");
    const repository = await node.publish(work);
    const exists = { code: status.ALREADY_EXISTS, message: "A file with this name already exists" };
    const directory = { code: status.ALREADY_EXISTS, message: "A directory with this name already exists" };
    const missing = { code: status.NOT_FOUND, message: "A file with this name doesn't exist" };
    const outside = { code: status.INVALID_ARGUMENT, message: "Path cannot include directory traversal" };
    const from = (path: string) => ({ previousPath: bytes(path) });
    for (const [changes, error, errorType, path] of [
      [[create("a"), create("a")], exists, "ERROR_TYPE_FILE_EXISTS", "a"],
      [[create("./file")], exists, "ERROR_TYPE_FILE_EXISTS", "file"],
      [[create("file/below")], exists, "ERROR_TYPE_FILE_EXISTS", "file"],
      [[change("CREATE_DIR", "d"), change("CREATE_DIR", "d")], directory, "ERROR_TYPE_DIRECTORY_EXISTS", "d"],
      [[change("CREATE_DIR", "sub")], directory, "ERROR_TYPE_DIRECTORY_EXISTS", "sub"],
      [[change("CREATE_DIR", "file")], exists, "ERROR_TYPE_FILE_EXISTS", "file"],
      [[change("UPDATE", "no")], missing, "ERROR_TYPE_FILE_NOT_FOUND", "no"],
      [[change("UPDATE", "dir")], missing, "ERROR_TYPE_FILE_NOT_FOUND", "dir"],
      [[change("CHMOD", "no")], missing, "ERROR_TYPE_FILE_NOT_FOUND", "no"],
      [[change("DELETE", "dir/no")], missing, "ERROR_TYPE_FILE_NOT_FOUND", "dir/no"],
      [[change("DELETE", "no/x")], missing, "ERROR_TYPE_FILE_NOT_FOUND", "no/x"],
      [[change("MOVE", "to", from("no"))], missing, "ERROR_TYPE_FILE_NOT_FOUND", "no"],
      [[change("MOVE", "to", from("dir"))], missing, "ERROR_TYPE_FILE_NOT_FOUND", "dir"],
      [[create("a"), change("MOVE", "file", from("a"))], exists, "ERROR_TYPE_FILE_EXISTS", "file"],
      ...["CREATE", "CREATE_DIR", "UPDATE", "DELETE", "CHMOD"].map(
        (action) => [[change(action, "../x")], outside, "ERROR_TYPE_DIRECTORY_TRAVERSAL", "../x"] as const,
      ),
      [[change("MOVE", "x", from("a/../../file"))], outside, "ERROR_TYPE_DIRECTORY_TRAVERSAL", "a/../../file"],
      [
        [change("DELETE", "no"), create("")],
        { code: status.INVALID_ARGUMENT, message: "You must provide a file path" },
        "ERROR_TYPE_EMPTY_PATH",
        "",
      ],
      [
        [create("invalid://file/name/here")],
        { code: status.INVALID_ARGUMENT, message: 'invalid path: "invalid://file/name/here"' },
        ...(["ERROR_TYPE_INVALID_PATH", "invalid://file/name/here"] as const),
      ],
    ] as const) {
      expect(await failure(repository, changes)).toMatchObject({ ...error, ...fileError(errorType, path) });
    }
    for (const [path, said] of [
      [".git/hooks/pre-commit", ".git/hooks/pre-commit"],
      ["a/.GIT/x", "a/.GIT/x"],
      ["a/..", "."],
    ] as const) {
      expect(await failure(repository, [create(path)])).toMatchObject({ code: status.INTERNAL, message: `invalid path: '${said}'` });
    }
    expect(await filesOf(repository)).toEqual({ "100644 file": "x", "100644 dir/x": "x", "160000 sub": "1".repeat(40) });
  });
  test("names lose what git forbids, and none may be left", async () => {
    const repository = await node.create();
    for (const name of ["Ja<ne\n D>oe", ",:;<>\"'\nJane Doe,:;<>'\"\n"]) {
      const { commitId } = await commit(repository, [], { user: { ...jane, name: bytes(name) }, timestamp: { seconds: 12, nanos: 34 } });
      const found = await node.call("gitaly.CommitService/FindCommit", { repository, revision: bytes(commitId) });
      const person = {
        name: bytes("Jane Doe"),
        email: bytes("janedoe@gitlab.com"),
        date: { seconds: "12", nanos: 0 },
        timezone: bytes("+0800"),
      };
      expect(found.commit).toMatchObject({ author: person, committer: person, body: bytes("Change files") });
    }
    const message = "commit: failed to parse signature - Signature cannot have an empty name or email";
    for (const wrong of [{ name: bytes("") }, { email: bytes("") }, { name: bytes(" ") }]) {
      expect(await failure(repository, [], { user: { ...jane, ...wrong } })).toMatchObject({ code: status.INVALID_ARGUMENT, message });
    }
  });

  test("a commit can start from another branch, commit or repository", async () => {
    await using work = await TempRepo.create();
    const first = await work.commit("a", "one");
    const second = await work.commit("b", "two");
    await work.git("branch", "old", first);
    const repository = await node.publish(work);
    const parentOf = async (where: RepositoryMessage, commitId: string) => {
      const { commit: found } = await node.call("gitaly.CommitService/FindCommit", { repository: where, revision: bytes(commitId) });
      return found.parentIds;
    };
    const start = { startBranchName: bytes("main") };
    const made = await commit(repository, [create("c", "x")], { ...start, branchName: bytes("new"), force: true });
    expect(made).toMatchObject({ repoCreated: false, branchCreated: true });
    expect(await parentOf(repository, made.commitId)).toEqual([second]);
    expect(await failure(repository, [], { ...start, branchName: bytes("old") })).toMatchObject({
      ...{ code: status.FAILED_PRECONDITION, message: "reference update: reference does not point to expected object", detail: undefined },
    });
    const forced = await commit(repository, [create("c", "x")], { startSha: first, branchName: bytes("main"), force: true });
    expect(await parentOf(repository, forced.commitId)).toEqual([first]);
    expect(await filesOf(repository)).toEqual({ "100644 a": "one", "100644 c": "x" });
    const alone = await commit(repository, [create("c", "x")], { branchName: bytes("alone") });
    expect([alone.branchCreated, await parentOf(repository, alone.commitId)]).toEqual([true, []]);

    const other = await node.create();
    const fields = { startRepository: repository, branchName: bytes("main") };
    // "two" is in the history that comes with the commit.
    const far = await commit(other, [create("c", "two")], { ...fields, startSha: second });
    expect(far).toMatchObject({ repoCreated: true, branchCreated: true });
    expect(await parentOf(other, far.commitId)).toEqual([second]);
    expect(await filesOf(other)).toEqual({ "100644 a": "one", "100644 b": "two", "100644 c": "two" });
    const near = await commit(other, [create("d", "x")], { ...fields, branchName: bytes("copy"), startBranchName: bytes("old") });
    expect(await parentOf(other, near.commitId)).toEqual([first]);
    expect(await filesOf(other, "copy")).toEqual({ "100644 a": "one", "100644 d": "x" });
  });

  test("a start that does not exist is refused, but an empty repository gets its first commit", async () => {
    const repository = await node.create();
    expect(await commit(repository, [], { startBranchName: bytes("master") })).toMatchObject({ repoCreated: true, branchCreated: true });
    for (const [fields, code, message] of [
      [{ startBranchName: bytes("no") }, status.INTERNAL, "resolve parent commit: reference not found"],
      [{ startSha: "1".repeat(40) }, status.INTERNAL, "fetch missing commit: lookup parent commit: reference not found"],
      [{ startSha: "foobar" }, status.INVALID_ARGUMENT, 'invalid object ID: "foobar", expected length 40, got 6'],
    ] as const) {
      expect(await failure(repository, [], { ...fields, branchName: bytes("new") })).toMatchObject({ code, message });
    }
  });

  test("a branch with another value than expected stays", async () => {
    await using work = await TempRepo.create();
    const first = await work.commit("a", "one");
    const second = await work.commit("a", "two");
    const repository = await node.publish(work);
    for (const [expectedOldOid, code, message] of [
      [zero, status.FAILED_PRECONDITION, "reference update: reference already exists"],
      [first, status.FAILED_PRECONDITION, "reference update: reference does not point to expected object"],
      ["1".repeat(40), status.INVALID_ARGUMENT, "cannot resolve expected old object ID: reference not found"],
      ["foobar", status.INVALID_ARGUMENT, 'invalid expected old object ID: invalid object ID: "foobar", expected length 40, got 6'],
    ] as const) {
      expect(await failure(repository, [create("b")], { expectedOldOid, force: true })).toMatchObject({ code, message });
    }
    expect(await commit(repository, [create("b")], { expectedOldOid: second })).toMatchObject({ branchCreated: false, repoCreated: false });
    expect(await commit(repository, [create("b")], { expectedOldOid: zero, branchName: bytes("b") })).toMatchObject({
      branchCreated: true,
    });
    expect(await failure(repository, [], { branchName: bytes("a..b") })).toMatchObject({
      ...{ code: status.FAILED_PRECONDITION, message: "reference update: invalid reference format" },
    });
  });

  test("files that do not fit into memory arrive whole", async () => {
    const repository = await node.create();
    const piece = "0123456789abcde\n".repeat(2 ** 17);
    const pieces = Array.from({ length: 10 }, (_, at) => `${at}${piece}`);
    await commit(repository, [create("small", "x"), create("large", ...pieces), create("next", piece, piece), create("last", "y")]);
    const files = await filesOf(repository);
    expect(files["100644 large"] === pieces.join("")).toBe(true);
    expect(files["100644 next"] === piece + piece).toBe(true);
    expect([files["100644 small"], files["100644 last"]]).toEqual(["x", "y"]);
  });

  test("bad requests say what is wrong, in this order", async () => {
    const repository = await node.create();
    for (const [fields, message] of [
      [{ repository: null, user: null }, "repository not set"],
      [{ user: null, commitMessage: bytes("") }, "empty User"],
      [{ commitMessage: bytes(""), branchName: bytes("") }, "empty CommitMessage"],
      [{ branchName: bytes("") }, "empty BranchName"],
      [{ user: { ...jane, timezone: "Not/AZone" } }, "unknown time zone Not/AZone"],
    ] as const) {
      expect(await failure(repository, [], fields)).toMatchObject({ code: status.INVALID_ARGUMENT, message });
    }
    const [header] = commitRequests(repository, []) as [object];
    const action = { header: { action: "CREATE", filePath: bytes("a"), base64Content: true } };
    for (const [requests, code, message] of [
      [[{ action }], status.INVALID_ARGUMENT, "repository not set"],
      [[header, { action: { content: bytes("x") } }], status.INTERNAL, "content sent before action"],
      [[header, header], status.INTERNAL, "unhandled action payload type: <nil>"],
      [[header, { action }, { action: { content: bytes("TW=u") } }], status.INTERNAL, "the content is no valid base64"],
      [[header, { action }, { action: { content: bytes("TWF") } }], status.INTERNAL, "the content is no valid base64"],
      [commitRequests(repository, [change(-1, "a")]), status.INVALID_ARGUMENT, "NoMethodError: undefined method `downcase' for -1:Integer"],
    ] as const) {
      expect(await node.failure(method, requests)).toMatchObject({ code, message });
    }
  });
});
