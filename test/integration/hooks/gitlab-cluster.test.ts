import { execFileSync } from "node:child_process";
import { status } from "@grpc/grpc-js";
import { afterAll, beforeAll, beforeEach, expect, test } from "vitest";
import { neverAborted, quarantinePath } from "../../../src/base/index.ts";
import { encodePkt, flushPkt } from "../../../src/git/protocol/pkt-line.ts";
import { grpcToken } from "../../../src/policy/auth/index.ts";
import type { RunningNode } from "../../../src/server/running-node.ts";
import { deferred } from "../../support/base/deferred.ts";
import { until } from "../../support/base/until.ts";
import { TempRepo } from "../../support/git/temp-repo.ts";
import { commitRequests, create } from "../../support/grpc/file-changes.ts";
import { GitalyCaller, type Message, type RepositoryMessage } from "../../support/grpc/gitaly-scene.ts";
import { jane } from "../../support/grpc/operation-user.ts";
import { startGitlab } from "../../support/hooks/stub-gitlab.ts";
import { startGitaly } from "../../support/server/gitaly-process.ts";
import { ServerFixture, type ServerNode } from "../../support/server/server-fixture.ts";

const zero = "0".repeat(40);
const secret = "0123456789abcdef";
const token = "the cluster's token";
const bytes = (text: string) => Buffer.from(text);

let fixture: ServerFixture;
let gitlab: Awaited<ReturnType<typeof startGitlab>>;
let nodes: ServerNode[] = [];
let tip: string;
let pack: Buffer;

const callerOf = ({ server }: ServerNode, metadata = {}) =>
  new GitalyCaller(server.info, () => ({ authorization: grpcToken(token, Date.now()), ...metadata }));
const at = (index: number) => callerOf(nodes[index] as ServerNode);

/** The tests choose which node gets a push. Only n3 has the default, and relays it to an owner. */
const settings = (name: string) => ({
  ...(name !== "n3" && { GITALY_ROUTING_UNAWARE_CLIENTS: "serve" }),
  GITALY_GITLAB_URL: gitlab.url,
  GITALY_GITLAB_SECRET: secret,
  GITALY_GITLAB_GITALY_VERSION: "19.6.1",
  GITALY_AUTH_TOKEN: token,
});

/** Starts a node and waits until all nodes list it as ready. */
async function join(name: string): Promise<ServerNode> {
  const flags = { "node-name": name, ...(nodes[0] && { "join-addr": [`http://${nodes[0].server.info.grpc}`] }) };
  const node = await fixture.start(name, flags, { env: settings(name) });
  await node.server.whenReady(neverAborted);
  await listedAsReady(name);
  return node;
}

async function listedAsReady(name: string): Promise<void> {
  for (const other of nodes) await until(`${name} is ready`, async () => (await statusOf(name, other)) === "ready");
}

async function statusOf(name: string, node: ServerNode): Promise<string> {
  const { members } = await callerOf(node).call("gitaly_gossip.v1.ClusterService/ListMembers", {});
  return members.find((member: Message) => member.name === name)?.status;
}

beforeAll(async () => {
  [fixture, gitlab] = await Promise.all([ServerFixture.open(), startGitlab(secret)]);
  await using work = await TempRepo.create();
  tip = await work.commit("a.txt", "one\n");
  pack = execFileSync("git", ["pack-objects", "-q", "--revs", "--stdout"], { cwd: work.dir, input: `${tip}\n` });
  for (const name of ["n1", "n2", "n3"]) nodes = [...nodes, await join(name)];
});

beforeEach(() => {
  gitlab.calls.length = 0;
  gitlab.beforeAnswer = async () => {};
  gitlab.answers = {
    "/allowed": { body: { status: true } },
    "/pre_receive": { body: { reference_counter_increased: true } },
    "/post_receive": { body: { reference_counter_decreased: true } },
  };
});

afterAll(async () => {
  await fixture[Symbol.asyncDispose]();
  await gitlab[Symbol.asyncDispose]();
});

async function newProject(): Promise<RepositoryMessage> {
  return Object.assign(await at(0).create(), { glRepository: "project-3" });
}

async function push(node: GitalyCaller, repository: RepositoryMessage): Promise<string> {
  const data = Buffer.concat([encodePkt(`${zero} ${tip} refs/heads/main\0report-status side-band-64k`), flushPkt, pack]);
  const first = { repository, glId: "user-7", glRepository: "project-3" };
  const responses = await node.messages("gitaly.SmartHTTPService/PostReceivePack", [first, { data }]);
  return String(Buffer.concat(responses.map((response) => response.data)));
}

