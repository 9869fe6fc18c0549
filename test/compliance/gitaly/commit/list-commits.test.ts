import { status } from "@grpc/grpc-js";
import { afterAll, expect, test } from "vitest";
import { historyStartSeconds } from "../../../support/git/history-repo.ts";
import { TempRepo } from "../../../support/git/temp-repo.ts";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";
import { commitIds, PublishedHistory } from "../../../support/grpc/published-history.ts";

const method = "gitaly.CommitService/ListCommits";
const at = (minute: number) => ({ seconds: String(historyStartSeconds + minute * 60) });
const bytes = (text: string) => Buffer.from(text, "latin1");

onEachKindOfNode((node) => {
  const history = new PublishedHistory(node);
  afterAll(() => history.remove());

  test.each<[string[], object]>([
    [["main"], { revisions: ["main"] }],
    [["main", "^v1"], { revisions: ["main", "^v1"] }],
    [["v1..main"], { revisions: ["v1..main"] }],
    [["v1...side"], { revisions: ["v1...side"] }],
    [["--all", "--not", "side"], { revisions: ["--all", "--not", "side"] }],
    [["--branches=s*"], { revisions: ["--branches=s*"] }],
    [["--topo-order", "main"], { revisions: ["main"], order: "TOPO" }],
    [["--date-order", "--reverse", "main"], { revisions: ["main"], order: "DATE", reverse: true }],
    [["--no-merges", "--skip=1", "main"], { revisions: ["main"], maxParents: 1, skip: 1 }],
    [["--no-walk", "main", "side"], { revisions: ["main", "side"], disableWalk: true }],
    [["--first-parent", "main"], { revisions: ["main"], firstParent: true }],
    [["--author=Jos", "main"], { revisions: ["main"], author: Buffer.from("Jos\u00e9") }],
    [
      ["-i", "--grep=^fix", "--grep=FIRST", "main"],
      { revisions: ["main"], commitMessagePatterns: [bytes("^fix"), bytes("FIRST")], ignoreCase: true },
    ],
    [["main", "--", "dir/*"], { revisions: ["main"], paths: [bytes("dir/*")] }],
    [["main", "--", ":(literal)dir/*"], { revisions: ["main"], paths: [bytes("dir/*")], globalOptions: { literalPathspecs: true } }],
    [[`--after=@${at(1).seconds}`, `--before=@${at(2).seconds}`, "main"], { revisions: ["main"], after: at(1), before: at(2) }],
  ])("the commits of git rev-list %j", async (args, request) => {
    const { work, repository } = await history.get();
    const expected = (await work.git("rev-list", ...args)).split("\n").filter(Boolean);
    expect(commitIds(await node.messages(method, { repository, ...request }))).toEqual(expected);
  });

  test("pages follow each other; the last one has no cursor", async () => {
    const { work, repository } = await history.get();
    const all = (await work.git("rev-list", "main")).split("\n");
    const page = async (pageToken: string) => {
      const paginationParams = { limit: 2, pageToken };
      const responses = await node.messages(method, { repository, revisions: ["main"], paginationParams });
      return { ids: commitIds(responses), cursor: responses.at(-1)?.paginationCursor?.nextCursor };
    };
    const cursorOf = (id: string | undefined) => btoa(`{"commit_id":"${id}"}`);
    expect(await page("")).toEqual({ ids: all.slice(0, 2), cursor: cursorOf(all[1]) });
    for (const token of [cursorOf(all[1]), all[1] as string]) {
      expect(await page(token)).toEqual({ ids: all.slice(2, 4), cursor: cursorOf(all[3]) });
    }
    expect(await page(cursorOf(all[3]))).toEqual({ ids: all.slice(4), cursor: undefined });
    for (const unknown of [cursorOf("0".repeat(40)), "0".repeat(40), cursorOf(""), btoa("null"), "?"]) {
      expect(await page(unknown)).toEqual({ ids: [], cursor: undefined });
    }
  });

  test("a revision keeps its bytes, and a string is UTF-8", async () => {
    await using work = await TempRepo.create();
    const pointer = `version https://git-lfs.github.com/spec/v1\noid sha256:${"a".repeat(64)}\nsize 1\n`;
    const first = await work.commit("a", pointer);
    const second = await work.commit("b", "two");
    await work.git("branch", "caf\u00e9", second);
    await work.setRefs({ "refs/heads/caf\xe9": first });
    const repository = await node.publish(work);
    const latin1 = { repository, revisions: [bytes("caf\xe9")] };
    expect(commitIds(await node.messages(method, latin1))).toEqual([first]);
    expect(commitIds(await node.messages(method, { repository, revisions: ["caf\u00e9"] }))).toEqual([second, first]);
    const blob = { oid: await work.git("rev-parse", "main:a") };
    expect(await node.messages("gitaly.BlobService/ListBlobs", latin1)).toMatchObject([{ blobs: [blob] }]);
    expect(await node.messages("gitaly.BlobService/ListLFSPointers", latin1)).toMatchObject([{ lfsPointers: [blob] }]);
  });

  test("a history of SHA-256, and an empty one", async () => {
    await using work = await TempRepo.create({ objectFormat: "sha256" });
    const empty = await node.publish(work);
    expect(await node.messages(method, { repository: empty, revisions: ["--all"] })).toEqual([]);
    const commit = await work.commit("a", "one");
    const repository = await node.publish(work);
    expect(commitIds(await node.messages(method, { repository, revisions: [commit] }))).toEqual([commit]);
  });

  test("large messages are spread over responses", async () => {
    await using work = await TempRepo.create();
    for (let n = 0; n < 3; n++) await work.commit("a", String(n), "x".repeat(100_000));
    await work.git("-c", "core.commentChar=;", "commit", "-q", "--amend", "-m", `s\n\n${"y".repeat(100_000)}`);
    const repository = await node.publish(work);
    const [{ commits }] = await node.messages(method, { repository, revisions: ["main"] });
    expect(commits.map(({ body, subject }: { body: Buffer; subject: Buffer }) => [body.length, subject.length])).toEqual([
      [10_240, 1],
      [10_240, 10_240],
      [10_240, 10_240],
    ]);
  });

  test("errors", async () => {
    const { repository } = await history.get();
    const invalid = { code: status.INVALID_ARGUMENT };
    expect(await node.failure(method, { repository })).toMatchObject({ ...invalid, message: "missing revisions" });
    expect(await node.failure(method, { repository, revisions: ["--output=x"] })).toMatchObject(invalid);
    expect(await node.failure(method, { repository, revisions: ["none"] })).toMatchObject({ code: status.FAILED_PRECONDITION });
  });
});
