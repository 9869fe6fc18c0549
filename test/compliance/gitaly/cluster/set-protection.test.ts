import { mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { status } from "@grpc/grpc-js";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { neverAborted } from "../../../../src/base/index.ts";
import { nodeCommand } from "../../../support/cli/node-command.ts";
import { git, runGit } from "../../../support/git/stock-git.ts";
import { TempRepo } from "../../../support/git/temp-repo.ts";
import { commitRequests, create } from "../../../support/grpc/file-changes.ts";
import { GitalyCaller } from "../../../support/grpc/gitaly-scene.ts";
import { jane as user } from "../../../support/grpc/operation-user.ts";
import { ApiClient } from "../../../support/http/api-scene.ts";
import { ServerFixture } from "../../../support/server/server-fixture.ts";

const zero = "0".repeat(40);
const bytes = (text: string) => Buffer.from(text);
const denyBoth = ["denyDeletes", "denyNonFastForwards"].map((name) => `[[git.config]]\nkey = "receive.${name}"\nvalue = "true"\n`).join("");

let fixture: ServerFixture;
let work: TempRepo;
/** `main`, `release/1` and `topic` are at the second. The third follows it, and `other` follows the first. */
const commits = { first: "", second: "", third: "", other: "" };

beforeAll(async () => {
  [fixture, work] = await Promise.all([ServerFixture.open(), TempRepo.create()]);
  commits.first = await work.commit("a", "1");
  commits.other = await work.commit("a", "other");
  await work.git("reset", "-q", "--hard", commits.first);
  commits.second = await work.commit("a", "2");
  commits.third = await work.commit("a", "3");
  await work.git("reset", "-q", "--hard", commits.second);
  for (const branch of ["release/1", "topic"]) await work.git("branch", branch);
});

afterAll(async () => {
  await fixture[Symbol.asyncDispose]();
  await work[Symbol.asyncDispose]();
});

describe.each(["cluster", "standalone"])("%s", (kind) => {
  const start = async (name: string, settings: string) => {
    const storage = join(fixture.root, `${name}-storage`);
    mkdirSync(storage, { recursive: true });
    const rest =
      kind === "standalone"
        ? `[[storage]]\nname = "default"\npath = "${storage}"\n`
        : '[cluster]\ngossip_addr = "127.0.0.1:0"\n[database]\nurl = "postgres://nobody@127.0.0.1:1/none"\n';
    const { server } = await fixture.start(`${kind}-${name}`, {}, { toml: `${settings}${rest}` });
    await server.whenReady(neverAborted);
    return server.info;
  };
  let info: Awaited<ReturnType<typeof start>>;
  beforeAll(async () => {
    info = await start("plain", "");
  });

  const scene = async (patterns: readonly string[], node = info) => {
    const caller = new GitalyCaller(node);
    const repository = await caller.publish(work);
    const url = caller.urlOf(repository);
    const protect = patterns.map((pattern) => bytes(`refs/heads/${pattern}`));
    await caller.call("gitaly_gossip.v1.ClusterService/SetProtection", { repository, protect });
    return {
      ...{ caller, repository, url },
      api: new ApiClient(url),
      push: async (...args: string[]) => (await work.tryGit("push", "--porcelain", url, ...args)).stdout,
      tipOf: async (branch: string) => (await work.git("ls-remote", url, `refs/heads/${branch}`)).slice(0, 40),
    };
  };

  test("the command protects, lists and unprotects, and git shows the reason", async () => {
    const { repository, push, tipOf } = await scene([]);
    const { relativePath } = repository;
    const repo = (command: string, ...args: string[]) => nodeCommand(info.grpc, ["repo", command, relativePath, ...args]);
    expect((await repo("set", "--protect", "main", "--protect", "release/*", "--protect", "größe")).stdout).toBe(
      `${relativePath} protects größe main release/*; no branch matches größe yet\n`,
    );
    expect(JSON.parse((await repo("info", "--json")).stdout).protected_branches).toEqual(["größe", "main", "release/*"]);
    const report = await push(`+${commits.other}:main`, ":release/1", `+${commits.other}:topic`);
    expect(report).toContain("refs/heads/main\t[remote rejected] (protected branch: force-push is not allowed)");
    expect(report).toContain("refs/heads/release/1\t[remote rejected] (protected branch: deletion is not allowed)");
    expect([await tipOf("main"), await tipOf("release/1"), await tipOf("topic")]).toEqual([commits.second, commits.second, commits.other]);
    await push(`${commits.third}:main`, `${commits.other}:refs/heads/release/2`);
    expect([await tipOf("main"), await tipOf("release/2")]).toEqual([commits.third, commits.other]);
    expect(await repo("set", "--unprotect", "mian")).toMatchObject({
      code: 1,
      stderr: expect.stringContaining("mian is not a protected pattern"),
    });
    expect((await repo("set", "--unprotect", "main")).stdout).toBe(`${relativePath} protects größe release/*\n`);
    await push(`+${commits.other}:main`);
    expect(await tipOf("main")).toBe(commits.other);
  });

  test("no request rewinds or deletes a protected branch", async () => {
    const { caller, repository, api, tipOf } = await scene(["topic"]);
    const { first, second } = commits;
    const [branchName, ref] = [bytes("topic"), bytes("refs/heads/topic")];
    const forced = { branchName, startSha: first, force: true };
    const calls = {
      "OperationService/UserDeleteBranch": { repository, user, branchName },
      "OperationService/UserUpdateBranch": { repository, user, branchName, oldrev: bytes(second), newrev: bytes(first) },
      "OperationService/UserCommitFiles": commitRequests(repository, [create("b", "1")], forced),
      "RepositoryService/WriteRef": { repository, ref, revision: bytes(first) },
      "RepositoryService/FetchSourceBranch": { repository, sourceRepository: repository, sourceBranch: bytes(first), targetRef: ref },
      "RefService/UpdateReferences": [{ repository, updates: [{ reference: ref, newObjectId: bytes(zero) }] }],
      "RefService/DeleteRefs": { repository, refs: [ref] },
    };
    for (const [method, request] of Object.entries(calls)) {
      const { code, message } = await caller.failure(`gitaly.${method}`, request);
      expect({ method, code, message }).toEqual({
        method,
        code: status.FAILED_PRECONDITION,
        message: expect.stringContaining("protected branch"),
      });
    }
    for (const response of [await api.ask("PATCH", "/branches/topic", { target: first }), await api.ask("DELETE", "/branches/topic")]) {
      expect([response.status, response.json.error.message]).toEqual([403, expect.stringContaining("protected branch")]);
    }
    expect(await tipOf("topic")).toBe(second);
  });

  test("neither an alias nor a replace ref gets past the protection", async () => {
    const { caller, repository, push, tipOf } = await scene(["main", "stable"]);
    const alias = (name: string, target: string) => ({
      repository,
      symbolicRef: { name: bytes(`refs/heads/${name}`), target: bytes(`refs/heads/${target}`) },
    });
    const setAlias = "gitaly_gossip.v1.ClusterService/SetSymbolicRef";
    await caller.call(setAlias, alias("master", "main"));
    await caller.call(setAlias, alias("stable", "topic"));
    await push(`${commits.third}:refs/replace/${commits.other}`);
    for (const refspec of [`+${commits.other}:master`, `+${commits.other}:topic`, ":topic", ":stable"]) {
      expect(await push(refspec)).toContain("protected branch");
    }
    expect((await caller.failure(setAlias, alias("stable", "main"))).message).toContain("protected branch");
    expect([await tipOf("main"), await tipOf("stable")]).toEqual([commits.second, commits.second]);
  });

  test("a refused push fails no concurrent one, and an atomic one moves nothing", async () => {
    const { push, tipOf } = await scene(["main"]);
    const others = ["b1", "b2", "b3", "b4"];
    await Promise.all([push(`+${commits.other}:main`), ...others.map((branch) => push(`${commits.third}:refs/heads/${branch}`))]);
    expect(await Promise.all(others.map(tipOf))).toEqual(others.map(() => commits.third));
    await push("--atomic", `+${commits.other}:main`, `${commits.third}:topic`);
    expect([await tipOf("main"), await tipOf("topic")]).toEqual([commits.second, commits.second]);
  });

  test("receive.denyDeletes and receive.denyNonFastForwards apply to pushes and the JSON API, and as in Gitaly not to operations", async () => {
    const { caller, repository, api, push, tipOf } = await scene([], await start("denying", denyBoth));
    await push(`${commits.third}:topic`, `${commits.second}:refs/tags/v1`);
    expect(await push(`+${commits.other}:topic`)).toContain("[remote rejected] (non-fast-forward)");
    expect(await push(":topic")).toContain("[remote rejected] (deletion prohibited)");
    expect(await push(`+${commits.other}:refs/tags/v1`)).toContain("(forced update)");
    expect((await api.ask("PATCH", "/branches/topic", { target: commits.first })).status).toBe(403);
    expect((await api.ask("DELETE", "/branches/topic")).status).toBe(403);
    expect(await tipOf("topic")).toBe(commits.third);
    await caller.call("gitaly.OperationService/UserDeleteBranch", { repository, user, branchName: bytes("topic") });
    expect(await tipOf("topic")).toBe("");
  });
});

test("the config of a protected standalone repository works for stock git, but not as earlier releases parse it", async () => {
  const storage = join(fixture.root, "fenced-storage");
  mkdirSync(storage);
  const { server } = await fixture.start("fenced", {}, { toml: `[[storage]]\nname = "default"\npath = "${storage}"\n` });
  await server.whenReady(neverAborted);
  const caller = new GitalyCaller(server.info);
  const repository = await caller.publish(work);
  const gitDir = join(storage, repository.relativePath);
  await git("--git-dir", gitDir, "config", "include.path", join(storage, "own-settings"));
  const change = (patterns: object) => caller.call("gitaly_gossip.v1.ClusterService/SetProtection", { repository, ...patterns });
  const parsesFromStdin = async () =>
    (await runGit(["config", "--file=-", "--list"], { input: readFileSync(join(gitDir, "config")) })).code === 0;
  const patterns = [bytes("refs/heads/main"), bytes("refs/heads/topic")];
  for (const pattern of patterns) await change({ protect: [pattern] });
  expect(await parsesFromStdin()).toBe(false);
  expect(await git("--git-dir", gitDir, "rev-parse", "main")).toBe(`${commits.second}\n`);
  await change({ unprotect: patterns });
  expect(await parsesFromStdin()).toBe(true);
  expect(await git("--git-dir", gitDir, "config", "--get-all", "include.path")).toBe(`${join(storage, "own-settings")}\n`);
});
