import { status } from "@grpc/grpc-js";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { tempDir } from "../../support/base/temp-dir.ts";
import { until } from "../../support/base/until.ts";
import { HeldGit } from "../../support/git/held-git.ts";
import { TempRepo } from "../../support/git/temp-repo.ts";
import { contains, historyFacts, readingCalls } from "../../support/grpc/gitaly-calls.ts";
import { GitalyCaller, type RepositoryMessage } from "../../support/grpc/gitaly-scene.ts";
import { startPagesNode } from "../../support/http/pages-node.ts";

// What holds for all calls that read a repository. The repositories have SHA-256 ids, since those of most other tests have not.
const work = await TempRepo.create({ objectFormat: "sha256" });
await work.commit("large.txt", "the largest file\n");
await work.commit("small.txt", "content\n");
const facts = await historyFacts(work.dir);
const readingMethods = readingCalls({}, facts).map(([method]) => method);
afterAll(() => work[Symbol.asyncDispose]());

describe.each(["object store", "plain disk"] as const)("%s", (kind) => {
  let git: HeldGit;
  let node: GitalyCaller;

  beforeAll(async () => {
    const dir = await tempDir();
    git = new HeldGit(dir.path);
    const started = await startPagesNode(kind, { GITALY_GIT_BIN_PATH: git.path });
    node = new GitalyCaller(started.addresses);
    return async () => {
      for (const part of [started, dir]) await part[Symbol.asyncDispose]();
    };
  });

  /** Starts a call. Resolves when it waits for its first run of git, or has ended without one. */
  const begin = async (method: string, repository: RepositoryMessage) => {
    const [, request = {}, expected] = readingCalls(repository, facts).find(([name]) => name === method) ?? [];
    const cancel = new AbortController();
    using _hold = git.holdNext();
    let hasEnded = false;
    const requests = method.endsWith("CheckObjectsExist") ? [request] : request;
    const answer = node
      .messages(`gitaly.${method.replace(".", "/")}`, requests, cancel)
      .catch((error: unknown) => ({ error }))
      .finally(() => {
        hasEnded = true;
      });
    await until("the call waits or has ended", () => hasEnded || git.isRunning);
    return { answer, expected, cancel, waits: git.isRunning };
  };

  test.each(readingMethods)("%s leaves no child if it is cancelled, and sees one version during a push", async (method) => {
    const repository = await node.publish(work);
    const cancelled = await begin(method, repository);
    cancelled.cancel.abort();
    await until("the child has ended", () => !git.isRunning);

    const { answer, expected, waits } = await begin(method, repository);
    if (waits) {
      await work.git("push", "-q", "--force", node.urlOf(repository), "main~1:refs/heads/main", ":refs/tags/v1");
      await git.release();
    }
    expect(await answer).toSatisfy((messages) => contains(messages, [expected]));
  });

  // Gitaly answers these three with INTERNAL if the commit is missing, and their own tests expect that.
  const withOtherCodes = readingMethods.filter((method) => !/CommitStats|ListLastCommitsForTree|CommitLanguages/.test(method));
  test.each(withOtherCodes)("%s does not take an empty repository for a fault of the node", async (method) => {
    const { answer, waits } = await begin(method, await node.create({ objectFormat: "OBJECT_FORMAT_SHA256" }));
    if (waits) await git.release();
    for (const code of [status.INTERNAL, status.UNKNOWN, status.DATA_LOSS]) expect(await answer).not.toMatchObject({ error: { code } });
  });
});
