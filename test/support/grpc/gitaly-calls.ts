import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { git } from "../git/stock-git.ts";

/** What stock git says about a history. */
export interface HistoryFacts {
  readonly tip: string;
  readonly parent: string;
  /** The number of commits of `main`. */
  readonly count: number;
  readonly subject: string;
  /** A file that the newest commit has changed. */
  readonly changed: string;
  /** The largest file. */
  readonly path: string;
  readonly blob: string;
  readonly size: number;
  /** An annotated tag. */
  readonly tag: string;
  /** A commit with a signature. */
  readonly signed: string;
}

/** An RPC with its request, and the start of its first response as protobuf's JSON has it. */
export type ExpectedCall = readonly [method: string, request: object, response: object];

const bytes = (text: string) => Buffer.from(text).toString("base64");

/** Asks stock git about `main` in `dir`, and makes the tag `v1` and the ref `refs/signed/one`. */
export async function historyFacts(dir: string): Promise<HistoryFacts> {
  const ask = async (...args: string[]) => (await git("-C", dir, ...args)).trim();
  await ask("tag", "-a", "v1", "-m", "first", "main");
  const header = (await ask("rev-parse", "--show-object-format")) === "sha1" ? "gpgsig" : "gpgsig-sha256";
  const file = join(dir, ".git", "signed");
  await writeFile(file, (await ask("cat-file", "commit", "main")).replace("\n\n", `\n${header} a signature\n\n`));
  const signed = await ask("hash-object", "-w", "-t", "commit", file);
  await ask("update-ref", "refs/signed/one", signed);
  const sizeOf = (entry: string) => Number(entry.split(/\s+/)[3]);
  const entries = (await ask("ls-tree", "-r", "-l", "main")).split("\n").sort((a, b) => sizeOf(b) - sizeOf(a));
  const path = entries[0]?.split("\t")[1] ?? "";
  return {
    changed: (await ask("diff-tree", "-r", "--name-only", "--diff-filter=AM", "main~1", "main")).split("\n")[0] ?? "",
    tip: await ask("rev-parse", "main"),
    parent: await ask("rev-parse", "main~1"),
    count: Number(await ask("rev-list", "--count", "main")),
    subject: await ask("log", "-1", "--format=%s", "main"),
    path,
    blob: await ask("rev-parse", `main:${path}`),
    size: Number(await ask("cat-file", "-s", `main:${path}`)),
    tag: await ask("rev-parse", "v1"),
    signed,
  };
}

