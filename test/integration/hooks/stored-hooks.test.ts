import { execFileSync } from "node:child_process";
import { readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { commitRequests, create } from "../../support/grpc/file-changes.ts";
import { GitalyCaller } from "../../support/grpc/gitaly-scene.ts";
import { writeHook } from "../../support/hooks/hook-scenes.ts";
import { startGitlab } from "../../support/hooks/stub-gitlab.ts";
import { ServerFixture } from "../../support/server/server-fixture.ts";

const commitFiles = "gitaly.OperationService/UserCommitFiles";

/** A cluster's node, and a repository whose stored hook rejects every change. */
async function start(fixture: ServerFixture, env: Record<string, string>) {
  const started = await fixture.start("n1", {}, { env });
  await started.server.whenReady(neverAborted);
  const node = new GitalyCaller(started.server.info);
  const repository = { ...(await node.create()), glRepository: "project-1" };
  await writeHook(fixture.root, "custom_hooks/pre-receive", "echo the stored hook ran; exit 1");
  const data = execFileSync("tar", ["-c", "custom_hooks"], { cwd: fixture.root });
  await node.call("gitaly.RepositoryService/SetCustomHooks", [{ repository, data }]);
  const warnings = () => started.log.filter((line) => line.includes("hooks.run_stored")).length;
  return { node, repository, warnings, change: commitRequests(repository, [create("f", "text")]) };
}

test("by default a cluster does not run stored hooks, and warns when they are stored and when a push skips them", async () => {
  await using fixture = await ServerFixture.open();
  await using gitlab = await startGitlab("0123456789abcdef");
  const body = { status: true, reference_counter_increased: true };
  gitlab.answers = { "/allowed": { body }, "/pre_receive": { body }, "/post_receive": { body } };
  const { node, repository, change, warnings } = await start(fixture, {
    GITALY_GITLAB_URL: gitlab.url,
    GITALY_GITLAB_SECRET: "0123456789abcdef",
  });
  expect(warnings()).toBe(1);
  await node.call(commitFiles, change);
  await node.call(commitFiles, commitRequests(repository, [create("g", "text")]));
  expect(warnings()).toBe(2);
});

test("with hooks.run_stored a cluster runs them, keeps them through a collection, and rejects writes if they are damaged", async () => {
  await using fixture = await ServerFixture.open();
  const { node, repository, change, warnings } = await start(fixture, { GITALY_HOOKS_RUN_STORED: "true" });
  await node.call("gitaly_gossip.v1.ClusterService/CollectGarbage", { repository, atOnce: true });
  expect((await node.failure(commitFiles, change)).message).toContain("the stored hook ran");
  expect(warnings()).toBe(0);
  await node.call(commitFiles, commitRequests(await node.create(), [create("f", "text")]));

  const stored = (await readdir(fixture.root, { recursive: true })).find((path) => path.endsWith("attachments/custom-hooks"));
  const file = join(fixture.root, stored ?? "none");
  await writeFile(file, (await readFile(file, "utf8")).replace("pre-receive", "pre-recieve"));
  expect((await node.failure("gitaly.RepositoryService/GetCustomHooks", { repository })).code).toBe(status.DATA_LOSS);
  // A push reads only the digest of hooks that the node has unpacked already.
  expect((await node.failure(commitFiles, change)).message).toContain("the stored hook ran");
  for (const damaged of [`1 ${"0".repeat(64)}\n[]`, "[]", ""]) {
    await writeFile(file, damaged);
    expect((await node.failure(commitFiles, change)).code).toBe(status.DATA_LOSS);
  }
});
