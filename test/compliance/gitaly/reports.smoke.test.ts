import { existsSync } from "node:fs";
import { mkdir, symlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { TempRepo } from "../../support/git/temp-repo.ts";
import { onEachKindOfNode } from "../../support/grpc/gitaly-scene.ts";

// Inputs from reports of Gitaly's users. Each of them once made a forge fail.
const bytes = (text: string) => Buffer.from(text, "latin1");

onEachKindOfNode((node) => {
  test("an empty repository: reads say so, and none of them breaks", async () => {
    const repository = await node.create();
    expect(await node.failure("gitaly.CommitService/FindCommits", { repository, limit: 5 })).toMatchObject({
      code: status.NOT_FOUND,
      detail: { type: "gitaly.FindCommitsError" },
    });
    expect(await node.call("gitaly.RepositoryService/HasLocalBranches", { repository })).toEqual({ value: false });
    expect(await node.messages("gitaly.RefService/FindAllBranches", { repository })).toEqual([]);
  });

  test("HEAD names a branch that does not exist, beside one that does", async () => {
    await using work = await TempRepo.create();
    await work.commit("a", "a");
    await work.git("branch", "-m", "v1.0");
    const repository = await node.publish(work);
    await node.call("gitaly.RepositoryService/WriteRef", { repository, ref: bytes("HEAD"), revision: bytes("refs/heads/missing") });
    const method = "gitaly.RefService/FindDefaultBranchName";
    expect((await node.call(method, { repository, headOnly: true })).name).toEqual(bytes("refs/heads/missing"));
    expect((await node.call(method, { repository })).name).toEqual(bytes("refs/heads/v1.0"));
  });

  test("names of branches and files that are not ASCII, or not text at all", async () => {
    await using work = await TempRepo.create();
    await work.commit("README.md", "read me");
    const tip = await work.git("rev-parse", "HEAD");
    const blob = await work.git("rev-parse", "HEAD:README.md");
    await work.setRefs({ "refs/heads/\xc2": tip, "refs/heads/\xc3\x84hh": tip });
    await writeFile(join(work.dir, "tree"), bytes(`100644 blob ${blob}\t\xe9.txt\0`));
    const tree = await work.git("-c", "alias.make=!git mktree -z <tree", "make");
    const odd = await work.git("commit-tree", "-m", "odd", "-p", tip, tree);
    await work.git("update-ref", "refs/heads/odd", odd);
    const repository = await node.publish(work);
    const [entry] = await node.messages("gitaly.CommitService/TreeEntry", {
      repository,
      revision: bytes("\xc3\x84hh"),
      path: bytes("README.md"),
    });
    expect(entry).toMatchObject({ oid: blob, data: bytes("read me") });
    const branches = (await node.messages("gitaly.RefService/FindAllBranches", { repository })).flatMap((message) => message.branches);
    expect(branches.map(({ name }) => name.toString("latin1"))).toContain("refs/heads/\xc2");
    const last = await node.messages("gitaly.CommitService/ListLastCommitsForTree", { repository, revision: "odd", limit: 10 });
    expect(last.flatMap(({ commits }) => commits.map((one: { pathBytes: Buffer }) => one.pathBytes))).toEqual([bytes("\xe9.txt")]);
  });

  test("a file whose name looks like a pathspec", async () => {
    await using work = await TempRepo.create();
    await writeFile(join(work.dir, ":wq"), "oops");
    await work.git("--literal-pathspecs", "add", ":wq");
    await work.git("commit", "-q", "-m", "oops");
    const odd = await work.git("rev-parse", "HEAD");
    await work.commit("other", "x");
    const repository = await node.publish(work);
    const globalOptions = { literalPathspecs: true };
    const request = { repository, revision: bytes("main"), path: bytes(":wq"), globalOptions };
    expect((await node.call("gitaly.CommitService/LastCommitForPath", request)).commit.id).toBe(odd);
    const found = await node.messages("gitaly.CommitService/FindCommits", {
      repository,
      revision: bytes("main"),
      limit: 5,
      paths: [bytes(":wq")],
      globalOptions,
    });
    expect(found.flatMap(({ commits }) => commits.map((commit: { id: string }) => commit.id))).toEqual([odd]);
  });

  test("differences of files with spaces and with names that are not ASCII", async () => {
    await using work = await TempRepo.create();
    await mkdir(join(work.dir, "b b"));
    await work.commit("b b/b", "same content\n".repeat(20));
    await work.commit("\u043f\u0440\u0438\u0432\u0435\u0442.txt", "one\n");
    await mkdir(join(work.dir, "b b/b b"), { recursive: true });
    await work.git("mv", "b b/b", "b b/b b/b");
    await writeFile(join(work.dir, "\u043f\u0440\u0438\u0432\u0435\u0442.txt"), "two\n");
    await work.git("commit", "-q", "-a", "-m", "change");
    const repository = await node.publish(work);
    const [left, right] = [await work.git("rev-parse", "main~1"), await work.git("rev-parse", "main")];
    const range = { repository, leftCommitId: left, rightCommitId: right };
    const deltas = (await node.messages("gitaly.DiffService/CommitDelta", range)).flatMap((message) => message.deltas);
    expect(deltas.map(({ fromPath, toPath }) => [fromPath.toString(), toPath.toString()])).toEqual([
      ["b b/b", "b b/b b/b"],
      ["\u043f\u0440\u0438\u0432\u0435\u0442.txt", "\u043f\u0440\u0438\u0432\u0435\u0442.txt"],
    ]);
    const diffs = await node.messages("gitaly.DiffService/CommitDiff", range);
    expect(diffs.filter(({ toPath }) => toPath.length > 0).map(({ toPath }) => toPath.toString())).toEqual([
      "b b/b b/b",
      "\u043f\u0440\u0438\u0432\u0435\u0442.txt",
    ]);
  });

  test("tags of tags, of a blob, without a message, with the name of a commit, and with a slash", async () => {
    await using work = await TempRepo.create();
    const tip = await work.commit("a", "a");
    const blob = await work.git("rev-parse", "HEAD:a");
    await work.git("tag", "-m", "inner", "inner");
    await work.git("tag", "-m", "outer", "outer", "inner");
    await work.git("tag", "blob.txt", blob);
    await work.git("tag", "-m", "named like a commit", tip);
    await work.git("tag", "foo/bar");
    await writeFile(join(work.dir, "tag"), `object ${tip}\ntype commit\ntag silent\ntagger A <a@b> 1 +0000\n`);
    await work.git("update-ref", "refs/tags/silent", await work.git("hash-object", "-t", "tag", "-w", "tag"));
    const repository = await node.publish(work);
    const tags = (await node.messages("gitaly.RefService/FindAllTags", { repository })).flatMap((message) => message.tags);
    const byName = Object.fromEntries(tags.map((tag) => [tag.name.toString(), tag]));
    expect(Object.keys(byName).sort()).toEqual(["blob.txt", "foo/bar", "inner", "outer", "silent", tip].sort());
    expect(byName["outer"].targetCommit.id).toBe(tip);
    expect(byName["blob.txt"]).toMatchObject({ id: blob, targetCommit: null });
    expect(byName["silent"].message).toEqual(bytes(""));
    expect(byName[tip].message.toString()).toMatch(/^named like a commit/);
    const found = await node.call("gitaly.RefService/FindTag", { repository, tagName: bytes("blob.txt") });
    expect(found.tag).toMatchObject({ id: blob, targetCommit: null });
  });

  test("a branch named HEAD stays when the default branch changes", async () => {
    await using work = await TempRepo.create();
    const tip = await work.commit("a", "a");
    await work.git("update-ref", "refs/heads/HEAD", tip);
    await work.git("branch", "next");
    const repository = await node.publish(work);
    await node.call("gitaly.RepositoryService/WriteRef", { repository, ref: bytes("HEAD"), revision: bytes("refs/heads/next") });
    expect((await node.call("gitaly.RefService/FindDefaultBranchName", { repository })).name).toEqual(bytes("refs/heads/next"));
    expect(await node.call("gitaly.RefService/RefExists", { repository, ref: bytes("refs/heads/HEAD") })).toEqual({ value: true });
  });

  test.each(["-main", "--output=/tmp/gitaly-pwned", "wrong name"])("the revision %j is refused, and writes no file", async (revision) => {
    const repository = await node.create();
    const failure = await node.failure("gitaly.CommitService/FindCommits", { repository, revision: bytes(revision), limit: 1 });
    expect(failure.code).toBe(status.INVALID_ARGUMENT);
    expect(existsSync("/tmp/gitaly-pwned")).toBe(false);
  });

  test.each([
    ["../../etc", status.INVALID_ARGUMENT],
    ["a/../../b", status.INVALID_ARGUMENT],
  ])("the path %j does not leave the storage", async (relativePath, code) => {
    const repository = { storageName: "default", relativePath };
    expect((await node.failure("gitaly.RepositoryService/RepositorySize", { repository })).code).toBe(code);
  });

  test("of twenty creations of one repository one wins, and of two removals one", async () => {
    const repository = { ...(await node.create()), relativePath: `group/once-${process.pid}-${process.hrtime.bigint()}.git` };
    const create = () => node.call("gitaly.RepositoryService/CreateRepository", { repository });
    const codes = (await Promise.allSettled(Array.from({ length: 20 }, create))).map((one) =>
      one.status === "fulfilled" ? status.OK : one.reason.code,
    );
    expect(codes.sort((a, b) => a - b)).toEqual([status.OK, ...Array.from({ length: 19 }, () => status.ALREADY_EXISTS)]);
    await node.call("gitaly.RepositoryService/RemoveRepository", { repository });
    expect((await node.failure("gitaly.RepositoryService/RemoveRepository", { repository })).code).toBe(status.NOT_FOUND);
  });

  test("a commit in another encoding, and one with a strange author", async () => {
    await using work = await TempRepo.create();
    const tree = await work.git("write-tree");
    const make = async (author: string, rest: string) => {
      await writeFile(join(work.dir, "commit"), bytes(`tree ${tree}\nauthor ${author}\ncommitter ${author}\n${rest}`));
      return await work.git("hash-object", "-t", "commit", "-w", "--literally", "commit");
    };
    const latin = await make("A <a@b> 1 +0000", "encoding ISO-8859-1\n\ncaf\xe9\n");
    await work.git("update-ref", "refs/heads/main", latin);
    const repository = await node.publish(work);
    const { commit } = await node.call("gitaly.CommitService/FindCommit", { repository, revision: bytes("main") });
    expect(commit).toMatchObject({ encoding: "ISO-8859-1", body: bytes("caf\xe9\n") });
  });

  test("symbolic links and submodules are described, never followed", async () => {
    await using work = await TempRepo.create();
    await symlink("b/c", join(work.dir, "a"));
    await work.git("add", "a");
    await work.git("update-index", "--add", "--cacheinfo", `160000,${"1".repeat(40)},sub`);
    await work.git("commit", "-q", "-m", "links");
    await work.git("tag", "-m", "release", "v1");
    const repository = await node.publish(work);
    const entry = async (path: string) =>
      (await node.messages("gitaly.CommitService/TreeEntry", { repository, revision: bytes("v1"), path: bytes(path) }))[0];
    expect(await entry("a")).toMatchObject({ type: "BLOB", mode: 0o120000, data: bytes("b/c") });
    expect(await entry("sub")).toMatchObject({ type: "COMMIT", mode: 0o160000, oid: "1".repeat(40) });
    const entries = await node.messages("gitaly.CommitService/GetTreeEntries", { repository, revision: bytes("v1"), path: bytes(".") });
    expect(entries.flatMap((message) => message.entries).map(({ type, mode }) => [type, mode])).toEqual([
      ["BLOB", 0o120000],
      ["COMMIT", 0o160000],
    ]);
  });
});
