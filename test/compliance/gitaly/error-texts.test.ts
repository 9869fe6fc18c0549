import { beforeAll, expect, test } from "vitest";
import { TempRepo } from "../../support/git/temp-repo.ts";
import { onEachKindOfNode, type RepositoryMessage } from "../../support/grpc/gitaly-scene.ts";

const bytes = (text: string) => Buffer.from(text);
const patterns = [bytes("refs/")];
const paginationParams = { pageToken: "refs/heads/gone" };
const option = "invalid revision: revision can't start with '-'";
const shortId = 'invalid object ID: "abc", expected length 40, got 3';
const noPage = "invalid page token: sending lines: could not find page token";

/** Gitaly 18.9 answers these requests with these texts. Some clients match on them. */
const texts: readonly (readonly [string, object, string])[] = [
  ["BlobService/ListBlobs", { revisions: ["-x"] }, option],
  ["CommitService/CountCommits", { revisions: [bytes("-x")] }, option],
  ["CommitService/ListCommits", { revisions: ["-x"] }, option],
  ["CommitService/GetCommitSignatures", { commitIds: ["abc"] }, shortId],
  [
    "CommitService/GetTreeEntries",
    { revision: bytes("main"), path: bytes("."), paginationParams },
    "could not find starting OID: refs/heads/gone",
  ],
  ["DiffService/DiffBlobs", { blobPairs: [{ leftBlob: bytes("abc") }] }, `getting left blob info: validating blob ID: ${shortId}`],
  ["DiffService/FindChangedPaths", { commits: ["gone"] }, 'resolving commit: revision can not be found: "gone"'],
  ["RefService/FindAllTags", { sortBy: { direction: 7 } }, "unsupported sorting direction: 7"],
  ["RefService/FindAllTags", { paginationParams }, "could not find page token"],
  [
    "RefService/FindBranch",
    { name: bytes("m*") },
    'target reference is ambiguous: reference is ambiguous: conflicts with "refs/heads/main"',
  ],
  ["RefService/FindLocalBranches", { paginationParams }, noPage],
  ["RefService/FindLocalBranches", { excludePatterns: [bytes("x")] }, 'exclude pattern must start with "refs/heads/": "x"'],
  ["RefService/ListRefs", { patterns, paginationParams }, noPage],
  ["RefService/ListRefs", { patterns, excludePatterns: [bytes("")] }, "empty exclude pattern"],
  [
    "RefService/ListRefs",
    { patterns, excludePatterns: [bytes("refs/\\u00\0")] },
    'exclude pattern contains null byte: "refs/\\\\u00\\x00"',
  ],
  ["RefService/ListTagNamesContainingCommit", { commitId: "abc" }, shortId],
  ["RepositoryService/CreateRepository", {}, "creating repository: repository exists already"],
  ["RepositoryService/GetArchive", {}, "invalid commitId: empty revision"],
  ["RepositoryService/GetRawChanges", { toRevision: "main" }, `invalid 'from' revision: ""`],
];

onEachKindOfNode((node) => {
  let repository: RepositoryMessage;
  beforeAll(async () => {
    await using work = await TempRepo.create();
    await work.commit("a.txt", "one\n");
    repository = await node.publish(work);
  });

  test.each(texts)("%s answers with Gitaly's text (%#)", async (method, request, text) => {
    expect((await node.failure(`gitaly.${method}`, { repository, ...request })).message).toBe(text);
  });

  test("the reason for git's failure reaches the client", async () => {
    const failure = await node.failure("gitaly.RepositoryService/CreateBundleFromRefList", [{ repository, patterns: [bytes("gone")] }]);
    expect(failure.message).toBe("create bundle: refusing to create empty bundle");
  });

  test("a huge page token is not parsed", async () => {
    const request = { repository, patterns, paginationParams: { pageToken: "W1tb".repeat(100_000), limit: 1 } };
    expect((await node.failure("gitaly.RefService/ListRefs", request)).message).toContain("the page token is too long");
  });
});