/** Holds the next `/allowed` until `release`. `quarantined` is the repository as Rails names it in callbacks. */
function holdCheck(repository: RepositoryMessage) {
  const asked = deferred<{ quarantined: Message; newOid: string }>();
  const released = deferred();
  gitlab.beforeAnswer = async ({ path, body }) => {
    if (path !== "/allowed") return;
    const env = JSON.parse(String(body["env"]));
    const quarantined = {
      ...repository,
      gitObjectDirectory: env.GIT_OBJECT_DIRECTORY_RELATIVE,
      gitAlternateObjectDirectories: env.GIT_ALTERNATE_OBJECT_DIRECTORIES_RELATIVE,
    };
    asked.resolve({ quarantined, newOid: String(body["changes"]).split(" ")[1] as string });
    await released.promise;
  };
  return { asked: asked.promise, release: released.resolve };
}

const findCommit = "gitaly.CommitService/FindCommit";

async function idOf(node: GitalyCaller, repository: object, oid: string): Promise<string | undefined> {
  return (await node.call(findCommit, { repository, revision: bytes(oid) })).commit?.id;
}

test.each([0, 1, 2])("every node serves the callbacks about a push to node %d, in all call shapes", async (receiver) => {
  const repository = await newProject();
  const check = holdCheck(repository);
  const pushing = push(at(receiver), repository);
  const { quarantined } = await check.asked;
  const alone = { ...quarantined, gitAlternateObjectDirectories: [] };
  for (const node of nodes.map((one) => callerOf(one, { "gitaly-redirect": "follow" }))) {
    expect(await idOf(node, quarantined, tip)).toBe(tip);
    const blobs = await node.messages("gitaly.BlobService/ListAllBlobs", { repository: alone, bytesLimit: -1 });
    expect(blobs.flatMap((response) => response.blobs.map(({ data }: Message) => String(data)))).toEqual(["one\n"]);
    // The pack and its index take a little over 1 KiB. The repository itself is empty.
    expect(await node.call("gitaly.RepositoryService/GetObjectDirectorySize", { repository: quarantined })).toEqual({ size: "1" });
    const requests = [{ repository: quarantined, revisions: [bytes(tip)] }, { revisions: [bytes("1".repeat(40))] }];
    const found = await node.messages("gitaly.CommitService/CheckObjectsExist", requests);
    expect(found.flatMap(({ revisions }) => revisions.map(({ exists }: Message) => exists))).toEqual([true, false]);
    expect(await node.failure("gitaly.RefService/FindTag", { repository: quarantined, tagName: bytes("v%1") })).toMatchObject({
      code: status.NOT_FOUND,
      detail: { type: "gitaly.FindTagError", message: { tagNotFound: { referenceName: bytes("refs/tags/v%1") } } },
    });
  }
  check.release();
  expect(await pushing).toContain("ok refs/heads/main");
});

test("other nodes serve the callbacks about a web commit and an annotated tag", async () => {
  const repository = await newProject();
  const commit = holdCheck(repository);
  const committing = at(0).messages("gitaly.OperationService/UserCommitFiles", commitRequests(repository, [create("f", "text")]));
  const { quarantined, newOid } = await commit.asked;
  expect([await idOf(at(1), quarantined, newOid), await idOf(at(2), repository, newOid)]).toEqual([newOid, undefined]);
  commit.release();
  expect((await committing)[0].branchUpdate.commitId).toBe(newOid);

  const tag = holdCheck(repository);
  const request = { repository, user: jane, tagName: bytes("v1"), targetRevision: bytes("main"), message: bytes("first") };
  const tagging = at(1).call("gitaly.OperationService/UserCreateTag", request);
  const asked = await tag.asked;
  expect(await idOf(at(2), asked.quarantined, asked.newOid)).toBe(newOid);
  tag.release();
  expect((await tagging).tag.id).toBe(asked.newOid);
});

test("a quarantine's name works only for its repository, with the token, and during the check", async () => {
  const [repository, other] = [await newProject(), await newProject()];
  gitlab.answers["/allowed"] = { status: 401, body: { status: false, message: "no" } };
  const check = holdCheck(repository);
  const pushing = push(at(0), repository);
  const { quarantined } = await check.asked;
  const codeOf = async (node: GitalyCaller, change: object = {}) =>
    (await node.failure(findCommit, { repository: { ...quarantined, ...change }, revision: bytes(tip) })).code;
  const [, name = ""] = /^objects\/([0-9a-f]{24,})@/.exec(quarantined.gitObjectDirectory) ?? [];
  expect(quarantined.gitObjectDirectory).toBe(quarantinePath(name, "n1"));
  const address = nodes[0]?.server.info.grpc ?? "";
  const wrongNames = [quarantinePath("0".repeat(24), "n1"), quarantinePath(name, "n3"), quarantinePath(name, address), `objects/${name}`];
  for (const node of [at(0), at(1)]) {
    expect(await codeOf(node, other)).toBe(status.FAILED_PRECONDITION);
    for (const gitObjectDirectory of wrongNames) expect(await codeOf(node, { gitObjectDirectory })).toBe(status.FAILED_PRECONDITION);
  }
  expect(await codeOf(new GitalyCaller((nodes[1] as ServerNode).server.info))).toBe(status.UNAUTHENTICATED);
  expect(await codeOf(callerOf(nodes[1] as ServerNode, { "gitaly-relayed": "1" }))).toBe(status.FAILED_PRECONDITION);
  check.release();
  expect(await pushing).toContain("GitLab: no");
  for (const node of [at(0), at(1)]) expect(await codeOf(node)).toBe(status.FAILED_PRECONDITION);
  // The rejected objects were not uploaded.
  expect(await idOf(at(1), repository, tip)).toBeUndefined();
});

