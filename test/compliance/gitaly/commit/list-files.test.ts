import { execFileSync } from "node:child_process";
import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { filesOfProcesses } from "../../../support/base/process-files.ts";
import { until } from "../../../support/base/until.ts";
import { TempRepo } from "../../../support/git/temp-repo.ts";
import { createTreeRepo, listWithGit, rawName } from "../../../support/git/tree-repo.ts";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";

const method = "gitaly.CommitService/ListFiles";

onEachKindOfNode((node) => {
  test.each(["sha1", "sha256"] as const)("all files as git lists them, without submodules (%s)", async (objectFormat) => {
    await using work = await createTreeRepo(objectFormat);
    const repository = await node.publish(work);
    const files = (await listWithGit(work, "-r", "main")).filter(({ type }) => type === "blob").map(({ path }) => path);
    expect(files).toContain(rawName);
    for (const revision of ["", "main", await work.git("rev-parse", "main^{tree}")]) {
      const messages = await node.messages(method, { repository, revision: Buffer.from(revision) });
      expect(messages.flatMap(({ paths }) => paths.map((path: Buffer) => path.toString("latin1")))).toEqual(files);
    }
    expect(await node.messages(method, { repository, revision: Buffer.from("none") })).toMatchObject([{ paths: [] }]);
  });

  test("an empty repository has no default branch, and an option is no revision", async () => {
    const repository = await node.create();
    expect(await node.failure(method, { repository })).toMatchObject({
      code: status.FAILED_PRECONDITION,
      message: "repository does not have a default branch",
    });
    expect(await node.failure(method, { repository, revision: Buffer.from("--output=/x") })).toMatchObject({
      code: status.INVALID_ARGUMENT,
    });
  });

  test("a cancelled call leaves no child, and a push during a call changes nothing", async () => {
    await using work = await TempRepo.create();
    await work.commit("a", "a");
    const oid = await work.git("rev-parse", "main:a");
    const names = Array.from({ length: 30_000 }, (_, i) => `${"long".repeat(40)}-${i}`);
    execFileSync("git", ["-C", work.dir, "update-index", "--index-info"], {
      input: names.map((name) => `100644 ${oid}\t${name}\n`).join(""),
    });
    await work.git("commit", "-q", "-m", "Many files");
    const repository = await node.publish(work);
    const tree = await work.git("rev-parse", "main^{tree}");
    const request = { repository, revision: Buffer.from("main") };
    const push = () => work.git("push", "-q", node.urlOf(repository), "+main~:main");
    const paths = (await node.messagesAround(method, request, push)).flatMap(({ paths }) => paths);
    expect(paths).toHaveLength(names.length + 1);
    const cancel = await node.hold(method, { ...request, revision: Buffer.from(tree) });
    expect(filesOfProcesses("cmdline")).toContain(tree);
    cancel();
    await until("the child has ended", () => !filesOfProcesses("cmdline").includes(tree));
  });
});
