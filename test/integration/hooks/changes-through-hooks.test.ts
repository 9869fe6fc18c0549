import { mkdirSync, writeFileSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { status } from "@grpc/grpc-js";
import { afterAll, beforeAll, beforeEach, describe, expect, onTestFinished, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { TempRepo } from "../../support/git/temp-repo.ts";
import { commitRequests, create } from "../../support/grpc/file-changes.ts";
import { GitalyCaller } from "../../support/grpc/gitaly-scene.ts";
import { jane as user } from "../../support/grpc/operation-user.ts";
import { writeHook } from "../../support/hooks/hook-scenes.ts";
import { startGitlab } from "../../support/hooks/stub-gitlab.ts";
import { ServerFixture } from "../../support/server/server-fixture.ts";

// What hooks and GitLab make of changes that nobody pushes. They see them as pushes over the web.
const service = "gitaly.OperationService";
const zero = "0".repeat(40);
const bytes = (text: string) => Buffer.from(text, "latin1");
const allowed = {
  "/allowed": { body: { status: true, message: null } },
  "/pre_receive": { body: { reference_counter_increased: true } },
  "/post_receive": { body: { reference_counter_decreased: true, messages: [] } },
};

let nodes: ServerFixture;
let gitlab: Awaited<ReturnType<typeof startGitlab>>;
let work: TempRepo;
let commit: string;
const callers: Record<string, GitalyCaller> = {};
const hooksOf: Record<string, (relativePath: string) => string> = {};

beforeAll(async () => {
  [nodes, gitlab, work] = await Promise.all([ServerFixture.open(), startGitlab("0123456789abcdef"), TempRepo.create()]);
  commit = await work.commit("a", "one");
  await work.git("tag", "old");
  await work.git("bundle", "create", "-q", "all.bundle", "--all");
  const [secretFile, hooksDir, storage] = ["secret", "hooks", "storage"].map((name) => join(nodes.root, name)) as [string, string, string];
  writeFileSync(secretFile, "0123456789abcdef\n");
  for (const dir of [hooksDir, storage]) mkdirSync(dir);
  const env = { GITALY_GITLAB_URL: gitlab.url, GITALY_GITLAB_SECRET_FILE: secretFile, GITALY_HOOKS_CUSTOM_HOOKS_DIR: hooksDir };
  const audit = (kind: string) => ({ GITALY_AUDIT_FILE: join(nodes.root, `${kind}.audit`) });
  const toml = `[gitlab]\nurl = "${gitlab.url}"\nsecret_file = "${secretFile}"\n[[storage]]\nname = "default"\npath = "${storage}"\n`;
  const servers = {
    cluster: await nodes.start("n1", {}, { env: { ...env, ...audit("cluster") } }),
    standalone: await nodes.start("plain", {}, { env: audit("standalone"), toml }),
  };
  for (const [kind, { server }] of Object.entries(servers)) {
    await server.whenReady(neverAborted);
    callers[kind] = new GitalyCaller(server.info);
  }
  hooksOf["cluster"] = (path) => join(hooksDir, "repositories", path, "custom_hooks");
  hooksOf["standalone"] = (path) => join(storage, path, "custom_hooks");
});

beforeEach(() => {
  gitlab.calls.length = 0;
  Object.assign(gitlab.answers, allowed);
});

afterAll(async () => {
  await nodes[Symbol.asyncDispose]();
  await gitlab[Symbol.asyncDispose]();
  await work[Symbol.asyncDispose]();
});

let made = 0;

describe.each(["cluster", "standalone"])("%s", (kind) => {
  /** A repository with a branch, a tag and hooks, and the calls that change it. */
  const scene = async (hooks: Readonly<Record<string, string>> = {}) => {
    const node = callers[kind] as GitalyCaller;
    const repository = { storageName: "default", relativePath: `r${made++}.git`, glRepository: "project-3", glProjectPath: "group/app" };
    const data = await readFile(join(work.dir, "all.bundle"));
    await node.messages("gitaly.RepositoryService/CreateRepositoryFromBundle", [{ repository, data }]);
    for (const [name, script] of Object.entries(hooks)) {
      await writeHook((hooksOf[kind] as (path: string) => string)(repository.relativePath), name, script);
    }
    const about = { repository, user };
    const changes = {
      UserCreateBranch: { ...about, branchName: bytes("new"), startPoint: bytes("main") },
      UserUpdateBranch: { ...about, branchName: bytes("main"), oldrev: bytes(commit), newrev: bytes(zero) },
      UserDeleteBranch: { ...about, branchName: bytes("main") },
      UserCreateTag: { ...about, tagName: bytes("v1"), targetRevision: bytes("main"), message: bytes("x") },
      UserDeleteTag: { ...about, tagName: bytes("old") },
    };
    const refs = () => work.git("ls-remote", node.urlOf(repository), "refs/*");
    const untouched = `${commit}\trefs/heads/main\n${commit}\trefs/tags/old`;
    type Name = keyof typeof changes;
    const call = (name: Name, more: object = {}) => node.call(`${service}/${name}`, { ...changes[name], ...more });
    const failure = (name: Name, more: object = {}) => node.failure(`${service}/${name}`, { ...changes[name], ...more });
    return { repository, refs, untouched, call, failure };
  };

  test("hooks and GitLab see the target of a symbolic ref, whose rules therefore apply", async () => {
    const { repository, refs, call, failure } = await scene({ update: '[ "$1" != refs/heads/main ] || { echo protected; exit 1; }' });
    const node = callers[kind] as GitalyCaller;
    const unprotected = await work.git("commit-tree", "-m", "unrelated", "main^{tree}");
    await work.git("update-ref", "refs/side/free", unprotected);
    await work.git("bundle", "create", "-q", "side.bundle", "refs/side/free");
    const fetchBundle = "gitaly.RepositoryService/FetchBundle";
    await node.messages(fetchBundle, [{ repository, data: await readFile(join(work.dir, "side.bundle")) }]);
    await call("UserCreateBranch", { branchName: bytes("free") });
    for (const [alias, target] of Object.entries({ master: "main", open: "free" })) {
      const symbolicRef = { name: bytes(`refs/heads/${alias}`), target: bytes(`refs/heads/${target}`) };
      await node.call("gitaly_gossip.v1.ClusterService/SetSymbolicRef", { repository, symbolicRef });
    }
    const before = await refs();
    expect(await call("UserUpdateBranch", { branchName: bytes("master"), newrev: bytes(unprotected) })).toEqual({
      preReceiveError: "protected\n",
    });
    expect(await refs()).toBe(before);

    gitlab.calls.length = 0;
    await call("UserUpdateBranch", { branchName: bytes("open"), newrev: bytes(unprotected) });
    const changes = ["open", "free"].map((name) => `${commit} ${unprotected} refs/heads/${name}\n`).join("");
    expect(gitlab.calls).toMatchObject([
      { path: "/allowed", body: { changes } },
      { path: "/pre_receive" },
      { path: "/post_receive", body: { changes, push_options: null } },
    ]);
    await call("UserDeleteBranch", { branchName: bytes("master") });
    expect((await failure("UserDeleteBranch")).code).toBe(status.PERMISSION_DENIED);
  });

  test("an update fails if its branch becomes an alias after the hooks saw it", async () => {
    const { repository, refs, call } = await scene();
    await call("UserCreateBranch", { branchName: bytes("master") });
    const before = await refs();
    const symbolicRef = { name: bytes("refs/heads/master"), target: bytes("refs/heads/main") };
    const node = callers[kind] as GitalyCaller;
    gitlab.beforeAnswer = async () => void (await node.call("gitaly_gossip.v1.ClusterService/SetSymbolicRef", { repository, symbolicRef }));
    onTestFinished(() => {
      gitlab.beforeAnswer = async () => {};
    });
    const failed = await node.failure(
      `${service}/UserCommitFiles`,
      commitRequests(repository, [create("b", "two")], { branchName: bytes("master") }),
    );
    expect(failed).toMatchObject({ code: status.ABORTED, message: "a symbolic ref changed during the push; try again" });
    expect(await refs()).toBe(before);
  });

  test("a hook that refuses is quoted in the form of each call, and no ref moves", async () => {
    const { refs, untouched, call, failure } = await scene({ "pre-receive": "echo out; echo not on Sundays >&2; exit 1" });
    const customHook = { stdout: bytes("out\n"), stderr: bytes("not on Sundays\n"), hookType: "HOOK_TYPE_PRERECEIVE" };
    for (const [name, prefix] of [
      ["UserCreateBranch", "creation denied by custom hooks"],
      ["UserDeleteBranch", "deletion denied by custom hooks"],
      ["UserCreateTag", "reference update denied by custom hooks"],
    ] as const) {
      expect(await failure(name)).toMatchObject({
        ...{ code: status.PERMISSION_DENIED, message: `${prefix}: running pre-receive hooks: not on Sundays\n` },
        detail: { type: `gitaly.${name}Error`, message: { customHook } },
      });
    }
    for (const name of ["UserUpdateBranch", "UserDeleteTag"] as const) {
      expect(await call(name)).toMatchObject({ preReceiveError: "not on Sundays\n" });
    }
    expect(await refs()).toBe(untouched);
  });

  test("a hook that says nothing on stderr is quoted from stdout, and a silent one with its exit status", async () => {
    const { refs, untouched, failure } = await scene({ update: 'echo " " >&2; [ "$1" = refs/heads/main ] || echo "$1 $2"; exit 3' });
    const denied = "denied by custom hooks: running update hooks:";
    expect(await failure("UserCreateBranch")).toMatchObject({
      message: `creation ${denied} refs/heads/new ${zero}\n`,
      detail: { message: { customHook: { hookType: "HOOK_TYPE_UPDATE" } } },
    });
    expect((await failure("UserDeleteBranch")).message).toBe(
      `deletion ${denied} executing custom hooks: error executing "update": exit status 3`,
    );
    expect(await refs()).toBe(untouched);
  });

  test("GitLab's refusal reaches the client in the form of each call", async () => {
    const { refs, untouched, failure } = await scene();
    gitlab.answers["/allowed"] = { body: { status: false, message: "You shall not pass" } };
    const said = "running pre-receive hooks: GitLab: You shall not pass";
    const check = (change: string) => ({ errorMessage: "You shall not pass", protocol: "web", userId: "user-123", changes: bytes(change) });
    expect(await failure("UserDeleteBranch")).toMatchObject({
      ...{ code: status.PERMISSION_DENIED, message: `deletion denied by access checks: ${said}` },
      detail: { message: { accessCheck: check(`${commit} ${zero} refs/heads/main\n`) } },
    });
    expect(await failure("UserCreateTag", { message: bytes("") })).toMatchObject({
      ...{ code: status.PERMISSION_DENIED, message: `reference update denied by access checks: ${said}` },
      detail: { message: { accessCheck: check(`${zero} ${commit} refs/tags/v1\n`) } },
    });
    for (const name of ["UserCreateBranch", "UserDeleteTag"] as const) {
      expect(await failure(name)).toMatchObject({ code: status.INTERNAL, message: said });
    }
    const refresh = "Could not update main. Please refresh and try again.";
    expect(await failure("UserUpdateBranch")).toMatchObject({ code: status.FAILED_PRECONDITION, message: refresh });
    gitlab.answers["/allowed"] = { status: 429, body: { message: "slow down" } };
    const busy = { code: status.RESOURCE_EXHAUSTED, message: "running pre-receive hooks: GitLab: rate limited" };
    expect(await failure("UserCreateBranch")).toMatchObject(busy);
    expect(await failure("UserCreateBranch", { user: { ...user, glId: "" } })).toMatchObject({
      ...{ code: status.INTERNAL, message: "running pre-receive hooks: user ID not set" },
    });
    expect(await refs()).toBe(untouched);
  });

  test("files that a hook or GitLab refuses leave nothing in the repository", async () => {
    const log = join(nodes.root, `${kind}.refused`);
    const { repository, refs, untouched } = await scene({ "pre-receive": `cat >>${log}; echo no >&2; exit 1` });
    const node = callers[kind] as GitalyCaller;
    const commit = () => node.failure(`${service}/UserCommitFiles`, commitRequests(repository, [create("b", "secret")]));
    expect(await commit()).toMatchObject({
      ...{ code: status.PERMISSION_DENIED, message: "denied by custom hooks: update reference: running pre-receive hooks: no\n" },
      detail: { type: "gitaly.UserCommitFilesError", message: { customHook: { stderr: bytes("no\n") } } },
    });
    const refused = (await readFile(log, "utf8")).split(" ")[1] as string;
    expect(refused).toMatch(/^[0-9a-f]{40}$/);
    const lookup = { repository, revision: bytes(refused) };
    expect((await node.call("gitaly.CommitService/FindCommit", lookup)).commit).toBe(null);
    gitlab.answers["/allowed"] = { body: { status: false, message: "You shall not pass" } };
    expect(await commit()).toMatchObject({
      code: status.PERMISSION_DENIED,
      message: "denied by access checks: update reference: running pre-receive hooks: GitLab: You shall not pass",
      detail: { message: { accessCheck: { errorMessage: "You shall not pass", userId: "user-123" } } },
    });
    expect(await refs()).toBe(untouched);
  });

  test("hooks and GitLab are asked before a change and hear of it afterwards, as of a push over the web", async () => {
    const log = join(nodes.root, `${kind}.log`);
    const note = (moment: string) => `echo "${moment} $GL_ID $GL_USERNAME $GL_PROTOCOL $GL_REPOSITORY $(cat)" >>${log}`;
    const { repository, refs, call } = await scene({ "pre-receive": note("pre"), "post-receive": note("post") });
    const { tag } = await call("UserCreateTag");
    const change = `${zero} ${tag.id} refs/tags/v1`;
    const who = "user-123 janedoe web project-3";
    expect(await readFile(log, "utf8")).toBe(`pre ${who} ${change}\npost ${who} ${change}\n`);
    expect(gitlab.calls.map(({ path }) => path)).toEqual(["/allowed", "/pre_receive", "/post_receive"]);
    expect(gitlab.calls[0]?.body).toMatchObject({ protocol: "web", user_id: "123", gl_repository: "project-3", changes: `${change}\n` });
    expect(await refs()).toContain(`${tag.id}\trefs/tags/v1`);
    const lines = (await readFile(join(nodes.root, `${kind}.audit`), "utf8")).trimEnd().split("\n");
    const audited = lines.map((line) => JSON.parse(line)).filter(({ repository: path }) => path === repository.relativePath);
    expect(audited.filter(({ action }) => action === `${service}/UserCreateTag`)).toEqual([
      expect.objectContaining({
        ...{ access: "write", result: "ok", user: "janedoe", protocol: "web" },
        refs: [{ ref: "refs/tags/v1", old: zero, new: tag.id }],
      }),
    ]);
  });
});

test("on a plain disk, a ref that another program has locked is named", async () => {
  const node = callers["standalone"] as GitalyCaller;
  const repository = { storageName: "default", relativePath: "locked.git" };
  const data = await readFile(join(work.dir, "all.bundle"));
  await node.messages("gitaly.RepositoryService/CreateRepositoryFromBundle", [{ repository, data }]);
  mkdirSync(join(nodes.root, "storage/locked.git/refs/heads"), { recursive: true });
  writeFileSync(join(nodes.root, "storage/locked.git/refs/heads/main.lock"), "");
  const referencesLocked = { refs: [bytes("refs/heads/main")] };
  const aborted = { code: status.ABORTED, detail: { message: { referencesLocked } } };
  expect(await node.failure("gitaly.RefService/DeleteRefs", { repository, refs: referencesLocked.refs })).toMatchObject(aborted);
  const updates = [{ reference: bytes("refs/heads/main"), newObjectId: bytes(zero), oldObjectId: bytes(commit) }];
  expect(await node.failure("gitaly.RefService/UpdateReferences", [{ repository, updates }])).toMatchObject(aborted);
});