test("if the node is killed during the check, callbacks fail, nothing is stored, and the push succeeds on another node", async () => {
  const args = ["--node-name", "victim", "--join-addr", `http://${nodes[0]?.server.info.grpc}`];
  await using victim = startGitaly(`${fixture.root}/victim`, args, settings("victim"));
  const caller = new GitalyCaller(await victim.ready(), () => ({ authorization: grpcToken(token, Date.now()) }));
  await listedAsReady("victim");
  const repository = await newProject();
  const check = holdCheck(repository);
  const pushing = push(caller, repository).catch(() => "lost");
  const { quarantined } = await check.asked;
  expect(await idOf(at(1), quarantined, tip)).toBe(tip);
  expect(await victim.stop("SIGKILL")).toBe("SIGKILL");
  const { code } = await at(1).failure(findCommit, { repository: quarantined, revision: bytes(tip) });
  // Which one depends on whether gossip has declared the node dead yet.
  expect([status.UNAVAILABLE, status.FAILED_PRECONDITION]).toContain(code);
  check.release();
  expect(await pushing).not.toContain("ok refs/heads/main");
  expect(await idOf(at(1), repository, tip)).toBeUndefined();
  expect(await push(at(1), repository)).toContain("ok refs/heads/main");
});

test("a draining node serves callbacks until its pushes have ended", async () => {
  const leaving = await join("leaving");
  const repository = await newProject();
  const check = holdCheck(repository);
  const pushing = push(callerOf(leaving), repository);
  const { quarantined } = await check.asked;
  const draining = leaving.server.drain();
  await until("the drain waits for calls to finish", () => (leaving.server as RunningNode).status.drainStep === "finish_calls");
  expect(await idOf(at(1), quarantined, tip)).toBe(tip);
  check.release();
  expect(await pushing).toContain("ok refs/heads/main");
  await draining;
});

test("by default, a node relays GitLab's push to the owner", async () => {
  let repository: RepositoryMessage;
  let owners: string[];
  do {
    repository = await newProject();
    const route = await at(0).call("gitaly_gossip.v1.ClusterService/Route", { repository });
    owners = route.owners.slice(0, route.replicas).map(({ name }: Message) => name);
  } while (owners.includes("n3"));
  const check = holdCheck(repository);
  const pushing = push(at(2), repository);
  const { gitObjectDirectory } = (await check.asked).quarantined;
  check.release();
  expect(await pushing).toContain("ok refs/heads/main");
  expect(gitObjectDirectory).toBe(quarantinePath(/[0-9a-f]{24,}/.exec(gitObjectDirectory)?.[0] ?? "", owners[0] ?? ""));
});

test("ServerInfo reports the version that GitLab expects", async () => {
  expect((await at(0).call("gitaly.ServerService/ServerInfo", {})).serverVersion).toBe("19.6.1");
});

test("GitLab gets the caller's context, address and correlation id", async () => {
  const context = bytes('{"skip-ci":true}');
  const metadata = { "gitaly-client-context-bin": context, remote_ip: "192.0.2.7", "x-gitlab-correlation-id": "request-1" };
  const node = callerOf(nodes[0] as ServerNode, metadata);
  const repository = await newProject();
  const branch = { repository, user: jane, branchName: bytes("topic"), startPoint: bytes("main") };
  for (const write of [() => push(node, repository), () => node.call("gitaly.OperationService/UserCreateBranch", branch)]) {
    gitlab.calls.length = 0;
    await write();
    expect(gitlab.calls.map(({ path, body }) => [path, body["gitaly_client_context_bin"]])).toEqual([
      ["/allowed", context.toString("base64")],
      ["/pre_receive", undefined],
      ["/post_receive", context.toString("base64")],
    ]);
    for (const { path } of gitlab.calls) {
      expect(gitlab.headers[path]).toMatchObject({ "x-forwarded-for": "192.0.2.7", "x-request-id": "request-1" });
    }
  }
  await push(at(0), await newProject());
  expect(gitlab.headers["/allowed"]).not.toHaveProperty("x-forwarded-for");
});

test.each(["/allowed", "/pre_receive"])("the user reads GitLab's error text from %s", async (path) => {
  gitlab.answers[path] = { status: 503, body: { status: false, message: "Push operation timed out" } };
  const repository = await newProject();
  expect(await push(at(0), repository)).toContain("GitLab: Push operation timed out\n");
  const failure = await at(0).failure("gitaly.OperationService/UserCommitFiles", commitRequests(repository, [create("f", "text")]));
  expect(failure.detail?.message.accessCheck.errorMessage).toBe("Push operation timed out");
});
