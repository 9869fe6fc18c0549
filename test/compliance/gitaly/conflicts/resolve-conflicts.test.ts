import { createHash } from "node:crypto";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { TempRepo } from "../../../support/git/temp-repo.ts";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";
import { jane as user } from "../../../support/grpc/operation-user.ts";

const method = "gitaly.ConflictsService/ResolveConflicts";
const bytes = (text: string) => Buffer.from(text, "latin1");
const idOf = (path: string, oldLine: number, newLine: number) => `${createHash("sha1").update(path).digest("hex")}_${oldLine}_${newLine}`;
const [sourceBranch, targetBranch] = [bytes("main"), bytes("other")];

onEachKindOfNode((node) => {
  /** `main` and `other` have changed lines of the same files. */
  const scene = async (work: TempRepo, files: Record<string, readonly [base: string, ours: string, theirs: string]>) => {
    const write = async (side: 0 | 1 | 2) => {
      for (const [name, contents] of Object.entries(files)) await writeFile(join(work.dir, name), bytes(contents[side]));
      await work.git("add", ".");
      await work.git("commit", "-q", "--allow-empty", "-m", "x");
    };
    await write(0);
    await work.git("branch", "other");
    await write(1);
    await work.git("checkout", "-q", "other");
    await write(2);
    const repository = await node.publish(work);
    const [ourCommitOid, theirCommitOid] = [await work.git("rev-parse", "main"), await work.git("rev-parse", "other")];
    const about = { repository, targetRepository: repository, sourceBranch, targetBranch, user, timestamp: { seconds: 12 } };
    const header = { ...about, ourCommitOid, theirCommitOid, commitMessage: bytes("Resolve") };
    const messages = (resolutions: unknown, change: object = {}) => {
      const json = Buffer.from(JSON.stringify(resolutions));
      return [{ header: { ...header, ...change } }, { filesJson: json.subarray(0, 5) }, { filesJson: json.subarray(5) }];
    };
    return { repository, header, messages };
  };
  const resolution = (path: string, rest: object) => ({ old_path: path, new_path: path, ...rest });

  test("each conflict gets the side that was chosen for it, and lines keep their ends", async () => {
    await using work = await TempRepo.create();
    const { repository, header, messages } = await scene(work, {
      a: ["1\r\n2\r\n3\r\n4\r\n", "1\r\n2\r\nours\r\n4\r\n", "1\r\n2\r\ntheirs\r\n4\r\n"],
      b: ["1\n2\n3\n4\n5\n6\n7", "one\nand a half\n2\n3\n4\n5\n6\nseven", "eins\n2\n3\n4\n5\n6\nsieben"],
      c: ["x\n", "y\n", "z\n"],
    });
    const choices = [
      resolution("a", { sections: { [idOf("a", 3, 3)]: "origin" } }),
      resolution("b", { sections: { [idOf("b", 1, 1)]: "head", [idOf("b", 7, 8)]: "origin" } }),
      resolution("c", { content: "\xe4\n" }),
    ];
    expect(await node.messages(method, messages(choices))).toEqual([{ resolutionError: "" }]);
    await work.git("fetch", "-q", node.urlOf(repository), "main");
    expect(await work.git("show", "FETCH_HEAD:a")).toBe("1\r\n2\r\ntheirs\r\n4\r");
    expect(await work.git("show", "FETCH_HEAD:b")).toBe("one\nand a half\n2\n3\n4\n5\n6\nsieben");
    expect(await work.git("show", "FETCH_HEAD:c")).toBe("\xc3\xa4");
    const jane = "Jane Doe <janedoe@gitlab.com> 12 +0800";
    expect(await work.git("log", "-1", "--format=%P|%an <%ae> %ad|%cn <%ce> %cd|%B", "--date=raw", "FETCH_HEAD")).toBe(
      `${header.ourCommitOid} ${header.theirCommitOid}|${jane}|${jane}|Resolve`,
    );
  });

  test("without conflicts, the answer to an empty list is a merge", async () => {
    await using work = await TempRepo.create();
    const { repository, header, messages } = await scene(work, { a: ["1\n", "1\n", "2\n"], b: ["1\n", "2\n", "1\n"] });
    await node.messages(method, messages([]));
    await work.git("fetch", "-q", node.urlOf(repository), "main");
    expect(await work.git("log", "-1", "--format=%P %T", "FETCH_HEAD")).toBe(
      `${header.ourCommitOid} ${header.theirCommitOid} ${await work.git("merge-tree", "--write-tree", "main", "other")}`,
    );
  });

  test("what is not resolved is part of the answer, and the branch stays", async () => {
    await using work = await TempRepo.create();
    const { repository, header, messages } = await scene(work, { a: ["1\n", "2\n", "3\n"], b: ["1\n", "2\n", "3\n"] });
    const marked = "<<<<<<< a\n2\n=======\n3\n>>>>>>> a\n";
    const both = { sections: { [idOf("a", 1, 1)]: "head" } };
    for (const [resolutions, resolutionError] of [
      [[resolution("a", { sections: {} })], `Missing resolution for section ID: ${idOf("a", 1, 1)}`],
      [[resolution("a", { content: marked })], "Resolved content has no changes for file a"],
      [[resolution("a", both)], "Missing resolutions for the following files: b"],
    ] as const) {
      expect(await node.messages(method, messages(resolutions))).toEqual([{ resolutionError }]);
    }
    expect(await work.git("ls-remote", node.urlOf(repository), "refs/heads/main")).toContain(header.ourCommitOid);
  });

  test("texts with marks of their own, empty or long ones, and files without conflicts are refused", async () => {
    await using work = await TempRepo.create();
    const long = "a line of text\n".repeat(20_000);
    const { messages } = await scene(work, {
      marked: ["1\n=======\n", "2\n=======\n", "3\n=======\n"],
      long: [`1\n${long}`, `2\n${long}`, `3\n${long}`],
      fine: ["1\n", "1\n", "1\n"],
    });
    const chosen = (path: string) => [resolution(path, { sections: { [idOf(path, 1, 1)]: "head" } })];
    for (const [path, code, message] of [
      ["marked", status.INVALID_ARGUMENT, 'resolve: parse conflict for "marked": unexpected conflict delimiter'],
      ["long", status.INTERNAL, 'resolve: parse conflict for "long": merging is not supported for file'],
      ["fine", status.INTERNAL, "NoMethodError: undefined method `resolve_lines' for nil:NilClass"],
    ] as const) {
      expect(await node.failure(method, messages(chosen(path)))).toMatchObject({ code, message });
    }
  });

  test("bad requests say what is wrong, in this order", async () => {
    await using work = await TempRepo.create();
    const { messages } = await scene(work, { a: ["1\n", "2\n", "3\n"] });
    const none = bytes("");
    const invalid = status.INVALID_ARGUMENT;
    expect(await node.failure(method, [{ filesJson: bytes("[]") }])).toMatchObject({ code: invalid });
    for (const [change, code, message] of [
      [{ ourCommitOid: "", targetRepository: null }, invalid, "empty OurCommitOid"],
      [{ targetRepository: null, theirCommitOid: "" }, invalid, "empty TargetRepository"],
      [{ theirCommitOid: "", sourceBranch: none }, invalid, "empty TheirCommitOid"],
      [{ sourceBranch: none, targetBranch: none }, invalid, "empty SourceBranch"],
      [{ targetBranch: none, commitMessage: none }, invalid, "empty TargetBranch"],
      [{ commitMessage: none, user: null }, invalid, "empty CommitMessage"],
      [{ user: null }, invalid, "empty User"],
      [{ user: { ...user, timezone: "x" } }, invalid, "unknown time zone x"],
      [{ ourCommitOid: "conflict" }, status.INTERNAL, "Rugged::InvalidError: unable to parse OID - contains invalid characters"],
    ] as const) {
      expect(await node.failure(method, messages([], change))).toMatchObject({ code, message });
    }
    const empty = await node.failure(method, messages([resolution("a", {})]));
    expect(empty).toMatchObject({ code: invalid, message: "missing sections or content for a resolution" });
  });
});
