import { status } from "@grpc/grpc-js";
import { afterAll, beforeAll, expect, test } from "vitest";
import { filesOfProcesses } from "../../../support/base/process-files.ts";
import { until } from "../../../support/base/until.ts";
import { TempRepo } from "../../../support/git/temp-repo.ts";
import { type Message, onEachKindOfNode, type RepositoryMessage } from "../../../support/grpc/gitaly-scene.ts";

const method = "gitaly.RepositoryService/SearchFilesByContent";

onEachKindOfNode((node) => {
  let work: TempRepo;
  let repository: RepositoryMessage;
  beforeAll(async () => {
    work = await TempRepo.create({ objectFormat: "sha256" });
    const lines = Array.from({ length: 30 }, (_, i) => (i % 10 === 5 ? `Needle ${i}` : `line ${i}`));
    await work.commit("a.txt", `${lines.join("\n")}\n`);
    await work.commit("b -- c", "--\nneedle\n--\n");
    await work.commit("long", `${"x".repeat(400_000)}needle\nlast`);
    await work.commit("binary", "needle\0");
    repository = await node.publish(work);
  });
  afterAll(() => work[Symbol.asyncDispose]());
  const ask = (query: string, ref = "main") => ({ repository, query, ref: Buffer.from(ref) });
  const search = async (query: string, ref = "main"): Promise<string[]> => {
    const matches = [""];
    for (const { matchData, endOfMatch } of (await node.messages(method, ask(query, ref))) as Message[]) {
      expect(matchData.length).toBeLessThanOrEqual(128 * 1024);
      matches.push(matches.pop() + matchData.toString("latin1"));
      if (endOfMatch) matches.push("");
    }
    expect(matches.pop()).toBe("");
    return matches;
  };
  const withGit = async (query: string, ref = "main") => {
    const flags = ["-i", "-I", "-n", "-z", "-B2", "-A2", "-P", "-e", query];
    const { stdout } = await work.tryGit("grep", ...flags, ref);
    return stdout === "" ? [] : stdout.split(/^--\n/m);
  };

  test.each(["needle", "^needle \\d$", "(?<=line )1", "-", "last", "nothing"])("matches of %j, as git finds them", async (query) => {
    expect(await search(query)).toEqual(await withGit(query));
    expect(await search(query, "main~2")).toEqual(await withGit(query, "main~2"));
  });

  test("nothing is found in an unknown revision; a bad expression is an error", async () => {
    expect(await search("needle", "none")).toEqual([]);
    expect(await node.failure(method, ask("(x"))).toMatchObject({ code: status.FAILED_PRECONDITION });
    expect(await node.failure(method, ask(""))).toMatchObject({ code: status.INVALID_ARGUMENT, message: "no query given" });
  });

  test("a cancelled call leaves no child", async () => {
    await using other = await TempRepo.create();
    await other.commit("a", `${"needle ".repeat(20)}\n`.repeat(80_000));
    const tree = await other.git("rev-parse", "main^{tree}");
    const cancel = await node.hold(method, { ...ask("needle"), repository: await node.publish(other) });
    expect(filesOfProcesses("cmdline")).toContain(`-eneedle\0${tree}`);
    cancel();
    await until("the child has ended", () => !filesOfProcesses("cmdline").includes(tree));
  });
});
