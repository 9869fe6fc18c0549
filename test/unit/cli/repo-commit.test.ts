import { expect, test } from "vitest";
import type { UserCommitFilesRequest } from "../../../src/proto/gen/gitaly/UserCommitFilesRequest.ts";
import { runFakeCli } from "../../support/cli/fake-cli.ts";
import { fakeConnect } from "../../support/cli/fake-cluster.ts";

const words = ["repo", "commit", "a.git", "--branch", "main", "--message", "Text of a commit"];
const author = ["--author", "Ann Lee <ann@example.com>"];

test("repo commit sends standard input as the content of a file, and the author", async () => {
  const sent: UserCommitFilesRequest[] = [];
  const branchUpdate = { commitId: "12ab", branchCreated: true, repoCreated: true };
  const connect = fakeConnect({
    ref: { listRefs: async function* () {} },
    operation: {
      userCommitFiles: async (requests) => {
        for await (const request of requests) sent.push(request);
        return { branchUpdate, indexError: "", preReceiveError: "" };
      },
    },
  });
  const ran = await runFakeCli([...words, "dir/a=b=-", ...author], { deps: { connect } });
  expect(ran.code).toBe(2);
  const piped = await runFakeCli([...words, "dir/a=-", "--delete", "old", ...author], {
    deps: { connect },
    stdin: [Buffer.from("on"), Buffer.from("e\n")],
  });
  expect(piped).toMatchObject({ code: 0, stdout: "12ab\n" });
  const user = { name: Buffer.from("Ann Lee"), email: Buffer.from("ann@example.com") };
  expect(sent).toMatchObject([
    {
      header: { user, branchName: Buffer.from("main"), commitMessage: Buffer.from("Text of a commit\n"), startSha: "", expectedOldOid: "" },
    },
    { action: { header: { action: "DELETE", filePath: Buffer.from("old") } } },
    { action: { header: { action: "CREATE", filePath: Buffer.from("dir/a") } } },
    { action: { content: Buffer.from("on") } },
    { action: { content: Buffer.from("e\n") } },
  ]);
});

test.each(["docs", "docs/", "docs/a"])("repo commit puts a new file in the place of what --delete %s removes", async (deleted) => {
  const sent: unknown[] = [];
  const connect = fakeConnect({
    ref: {
      listRefs: async function* () {
        yield {
          references: [{ name: Buffer.from("refs/heads/main"), target: "1".repeat(40), peeledTarget: "", taggerDate: null }],
          paginationCursor: null,
        };
      },
    },
    commit: {
      treeEntry: async function* () {
        yield { type: "BLOB", oid: "2".repeat(40), size: "1", mode: 0o100644, data: Buffer.alloc(0) };
      },
    },
    operation: {
      userCommitFiles: async (requests) => {
        for await (const { action } of requests) if (action?.header) sent.push(`${action.header.action} ${action.header.filePath}`);
        return { branchUpdate: { commitId: "12ab", branchCreated: false, repoCreated: false }, indexError: "", preReceiveError: "" };
      },
    },
  });
  const ran = await runFakeCli([...words, "docs/a=-", `docsb=${import.meta.filename}`, "--delete", deleted, ...author], {
    deps: { connect },
    stdin: [Buffer.from("one\n")],
  });
  expect(ran).toMatchObject({ code: 0 });
  expect(sent).toEqual([`DELETE ${deleted}`, "CREATE docs/a", "DELETE docsb", "CREATE docsb"]);
});

test.each([
  [[...author], "name files as PATH=FILE"],
  [["a", ...author], "name files as PATH=FILE"],
  [["a=-", "b=-", ...author], "only one file can come from standard input"],
  [["a=-", "--author", "Ann"], "name the author as"],
])("repo commit %j says what is missing", async (more, problem) => {
  expect(await runFakeCli([...words, ...more])).toMatchObject({ code: 2, stderr: expect.stringContaining(problem) });
});
