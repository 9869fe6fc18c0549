import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { TempRepo } from "../../../support/git/temp-repo.ts";
import { type GitalyCaller, type Message, onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";

const method = "gitaly.ConflictsService/ListConflictFiles";
const bytes = (text: string) => Buffer.from(text, "latin1");

/** The files of all responses: each header with the content that follows it. */
const listed = async (node: GitalyCaller, request: object) => {
  const files: { header: Message; content: string }[] = [];
  for (const { files: parts } of await node.messages(method, request)) {
    for (const { header, content } of parts) {
      if (header) files.push({ header, content: "" });
      else (files.at(-1) as { content: string }).content += content.toString("latin1");
    }
  }
  return files;
};

onEachKindOfNode((node) => {
  /** `main` and `other` have no common history. Each has one commit with these files. */
  const scene = async (work: TempRepo, ours: Record<string, string | Buffer>, theirs: Record<string, string | Buffer>) => {
    for (const [name, content] of Object.entries(ours)) await work.commit(name, content);
    await work.git("checkout", "-q", "--orphan", "other");
    await work.git("rm", "-rfq", "--cached", ".");
    for (const [name, content] of Object.entries(theirs)) await work.commit(name, content);
    const repository = await node.publish(work);
    return { repository, ourCommitOid: await work.git("rev-parse", "main"), theirCommitOid: await work.git("rev-parse", "other") };
  };

  test("a file has both sides between marks that name its paths", async () => {
    await using work = await TempRepo.create();
    const request = await scene(work, { a: "apple\n", same: "x\n" }, { a: "mango\n", same: "x\n" });
    const [file, ...more] = await listed(node, request);
    expect(more).toEqual([]);
    expect(file?.content).toBe("<<<<<<< a\napple\n=======\nmango\n>>>>>>> a\n");
    expect(file?.header).toMatchObject({ commitOid: request.ourCommitOid, ourPath: bytes("a"), theirPath: bytes("a"), ourMode: 0o100644 });
    expect(file?.header.ancestorPath).toEqual(bytes(""));
    expect(await listed(node, { ...request, ourCommitOid: request.ourCommitOid.slice(0, 12) })).toHaveLength(1);
    expect(await listed(node, { ...request, skipContent: true })).toMatchObject([{ content: "" }]);
    expect(await node.messages(method, { ...request, theirCommitOid: request.ourCommitOid })).toEqual([]);
  });

  test("a long text arrives in pieces", async () => {
    await using work = await TempRepo.create();
    const text = "a line of text\n".repeat(30_000);
    const request = await scene(work, { a: `1\n${text}` }, { a: `2\n${text}` });
    const flags = ["--write-tree", "--allow-unrelated-histories"];
    const [tree] = (await work.tryGit("merge-tree", ...flags, "main", "other")).stdout.split("\n");
    const merged = (await work.tryGit("cat-file", "blob", `${tree}:a`)).stdout;
    const [file] = await listed(node, request);
    expect(file?.content).toBe(merged.replace("<<<<<<< main", "<<<<<<< a").replace(">>>>>>> other", ">>>>>>> a"));
    const sizes = (await node.messages(method, request)).map(({ files }) =>
      files.reduce((sum: number, { content }: Message) => sum + (content?.length ?? 0), 0),
    );
    expect(Math.max(...sizes)).toBe(128 * 1024);
  });

  test("a text that is not UTF-8 is refused", async () => {
    await using work = await TempRepo.create();
    const request = await scene(work, { a: bytes("\xe4\n") }, { a: bytes("\xf6\n") });
    expect(await node.failure(method, request)).toMatchObject({ code: status.FAILED_PRECONDITION, message: "unsupported encoding" });
  });

  test("a file that one side has deleted is listed only if the caller can take it", async () => {
    await using work = await TempRepo.create();
    await work.commit("a", "1\n");
    await work.git("checkout", "-q", "-b", "other");
    await work.commit("a", "2\n");
    await work.git("checkout", "-q", "main");
    await work.git("rm", "-q", "a");
    await work.git("commit", "-q", "-m", "Gone");
    const repository = await node.publish(work);
    const sides = { ourCommitOid: await work.git("rev-parse", "main"), theirCommitOid: await work.git("rev-parse", "other") };
    const request = { repository, ...sides };
    expect(await node.failure(method, request)).toMatchObject({ code: status.FAILED_PRECONDITION, message: "conflict side missing" });
    const [file] = await listed(node, { ...request, allowTreeConflicts: true });
    expect(file?.content).toBe("2\n");
    expect(file?.header).toMatchObject({ ourPath: bytes(""), theirPath: bytes("a"), ancestorPath: bytes("a"), ourMode: 0 });
  });

  test("bad requests say what is wrong, in this order", async () => {
    await using work = await TempRepo.create();
    const ourCommitOid = await work.commit("a", "1\n");
    const repository = await node.publish(work);
    for (const [request, code, message] of [
      [{}, status.INVALID_ARGUMENT, "repository not set"],
      [{ repository }, status.INVALID_ARGUMENT, "empty OurCommitOid"],
      [{ repository, ourCommitOid }, status.INVALID_ARGUMENT, "empty TheirCommitOid"],
      [
        { repository, ourCommitOid: "1".repeat(40), theirCommitOid: "x" },
        status.FAILED_PRECONDITION,
        "could not lookup 'our' OID: reference not found",
      ],
      [{ repository, ourCommitOid, theirCommitOid: "x" }, status.FAILED_PRECONDITION, "could not lookup 'their' OID: reference not found"],
    ] as const) {
      expect(await node.failure(method, request)).toMatchObject({ code, message });
    }
  });
});
