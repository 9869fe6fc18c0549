import { status } from "@grpc/grpc-js";
import { afterAll, expect, test } from "vitest";
import { filesOfProcesses } from "../../../support/base/process-files.ts";
import { until } from "../../../support/base/until.ts";
import { TempRepo } from "../../../support/git/temp-repo.ts";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";
import { PublishedHistory } from "../../../support/grpc/published-history.ts";

const method = "gitaly.CommitService/RawBlame";

onEachKindOfNode((node) => {
  const history = new PublishedHistory(node);
  afterAll(() => history.remove());

  const blame = async (repository: object, request: object) =>
    Buffer.concat(
      (await node.messages(method, { repository, revision: Buffer.from("main"), ...request })).map(({ data }) => data),
    ).toString("latin1");

  test.each<[string[], object]>([
    [["main", "--", "dir/b"], { path: Buffer.from("dir/b") }],
    [["-L2,3", "main", "--", "dir/b"], { path: Buffer.from("dir/../dir/b"), range: Buffer.from("2,3") }],
    [["v1", "--", "dir/a"], { path: Buffer.from("dir/a"), revision: Buffer.from("v1") }],
    [["main", "--", "new name.txt"], { path: Buffer.from("new name.txt") }],
  ])("as git blame -p %j", async (args, request) => {
    const { work, repository } = await history.get();
    expect(await blame(repository, request)).toBe(`${await work.git("blame", "-p", ...args)}\n`);
  });

  test("commits of a list in the repository are ignored, and the mailmap counts", async () => {
    await using work = await TempRepo.create();
    await work.commit("file", "a\nb\n");
    const format = await work.commit("file", "  a\nb\n");
    await work.commit("ignored", `# formatting\n${format} # all\n${"0".repeat(40)}\n`);
    await work.commit(".mailmap", "Proper <author@example.com>\n");
    const repository = await node.publish(work);
    const request = { path: Buffer.from("file"), ignoreRevisionsBlob: Buffer.from("main:ignored") };
    const expected = await work.git("blame", "-p", "--ignore-revs-file=ignored", "main", "--", "file");
    expect(await blame(repository, request)).toBe(`${expected}\n`);
    expect(expected).toContain("author Proper");
    expect(expected).not.toContain(format);
  });

  test("a cancelled call leaves no child, and a push during a call changes nothing", async () => {
    await using work = await TempRepo.create();
    const commit = await work.commit("file", `${"x".repeat(9999)}\n`.repeat(1600));
    const repository = await node.publish(work);
    const blaming = [commit, "--", "file"].join("\0");
    const cancel = await node.hold(method, { repository, revision: Buffer.from("main"), path: Buffer.from("file") });
    await work.commit("file", "other\n");
    await work.git("push", "-q", "--mirror", node.urlOf(repository));
    expect(filesOfProcesses("cmdline")).toContain(blaming);
    cancel();
    await until("the child has ended", () => !filesOfProcesses("cmdline").includes(blaming));
  });

  test("errors say what is wrong", async () => {
    const { repository } = await history.get();
    const request = { repository, revision: Buffer.from("main"), path: Buffer.from("dir/a") };
    const detail = (message: object) => ({ type: "gitaly.RawBlameError", message });
    const list = (text: string) => ({ ignoreRevisionsBlob: Buffer.from(text) });
    const failures: [object, object][] = [
      [{ path: Buffer.from("none") }, { code: status.NOT_FOUND, detail: detail({ pathNotFound: { path: Buffer.from("none") } }) }],
      [{ range: Buffer.from("3,9") }, { code: status.INVALID_ARGUMENT, detail: detail({ outOfRange: { actualLines: "2" } }) }],
      [list("none"), { code: status.NOT_FOUND, detail: detail({ resolveIgnoreRevs: list("none") }) }],
      [list("main:dir"), { code: status.INVALID_ARGUMENT, detail: detail({ resolveIgnoreRevs: list("main:dir") }) }],
      [list("main:dir/a"), { code: status.NOT_FOUND, detail: detail({ invalidIgnoreRevsFormat: { content: Buffer.from("a\n") } }) }],
      [{ revision: Buffer.from("none") }, { code: status.FAILED_PRECONDITION }],
    ];
    for (const [change, expected] of failures) expect(await node.failure(method, { ...request, ...change })).toMatchObject(expected);
    for (const bad of [
      { path: Buffer.from("") },
      { path: Buffer.from("../x") },
      { range: Buffer.from("1") },
      { range: Buffer.from("0,2") },
    ]) {
      expect(await node.failure(method, { ...request, ...bad })).toMatchObject({ code: status.INVALID_ARGUMENT });
    }
  });
});
