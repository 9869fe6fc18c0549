import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { status } from "@grpc/grpc-js";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { type PartedRepo, partedRepo } from "../../support/git/parted-repo.ts";
import { GitalyCaller, type RepositoryMessage } from "../../support/grpc/gitaly-scene.ts";
import { jane as user } from "../../support/grpc/operation-user.ts";
import { writeHook } from "../../support/hooks/hook-scenes.ts";
import { ServerFixture } from "../../support/server/server-fixture.ts";

// What hooks make of merges and the like: each call tells its client in its own words.
const service = "gitaly.OperationService";
const bytes = (text: string) => Buffer.from(text, "latin1");
const message = bytes("x");
const apply = { apply: true };

let nodes: ServerFixture;
const callers: Record<string, GitalyCaller> = {};
const hooksOf: Record<string, (relativePath: string) => string> = {};

beforeAll(async () => {
  nodes = await ServerFixture.open();
  const [hooksDir, storage] = ["hooks", "storage"].map((name) => join(nodes.root, name)) as [string, string];
  for (const dir of [hooksDir, storage]) mkdirSync(dir);
  const servers = {
    cluster: await nodes.start("n1", {}, { env: { GITALY_HOOKS_CUSTOM_HOOKS_DIR: hooksDir } }),
    standalone: await nodes.start("plain", {}, { toml: `[[storage]]\nname = "default"\npath = "${storage}"\n` }),
  };
  for (const [kind, { server }] of Object.entries(servers)) {
    await server.whenReady(neverAborted);
    callers[kind] = new GitalyCaller(server.info);
  }
  hooksOf["cluster"] = (path) => join(hooksDir, "repositories", path, "custom_hooks");
  hooksOf["standalone"] = (path) => join(storage, path, "custom_hooks");
});

afterAll(async () => {
  await nodes[Symbol.asyncDispose]();
});

/** The calls that move `main` or `other` to a new commit. */
const changes = ({ repository, theirs, ours }: PartedRepo) => ({
  UserMergeBranch: [{ repository, user, branch: bytes("main"), commitId: theirs, message }, apply],
  UserCherryPick: { repository, user, branchName: bytes("main"), commit: { id: theirs }, message },
  UserRevert: { repository, user, branchName: bytes("main"), commit: { id: ours }, message },
  UserRebaseConfirmable: [
    {
      header: { repository, user, branch: bytes("other"), branchSha: theirs, remoteRepository: repository, remoteBranch: bytes("main") },
    },
    apply,
  ],
});

describe.each(["cluster", "standalone"])("%s", (kind) => {
  const hook = (name: string, { relativePath }: RepositoryMessage, script: string) =>
    writeHook((hooksOf[kind] as (path: string) => string)(relativePath), name, script);

  test("a hook that refuses is quoted in the form of each call, and the new commit is gone", async () => {
    const node = callers[kind] as GitalyCaller;
    await using scene = await partedRepo(node);
    const { repository, ours, theirs } = scene;
    await hook("pre-receive", repository, 'read old new ref; git cat-file commit "$new" >/dev/null && echo "not $new" >&2; exit 1');
    const stderr = /^not ([0-9a-f]{40})\n$/;
    for (const [name, code, text, detail] of [
      ["UserMergeBranch", status.PERMISSION_DENIED, stderr, "customHook"],
      ["UserCherryPick", status.FAILED_PRECONDITION, /^access check failed$/, "accessCheck"],
      ["UserRevert", status.PERMISSION_DENIED, /^revert: custom hook error$/, "customHook"],
      [
        "UserRebaseConfirmable",
        status.PERMISSION_DENIED,
        /^access check: "running pre-receive hooks: not [0-9a-f]{40}\\n"$/,
        "accessCheck",
      ],
    ] as const) {
      const failed = await node.failure(`${service}/${name}`, changes(scene)[name]);
      expect(failed).toMatchObject({ code, detail: { type: `gitaly.${name}Error` } });
      expect(failed.message).toMatch(text);
      const { customHook, accessCheck } = failed.detail?.message ?? {};
      const said: string = detail === "customHook" ? customHook.stderr.toString() : accessCheck.errorMessage;
      const [refused = ""] = /[0-9a-f]{40}/.exec(said) ?? [];
      const request = { repository, revisions: [bytes(refused)] };
      const [answer] = await node.messages("gitaly.CommitService/CheckObjectsExist", [request]);
      expect(answer.revisions).toMatchObject([{ name: bytes(refused), exists: false }]);
    }
    expect([await scene.valueOf("refs/heads/main"), await scene.valueOf("refs/heads/other")]).toEqual([ours, theirs]);
  });

  test("hooks get the push options of a rebase, and do not hear of refs for merge requests", async () => {
    const node = callers[kind] as GitalyCaller;
    await using scene = await partedRepo(node);
    const { repository, theirs } = scene;
    await hook("pre-receive", repository, 'echo "$GIT_PUSH_OPTION_COUNT $GIT_PUSH_OPTION_0" >&2; exit 1');
    const [first, second] = changes(scene).UserRebaseConfirmable as [{ header: object }, object];
    const header = { ...first.header, gitPushOptions: ["ci.skip"] };
    expect((await node.failure(`${service}/UserRebaseConfirmable`, [{ header }, second])).detail?.message.accessCheck.errorMessage).toBe(
      "1 ci.skip\n",
    );
    const targetRef = bytes("refs/merge-requests/1/merge");
    const request = { repository, user, sourceSha: theirs, firstParentRef: bytes("main"), targetRef };
    const { commitId } = await node.call(`${service}/UserMergeToRef`, request);
    expect(await scene.valueOf("refs/merge-requests/1/merge")).toBe(commitId);
  });
});