/** A call of each RPC that reads a repository. */
export function readingCalls(repository: object, facts: HistoryFacts): readonly ExpectedCall[] {
  const { tip, parent, count, subject, changed, path, blob, size, tag, signed } = facts;
  const main = { repository, revision: bytes("main") };
  const commit = { id: tip, subject: bytes(subject) };
  const branch = { name: bytes("refs/heads/main"), targetCommit: { id: tip } };
  const between = { repository, leftCommitId: parent, rightCommitId: tip };
  const [file, change] = [bytes(path), bytes(changed)];
  return [
    ["RepositoryService.RepositoryExists", { repository }, { exists: true }],
    ["RepositoryService.RepositorySize", { repository }, {}],
    ["RepositoryService.ObjectFormat", { repository }, { format: tip.length === 40 ? "OBJECT_FORMAT_SHA1" : "OBJECT_FORMAT_SHA256" }],
    ["RepositoryService.HasLocalBranches", { repository }, { value: true }],
    ["RepositoryService.FindMergeBase", { repository, revisions: [bytes("main"), bytes(parent)] }, { base: parent }],
    ["RepositoryService.GetRawChanges", { repository, fromRevision: parent, toRevision: tip }, { rawChanges: [{ newPathBytes: change }] }],
    ["RepositoryService.GetArchive", { repository, commitId: tip, format: "TAR", prefix: "app", includeLfsBlobs: true }, {}],
    ["RepositoryService.FindLicense", { repository }, {}],
    ["RepositoryService.SearchFilesByName", { repository, ref: bytes("main"), query: path }, { files: [file] }],
    ["RepositoryService.SearchFilesByContent", { repository, ref: bytes("main"), query: "content" }, {}],
    ["RepositoryService.GetFileAttributes", { ...main, attributes: ["text"], paths: [path] }, {}],
    ["RefService.FindDefaultBranchName", { repository }, { name: bytes("refs/heads/main") }],
    ["RefService.ListRefs", { repository, patterns: [bytes("refs/heads/main")] }, { references: [{ target: tip }] }],
    ["RefService.FindLocalBranches", { repository }, { localBranches: [branch] }],
    ["RefService.FindAllBranches", { repository }, { branches: [{ name: bytes("refs/heads/main"), target: { id: tip } }] }],
    ["RefService.FindAllTags", { repository }, { tags: [{ name: bytes("v1"), id: tag }] }],
    ["RefService.FindTag", { repository, tagName: bytes("v1") }, { tag: { id: tag, message: bytes("first"), targetCommit: { id: tip } } }],
    ["RefService.RefExists", { repository, ref: bytes("refs/heads/main") }, { value: true }],
    ["RefService.FindBranch", { repository, name: bytes("main") }, { branch: { targetCommit: { id: tip } } }],
    ["RefService.ListBranchNamesContainingCommit", { repository, commitId: tip }, { branchNames: [bytes("main")] }],
    ["RefService.ListTagNamesContainingCommit", { repository, commitId: tip }, { tagNames: [bytes("v1")] }],
    ["RefService.GetTagMessages", { repository, tagIds: [tag] }, { tagId: tag }],
    ["RefService.FindRefsByOID", { repository, oid: tip, refPatterns: ["refs/heads/"] }, { refs: ["refs/heads/main"] }],
    ["CommitService.FindCommit", main, { commit }],
    ["CommitService.ListCommits", { repository, revisions: ["main"], paginationParams: { limit: 1 } }, { commits: [commit] }],
    ["CommitService.CommitIsAncestor", { repository, ancestorId: parent, childId: tip }, { value: true }],
    ["CommitService.TreeEntry", { ...main, path: file }, { type: "BLOB", oid: blob, size: String(size) }],
    ["CommitService.CountCommits", main, { count }],
    ["CommitService.CountDivergingCommits", { repository, from: bytes(parent), to: bytes("main"), maxCount: 10 }, { rightCount: 1 }],
    ["CommitService.GetTreeEntries", { ...main, path: bytes("."), recursive: true }, {}],
    ["CommitService.ListFiles", main, {}],
    ["CommitService.CommitStats", main, { oid: tip }],
    ["CommitService.FindAllCommits", { ...main, maxCount: 1 }, { commits: [commit] }],
    ["CommitService.FindCommits", { ...main, limit: 1 }, { commits: [commit] }],
    ["CommitService.RawBlame", { ...main, path: file }, {}],
    ["CommitService.LastCommitForPath", { ...main, path: change }, { commit }],
    ["CommitService.ListLastCommitsForTree", { repository, revision: "main", limit: 1000 }, {}],
    ["CommitService.CommitsByMessage", { ...main, query: subject, limit: 1 }, { commits: [commit] }],
    ["CommitService.ListCommitsByOid", { repository, oid: [tip] }, { commits: [commit] }],
    ["CommitService.ListCommitsByRefName", { repository, refNames: [bytes("main")] }, { commitRefs: [{ commit }] }],
    ["CommitService.GetCommitMessages", { repository, commitIds: [tip] }, { commitId: tip }],
    ["CommitService.GetCommitSignatures", { repository, commitIds: [signed] }, { commitId: signed, signature: bytes("a signature") }],
    ["CommitService.CommitLanguages", main, {}],
    ["CommitService.CheckObjectsExist", { repository, revisions: [bytes("main")] }, { revisions: [{ exists: true }] }],
    ["BlobService.GetBlob", { repository, oid: blob, limit: -1 }, { oid: blob, size: String(size) }],
    ["BlobService.GetBlobs", { repository, revisionPaths: [{ revision: "main", path: file }] }, { oid: blob, type: "BLOB" }],
    ["BlobService.ListBlobs", { repository, revisions: [blob] }, { blobs: [{ oid: blob }] }],
    ["DiffService.CommitDiff", between, { fromPath: change }],
    ["DiffService.CommitDelta", between, { deltas: [{ fromPath: change }] }],
    [
      "DiffService.DiffBlobs",
      { repository, blobPairs: [{ leftBlob: bytes("0".repeat(blob.length)), rightBlob: bytes(blob) }] },
      { rightBlobId: blob },
    ],
    ["DiffService.RawDiff", between, {}],
    ["DiffService.RawPatch", between, {}],
    ["DiffService.DiffStats", between, { stats: [{ path: change }] }],
    ["DiffService.FindChangedPaths", { repository, requests: [{ commitRequest: { commitRevision: tip } }] }, { paths: [{ path: change }] }],
    ["SmartHTTPService.InfoRefsUploadPack", { repository }, {}],
    ["SmartHTTPService.InfoRefsReceivePack", { repository }, {}],
  ];
}

/** Whether `actual` has at least what `expected` has. Bytes are expected in base64. */
export function contains(actual: unknown, expected: unknown): boolean {
  if (Buffer.isBuffer(actual)) return actual.toString("base64") === expected;
  if (typeof expected !== "object" || expected === null) return actual === expected;
  if (typeof actual !== "object" || actual === null) return false;
  return Object.entries(expected).every(([key, value]) => contains((actual as Record<string, unknown>)[key], value));
}
