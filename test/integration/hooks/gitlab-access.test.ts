import { execFileSync } from "node:child_process";
import { createHash, randomBytes } from "node:crypto";
import { mkdirSync, writeFileSync } from "node:fs";
import { readFile } from "node:fs/promises";
import type { ServerResponse } from "node:http";
import { join } from "node:path";
import { afterAll, beforeAll, beforeEach, expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { GitalyClient } from "../../../src/client/index.ts";
import { encodePkt, flushPkt } from "../../../src/git/protocol/pkt-line.ts";
import { readAll } from "../../support/base/read-all.ts";
import { git } from "../../support/git/stock-git.ts";
import { TempRepo } from "../../support/git/temp-repo.ts";
import { GitalyCaller, type Message } from "../../support/grpc/gitaly-scene.ts";
import { startGitlab } from "../../support/hooks/stub-gitlab.ts";
import { ServerFixture, type ServerNode } from "../../support/server/server-fixture.ts";

const zero = "0".repeat(40);
const secret = "0123456789abcdef";
const large = randomBytes(300_000);
const largeId = createHash("sha256").update(large).digest("hex");
const pointer = `version https://git-lfs.github.com/spec/v1\noid sha256:${largeId}\nsize ${large.length}\n`;
const allowed = {
  "/allowed": { body: { status: true, message: null } },
  "/pre_receive": { body: { reference_counter_increased: true } },
  "/post_receive": {
    body: {
      reference_counter_decreased: true,
      messages: [
        { type: "basic", message: "To create a merge request, visit http://gitlab/new" },
        { type: "alert", message: "The disk is nearly full" },
      ],
    },
  },
};

let nodes: ServerFixture;
let gitlab: Awaited<ReturnType<typeof startGitlab>>;
let work: TempRepo;
let oid: string;
let pack: Buffer;
const servers: Record<string, ServerNode> = {};

beforeAll(async () => {
  [nodes, gitlab, work] = await Promise.all([ServerFixture.open(), startGitlab(secret), TempRepo.create()]);
  writeFileSync(join(work.dir, "large.bin"), pointer);
  await work.git("add", "large.bin");
  oid = await work.commit("a.txt", "one\n");
  const name = (await git("-C", work.dir, "pack-objects", "-q", "--all", "one")).trim();
  pack = await readFile(join(work.dir, `one-${name}.pack`));
  const secretFile = join(nodes.root, "secret");
  writeFileSync(secretFile, `${secret}\n`);
  const settings = `[gitlab]\nurl = "${gitlab.url}"\nsecret_file = "${secretFile}"\n`;
  const env = { GITALY_GITLAB_URL: gitlab.url, GITALY_GITLAB_SECRET_FILE: secretFile };
  servers["in an object store"] = await nodes.start("n1", {}, { env });
  mkdirSync(join(nodes.root, "storage"));
  const toml = `${settings}[[storage]]\nname = "default"\npath = "${join(nodes.root, "storage")}"\n`;
  servers["on a plain disk"] = await nodes.start("plain", {}, { toml });
  for (const { server } of Object.values(servers)) await server.whenReady(neverAborted);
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

let count = 0;

/** Pushes as GitLab's own components do, and returns what a git client would get. */
async function push(kind: string, { glId = "user-7", glRepository = "project-3" } = {}) {
  await using client = new GitalyClient({ addresses: [(servers[kind] as ServerNode).server.info.grpc] });
  const repository = { storageName: "default", relativePath: `r${count++}.git`, glRepository, glProjectPath: "group/app" };
  await client.repository.createRepository({ repository });
  const body = async function* () {
    yield { repository, glId, glRepository, glUsername: "ann" };
    const command = `${zero} ${oid} refs/heads/main\0report-status side-band-64k push-options`;
    yield { data: Buffer.concat([encodePkt(command), flushPkt, encodePkt("ci.skip"), flushPkt, pack]) };
  };
  const answer = await readAll(client.smartHttp.postReceivePack(body()));
  return { repository, text: String(Buffer.concat(answer.map(({ data }) => data as Buffer))) };
}

const kinds = ["in an object store", "on a plain disk"];

test.each(kinds)("GitLab is asked about a push, counts it and hears of it, %s", async (kind) => {
  const { repository, text } = await push(kind);
  expect(text).toContain("ok refs/heads/main");
  expect(text).toContain("\nTo create a merge request, visit http://gitlab/new\n\n");
  expect(text).toContain(`${"=".repeat(72)}\n\n${" ".repeat(24)}The disk is nearly full\n\n${"=".repeat(72)}`);
  const changes = `${zero} ${oid} refs/heads/main\n`;
  const asked = gitlab.calls[0]?.body;
  expect(gitlab.calls).toEqual([
    {
      path: "/allowed",
      body: {
        action: "git-receive-pack",
        ...{ gl_repository: "project-3", project: repository.relativePath, relative_path: repository.relativePath },
        ...{ protocol: "http", changes, user_id: "7" },
        push_options: ["ci.skip"],
        env: expect.any(String),
      },
    },
    { path: "/pre_receive", body: { gl_repository: "project-3" } },
    {
      path: "/post_receive",
      body: { gl_repository: "project-3", identifier: "user-7", changes, push_options: ["ci.skip"], gitaly_client_context_bin: null },
    },
  ]);
  expect(JSON.parse(String(asked?.["env"]))).toEqual({
    GIT_OBJECT_DIRECTORY_RELATIVE: expect.stringMatching(/^objects\/[^/]+$/),
    GIT_ALTERNATE_OBJECT_DIRECTORIES_RELATIVE: ["objects"],
  });
});

test.each(kinds)("while GitLab is asked, it reads the new objects as it does from Gitaly, %s", async (kind) => {
  const { repository } = await push(kind);
  const { repository: other } = await push(kind);
  const content = `only ${kind}\n`;
  await work.git("reset", "-q", "--hard", oid);
  const tip = await work.commit("b.txt", content);
  const input = `${tip}\n^${oid}\n`;
  const name = execFileSync("git", ["pack-objects", "-q", "--revs", "more"], { cwd: work.dir, input, encoding: "utf8" }).trim();
  const more = await readFile(join(work.dir, `more-${name}.pack`));
  const node = new GitalyCaller((servers[kind] as ServerNode).server.info);
  const find = async (where: object): Promise<string | undefined> => {
    const request = { repository: { ...repository, ...where }, revision: Buffer.from(tip) };
    return (await node.call("gitaly.CommitService/FindCommit", request)).commit?.id;
  };
  const look = async (env: Record<string, unknown>) => {
    const gitObjectDirectory = env["GIT_OBJECT_DIRECTORY_RELATIVE"];
    const both = { gitObjectDirectory, gitAlternateObjectDirectories: env["GIT_ALTERNATE_OBJECT_DIRECTORIES_RELATIVE"] };
    const listing = { repository: { ...repository, ...both }, revisions: [tip, "--not", "--all"] };
    const commits = await node.messages("gitaly.CommitService/ListCommits", listing);
    const alone = { repository: { ...repository, gitObjectDirectory }, bytesLimit: "-1" };
    const all = await node.messages("gitaly.CommitService/ListAllCommits", { repository: { ...repository, gitObjectDirectory } });
    const blobs = await node.messages("gitaly.BlobService/ListAllBlobs", alone);
    const elsewhere = [
      other,
      { gitObjectDirectory: `../${repository.relativePath}/${gitObjectDirectory}` },
      { gitObjectDirectory: "objects" },
    ];
    return {
      both,
      found: [await find(both), await find({})],
      commits: commits.flatMap((message) => message.commits.map(({ id }: Message) => id)),
      all: all.flatMap((message) => message.commits.map(({ id }: Message) => id)),
      blobs: blobs.flatMap((message) => message.blobs.map(({ data }: Message) => String(data))),
      refused: await Promise.all(elsewhere.map((where) => find({ ...both, ...where }).catch(({ details }) => details))),
    };
  };
  let looking: ReturnType<typeof look> | undefined;
  gitlab.beforeAnswer = async ({ path, body }) => {
    if (path !== "/allowed") return;
    looking = look(JSON.parse(String(body["env"])));
    await looking.catch(() => {});
  };
  const command = encodePkt(`${oid} ${tip} refs/heads/main\0report-status`);
  const requests = [{ repository, glId: "user-7", glRepository: "project-3" }, { data: Buffer.concat([command, flushPkt, more]) }];
  const answer = await node.messages("gitaly.SmartHTTPService/PostReceivePack", requests);
  gitlab.beforeAnswer = async () => {};
  expect(String(Buffer.concat(answer.map(({ data }) => data)))).toContain("ok refs/heads/main");
  const refusal = "no push is checked here whose objects have this git_object_directory";
  const { both, ...seen } = (await looking) as Awaited<ReturnType<typeof look>>;
  expect(seen).toEqual({ found: [tip, undefined], commits: [tip], all: [tip], blobs: [content], refused: [refusal, refusal, refusal] });
  // The push is through, so its objects are in the repository.
  await expect(find(both)).rejects.toThrow(refusal);
  expect(await find({})).toBe(tip);
});

test.each(kinds)("after GitLab has read the new objects alone, authors have the names of the mailmap, %s", async (kind) => {
  const { repository } = await push(kind);
  await work.git("reset", "-q", "--hard", oid);
  const named = await work.commit(".mailmap", "Proper Name <proper@example.com> <author@example.com>\n");
  const node = new GitalyCaller((servers[kind] as ServerNode).server.info);
  const update = async (old: string, tip: string) => {
    const input = `${tip}\n^${old}\n`;
    const name = execFileSync("git", ["pack-objects", "-q", "--revs", "next"], { cwd: work.dir, input, encoding: "utf8" }).trim();
    const command = encodePkt(`${old} ${tip} refs/heads/main\0report-status`);
    const data = Buffer.concat([command, flushPkt, await readFile(join(work.dir, `next-${name}.pack`))]);
    await node.messages("gitaly.SmartHTTPService/PostReceivePack", [{ repository, glId: "user-7", glRepository: "project-3" }, { data }]);
  };
  await update(oid, named);
  const read: number[] = [];
  gitlab.beforeAnswer = async ({ path, body }) => {
    if (path !== "/allowed") return;
    const gitObjectDirectory = JSON.parse(String(body["env"])).GIT_OBJECT_DIRECTORY_RELATIVE;
    const all = await node.messages("gitaly.CommitService/ListAllCommits", { repository: { ...repository, gitObjectDirectory } });
    read.push(all.length);
  };
  gitlab.answers["/allowed"] = { status: 401, body: { status: false, message: "no" } };
  await update(named, await work.commit("b.txt", "refused"));
  gitlab.beforeAnswer = async () => {};
  expect(read).toEqual([1]);
  const { commit } = await node.call("gitaly.CommitService/FindCommit", { repository, revision: Buffer.from(named) });
  expect(String(commit.author.name)).toBe(await work.git("log", "-1", "--format=%aN", named));
});

test.each(kinds)("a push is refused if GitLab says no, or nothing that makes sense, %s", async (kind) => {
  gitlab.answers["/allowed"] = { status: 401, body: { status: false, message: "You are not allowed to push to main" } };
  const refused = await push(kind);
  expect(refused.text).toContain("GitLab: You are not allowed to push to main\n");
  expect(refused.text).toContain("ng refs/heads/main pre-receive hook declined");
  expect(gitlab.calls.map(({ path }) => path)).toEqual(["/allowed"]);
  for (const body of [{ error: "bad" }, { message: "", error: "bad" }, { message: {}, error: "bad" }, { message: "bad", error: "other" }]) {
    gitlab.answers["/allowed"] = { status: 400, body };
    expect((await push(kind)).text).toContain("GitLab: bad\n");
  }
  for (const body of [{}, { message: "", error: "" }]) {
    gitlab.answers["/allowed"] = { status: 502, body };
    expect((await push(kind)).text).toContain("ng refs/heads/main the server's hooks did not respond");
  }
  gitlab.answers["/allowed"] = allowed["/allowed"];
  gitlab.answers["/pre_receive"] = { status: 400, body: { error: "gl_repository is missing" } };
  expect((await push(kind)).text).toContain("GitLab: gl_repository is missing\n");
  gitlab.answers["/pre_receive"] = { body: { reference_counter_increased: false } };
  expect((await push(kind)).text).toContain("ng refs/heads/main pre-receive hook declined");
});

test.each(kinds)("a push that did not come through GitLab is refused, %s", async (kind) => {
  const unknown = "ng refs/heads/main GitLab does not know who pushes";
  expect((await push(kind, { glRepository: "" })).text).toContain(unknown);
  expect((await push(kind, { glId: "somebody" })).text).toContain(unknown);
  const { repository } = await push(kind);
  gitlab.calls.length = 0;
  const url = `http://${(servers[kind] as ServerNode).server.info.http}/${repository.relativePath}`;
  const direct = await work.tryGit("push", "-q", url, "main:other");
  expect(direct.stderr).toMatch(
    /remote: GitLab: this server asks GitLab about every push.*main -> other \(GitLab does not know who pushes\)/s,
  );
  expect(gitlab.calls).toEqual([]);
});

test.each(kinds)("GitLab restores backups and imports without being asked, %s", async (kind) => {
  const { repository } = await push(kind);
  await using client = new GitalyClient({ addresses: [(servers[kind] as ServerNode).server.info.grpc] });
  const bundle = async function* () {
    yield { repository, data: Buffer.concat([Buffer.from(`# v2 git bundle\n${oid} refs/heads/restored\n\n`), pack]) };
  };
  gitlab.calls.length = 0;
  await client.repository.fetchBundle(bundle(), { metadata: { user_id: "7" } });
  expect((await client.ref.refExists({ repository, ref: Buffer.from("refs/heads/restored") })).value).toBe(true);
  expect(gitlab.calls).toEqual([]);
});

test.each(kinds)("archives have the large files that GitLab keeps for the project, %s", async (kind) => {
  const { repository } = await push(kind);
  await using client = new GitalyClient({ addresses: [(servers[kind] as ServerNode).server.info.grpc] });
  const archived = async (send: (response: ServerResponse) => void, glRepository = "project-3") => {
    gitlab.largeFiles.set(`project-3 ${largeId}`, send);
    const request = { repository: { ...repository, glRepository }, commitId: oid, prefix: "p", includeLfsBlobs: true };
    const messages = await readAll(client.repository.getArchive({ ...request, format: "TAR" }));
    return execFileSync("tar", ["-xO", "p/large.bin"], { input: Buffer.concat(messages.map(({ data }) => data as Buffer)) });
  };
  const withoutSize = (content: Buffer) => (response: ServerResponse) => response.writeHead(200).write(content, () => response.end());
  expect((await archived((response) => response.end(large))).equals(large)).toBe(true);
  expect((await archived(withoutSize(large))).equals(large)).toBe(true);
  expect(String(await archived(withoutSize(large), "project-4"))).toBe(pointer);
  await expect(archived(withoutSize(large.subarray(1)))).rejects.toThrow("does not have the announced size");
});
