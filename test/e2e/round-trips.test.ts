import { afterAll, beforeAll, expect, test } from "vitest";
import { GitalyClient } from "../../src/client/index.ts";
import { until } from "../support/base/until.ts";
import { type ClusterNode, ScratchCluster } from "../support/cluster/scratch-cluster.ts";
import { git } from "../support/git/stock-git.ts";
import { PushedRepository } from "../support/grpc/pushed-repository.ts";
import { startPermissiveGitlab } from "../support/hooks/stub-gitlab.ts";
import { workTree } from "../support/releases/scenario.ts";
import { MemoryObjectStore } from "../support/storage/memory-object-store.ts";
import { type S3Front, startS3Front } from "../support/storage/s3-front.ts";
import { HeldRequests } from "../support/storage/s3-front-waves.ts";

const secret = "a secret that GitLab and the node share";
const store = new MemoryObjectStore();
const requests = new HeldRequests();
let front: S3Front;

beforeAll(async () => {
  front = await startS3Front({ store, hold: requests.hold });
});

afterAll(() => front[Symbol.asyncDispose]());

const keysWith = (part: string) => [...store.objects.keys()].filter((key) => key.includes(part));

async function leased(path: string, client: GitalyClient): Promise<PushedRepository> {
  const held = new PushedRepository(path);
  await held.create(client);
  await held.untilLeased(client);
  return held;
}

function lfsDownloadBatch({ facts }: ClusterNode, path: string): Promise<Response> {
  const type = "application/vnd.git-lfs+json";
  const body = JSON.stringify({ operation: "download", objects: [{ oid: "a".repeat(64), size: 1 }] });
  return fetch(`http://${facts.http}/${path}/info/lfs/objects/batch`, {
    method: "POST",
    headers: { accept: type, "content-type": type },
    body,
  });
}

test("at a holder, git push takes two sequential round trips, WriteRef one, and an LFS download no probe", async () => {
  await using cluster = new ScratchCluster({ GITALY_OBJECT_STORAGE_URL: front.url });
  const node = await cluster.start("a");
  await using client = new GitalyClient({ addresses: node.facts.grpc });
  const { repository } = await leased("plain.git", client);
  const dir = await workTree(`${cluster.root}/work`);

  const from = store.requests.length;
  expect((await lfsDownloadBatch(node, "plain.git")).status).toBe(200);
  expect(store.requests.slice(from).filter(({ key }) => key.includes("/repos/"))).toEqual([]);

  using _holding = requests.start();
  const push = git("-C", dir, "push", "-q", cluster.url(node, "plain.git"), "main");
  await requests.inWaves(push, [["PUT pack", "PUT idx"], ["PUT record"]]);
  const write = client.repository.writeRef({ repository, ref: Buffer.from("refs/heads/other"), revision: Buffer.from("main") });
  await requests.inWaves(write, [["PUT record"]]);
});

test("under GitLab's hooks, a push takes two round trips, and approved pushes share packs", async () => {
  await using gitlab = await startPermissiveGitlab(secret);
  const env = { GITALY_AUTH_TOKEN: secret, GITALY_GITLAB_URL: gitlab.url, GITALY_GITLAB_SECRET: secret };
  await using cluster = new ScratchCluster({ ...env, GITALY_OBJECT_STORAGE_URL: front.url.replace("some/prefix", "hooked") });
  const node = await cluster.start("a");
  await using client = new GitalyClient({ addresses: node.facts.grpc, token: secret });
  const [single, busy] = [await leased("single.git", client), await leased("busy.git", client)];

  // The stub responds once it has read the new commit through the quarantine.
  gitlab.beforeAnswer = async ({ path, body }) => {
    if (path !== "/allowed") return;
    const gitObjectDirectory = JSON.parse(String(body["env"])).GIT_OBJECT_DIRECTORY_RELATIVE;
    const repository = { ...single.repository, gitObjectDirectory, gitAlternateObjectDirectories: ["objects"] };
    const { commit } = await client.commit.findCommit({ repository, revision: Buffer.from(String(body["changes"]).split(" ")[1] ?? "") });
    gitlab.answers["/allowed"] = { body: { status: commit !== undefined } };
  };
  {
    using _holding = requests.start();
    await requests.inWaves(single.push(client), [["PUT pack", "PUT idx", "PUT notice"], ["PUT record"]]);
  }

  gitlab.beforeAnswer = async ({ body }) => {
    gitlab.answers["/allowed"] = { body: { status: body["user_id"] !== "0" } };
  };
  const users = [1, 2, 3, 4, 5, 6, 7, 8];
  const packsBefore = keysWith(".pack").length;
  gitlab.calls.length = 0;
  await expect(busy.push(client, "b0", "user-0")).rejects.toThrow("pre-receive hook declined");
  expect(keysWith(".pack")).toHaveLength(packsBefore);
  let pushes: Promise<unknown>;
  {
    using _holding = requests.start();
    pushes = Promise.all(users.map((user) => busy.push(client, `b${user}`, `user-${user}`)));
    await requests.untilHeld(users.map(() => "PUT notice"));
  }
  await pushes;
  expect(keysWith(".pack").length - packsBefore).toBeLessThan(users.length);
  const notified = gitlab.calls
    .filter(({ path }) => path === "/post_receive")
    .map(({ body }) => `${body["identifier"]}${String(body["changes"]).slice(81)}`);
  expect(notified.sort()).toEqual(users.map((user) => `user-${user} refs/heads/b${user}\n`));

  await until("the outbox is empty", () => keysWith("/notices/").length === 0);
});
