import { status } from "@grpc/grpc-js";
import { afterAll, expect, test } from "vitest";
import { TempRepo } from "../../../support/git/temp-repo.ts";
import { type Message, onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";
import { commitIds, PublishedHistory } from "../../../support/grpc/published-history.ts";

const method = "gitaly.CommitService/FindCommits";
const bytes = (text: string) => Buffer.from(text, "latin1");

onEachKindOfNode((node) => {
  const history = new PublishedHistory(node);
  afterAll(() => history.remove());

  test.each<[string[], object]>([
    [["main"], { revision: bytes("main") }],
    [["main"], {}],
    [["--max-count=2", "--skip=1", "main"], { limit: 2, offset: 1 }],
    [["v1..main"], { revision: bytes("v1..main") }],
    [["--all", "--reverse"], { all: true }],
    [["--no-merges", "--topo-order", "main"], { skipMerges: true, order: "TOPO" }],
    [["--first-parent", "main"], { firstParent: true }],
    [["main", "--", "dir/a"], { paths: [bytes("dir/a")] }],
    [["--follow", "main", "--", "new name.txt"], { paths: [bytes("new name.txt")], follow: true }],
    [["--author=Jos", "main"], { author: bytes("Jos") }],
    [["-i", "--grep=^fix", "main"], { messageRegex: "^FIX" }],
    [["--after=@1700000060", "--before=@1700000120", "main"], { after: { seconds: "1700000060" }, before: { seconds: "1700000120" } }],
  ])("the commits of git log %j", async (args, request) => {
    const { work, repository } = await history.get();
    const expected = (await work.git("log", "--format=%H", ...args)).split("\n");
    expect(commitIds(await node.messages(method, { repository, limit: 100, ...request }))).toEqual(expected);
  });

  test("a rename is followed past the commits to skip", async () => {
    const { repository, commits } = await history.get();
    const request = { repository, paths: [bytes("new name.txt")], follow: true };
    expect(commitIds(await node.messages(method, { ...request, limit: 1, offset: 1 }))).toEqual([commits.first]);
    expect(await node.messages(method, { ...request, limit: 1, offset: 2 })).toEqual([]);
  });

  test("statistics, trailers and the names of refs come on request", async () => {
    const { work, repository, commits } = await history.get();
    const includeReferencedBy = [bytes("HEAD"), bytes("refs/")];
    const request = { repository, limit: 100, includeShortstat: true, trailers: true, includeReferencedBy };
    const [response] = await node.messages(method, request);
    const byId = new Map<string, Message>(response.commits.map((commit: Message) => [commit.id, commit]));
    const names = (oid: string) => byId.get(oid).referencedBy.map(String);
    expect([names(commits.renamed), names(commits.odd)]).toEqual([["HEAD", "refs/heads/main"], ["refs/tags/v1"]]);
    expect((await work.git("log", "-1", "--decorate=full", "--format=%D", "main")).split(" -> ")).toEqual(names(commits.renamed));
    expect(byId.get(commits.side)).toMatchObject({
      shortStats: { changedFiles: 1, additions: 2, deletions: 0 },
      trailers: [{ key: bytes("Reviewed-by"), value: bytes("R <r@x>") }],
    });
    expect([byId.get(commits.merge).shortStats, byId.get(commits.odd).encoding]).toEqual([null, "ISO-8859-1"]);
  });

  test("people have the names that the default branch's mailmap gives", async () => {
    await using work = await TempRepo.create();
    await work.commit(".mailmap", "Proper Name <proper@example.com> <author@example.com>\n");
    const repository = await node.publish(work);
    const author = bytes("Proper Name <proper");
    const [{ commits }] = await node.messages(method, { repository, limit: 1, author });
    const [name, email] = (await work.git("log", "-1", "--format=%aN%n%aE")).split("\n");
    expect([commits[0].author.name, commits[0].author.email]).toEqual([bytes(name as string), bytes(email as string)]);
    expect(name).toBe("Proper Name");
  });

  test("errors, and a limit of 0", async () => {
    const { repository } = await history.get();
    const notFound = { code: status.NOT_FOUND, message: "commits not found", detail: { type: "gitaly.FindCommitsError" } };
    for (const revision of ["none", "0".repeat(40), "none..main"]) {
      expect(await node.failure(method, { repository, limit: 1, revision: bytes(revision) })).toMatchObject(notFound);
    }
    expect(await node.failure(method, { repository: await node.create(), limit: 1 })).toMatchObject(notFound);
    expect(await node.messages(method, { repository })).toEqual([]);
    for (const bad of [{ revision: bytes("-main") }, { revision: bytes("wrong name") }, { paths: [bytes("")] }]) {
      expect(await node.failure(method, { repository, limit: 1, ...bad })).toMatchObject({ code: status.INVALID_ARGUMENT });
    }
  });
});
