import { readFileSync } from "node:fs";
import { mkdir, writeFile } from "node:fs/promises";
import type { IncomingMessage, ServerResponse } from "node:http";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import { expect } from "vitest";
import { neverAborted, systemClock } from "../../../src/base/index.ts";
import { GitalyClient } from "../../../src/client/index.ts";
import { until } from "../base/until.ts";
import { git } from "../git/stock-git.ts";
import { listenHttp } from "../http/stub-http.ts";
import { withoutDatabase } from "../server/gitaly-process.ts";
import { ServerFixture, type ServerNode } from "../server/server-fixture.ts";
import { MemoryObjectStore } from "../storage/memory-object-store.ts";
import { type S3Fault, startS3Front } from "../storage/s3-front.ts";
import { type Attempt, type EntryPoint, entryPoints, rightSecret } from "./entry-points.ts";

/** Requests that each rate limit allows per repository. */
export const burst = 4;
const limitedRpcs = new Set([
  ...entryPoints.flatMap(({ rpcs }) => Object.values(rpcs ?? {})).map((rpc) => `gitaly.${rpc}`),
  "gitaly_gossip.v1.ClusterService/SetDefaultBranch",
]);

const opened: AsyncDisposable[] = [];
const kept = <T extends AsyncDisposable>(resource: T) => {
  opened.unshift(resource);
  return resource;
};
let nodes: readonly ServerNode[];
export let client: GitalyClient;
let auditFile: string;
export let oid: string;
let storeFault: S3Fault | undefined;
let aheadMs = 0;
const clock = { ...systemClock, now: () => systemClock.now() + aheadMs };
/** What the webhook denies, as `ACCESS PATH`. */
export const denied = new Set<string>();
let counter = 0;

async function authorize(request: IncomingMessage, response: ServerResponse): Promise<void> {
  const { access, repository, password, protocol } = (await json(request)) as Record<string, string>;
  const isKnown = protocol === "ssh" || password === rightSecret;
  const result = isKnown ? (denied.has(`${access} ${repository}`) ? "refuse" : "allow") : "authenticate";
  response.end(JSON.stringify({ version: 1, result }));
}

/** Starts two nodes with every policy configured. The functions of this file work on them. */
export async function startScene(): Promise<void> {
  const store = kept(await startS3Front({ store: new MemoryObjectStore(), fault: () => storeFault }));
  const webhook = kept(await listenHttp((request, response) => void authorize(request, response)));
  const fixture = kept(await ServerFixture.open());
  auditFile = join(fixture.root, "audit.log");
  const hooks = join(fixture.root, "hooks");
  await mkdir(join(hooks, "pre-receive.d"), { recursive: true });
  await writeFile(join(hooks, "pre-receive.d", "check"), '#!/bin/sh\n! grep -q protected || { echo "says the hook" >&2; exit 1; }\n', {
    mode: 0o755,
  });
  const toml = [
    `[auth]\ntoken = "${rightSecret}"`,
    `[http]\nauth = "webhook"\nwebhook_url = "${webhook.url}"\ntoken_keys = ["the key that signs tokens"]`,
    `[audit]\nfile = "${auditFile}"`,
    `[hooks]\ncustom_hooks_dir = "${hooks}"`,
    `[routing]\nunaware_clients = "relay"`,
    ...[...limitedRpcs].map((rpc) => `[[rate_limiting]]\nrpc = "/${rpc}"\ninterval = "1h"\nburst = ${burst}`),
  ].join("\n");
  const env = { ...withoutDatabase, GITALY_OBJECT_STORAGE_ON_OUTAGE: "stale", GITALY_OBJECT_STORAGE_URL: store.url };
  const start = async (name: string, flags = {}) => {
    const node = await fixture.start(name, { "gossip-addr": "127.0.0.1:0", ...flags }, { toml, env, clock });
    await node.server.whenReady(neverAborted);
    return node;
  };
  const first = await start("n1");
  nodes = [first, await start("n2", { "join-addr": [`http://${first.server.info.grpc}`] })];
  for (const { server } of nodes) {
    await using own = new GitalyClient({ addresses: server.info.grpc, token: rightSecret });
    await until(
      "both members are ready",
      async () => (await own.cluster.listMembers({})).members.filter(({ status }) => status === "ready").length === 2,
    );
  }
  client = kept(new GitalyClient({ addresses: first.server.info.grpc, token: rightSecret }));
  await client.repository.createRepository({ repository: named("template.git") });
  const work = join(fixture.root, "work");
  await git("init", "-q", "--object-format=sha1", "-b", "main", work);
  await git("-C", work, "commit", "-q", "--allow-empty", "-m", "first");
  await git("-C", work, "push", "-q", `http://ada:${encodeURIComponent(rightSecret)}@${first.server.info.http}/template.git`, "main");
  oid = (await git("-C", work, "rev-parse", "main")).trim();
}

export async function stopScene(): Promise<void> {
  storeFault = undefined;
  for (const resource of opened) await resource[Symbol.asyncDispose]();
}

/** Makes every further request to the object store fail, and moves the nodes' clock past the term of their read leases. */
export function breakStore(): void {
  storeFault = "reset";
  aheadMs += 5000;
}

export const named = (relativePath: string) => ({ storageName: "default", relativePath });
export const newName = () => `group/r${counter++}`;

/** Creates a repository with one commit on `main`. */
export async function create(path = `${newName()}.git`): Promise<string> {
  await client.repository.createFork({ repository: named(path), sourceRepository: named("template.git") });
  return path;
}

/** The repository for a write. That of the pages creates it. */
export const writable = async ({ name }: EntryPoint) => (name === "pages" ? `${newName()}.git` : await create());

export async function nodeOf(path: string, role: "owner" | "other" = "owner"): Promise<ServerNode["server"]["info"]> {
  const [owner] = (await client.cluster.route({ repository: named(path) })).owners;
  return (nodes.find(({ server }) => (server.info.node === owner?.name) === (role === "owner")) as ServerNode).server.info;
}

/** A request of a new user with the right credentials, to the owner. */
export async function attempt(path: string, more: Partial<Attempt> = {}): Promise<Attempt> {
  const node = more.node ?? (await nodeOf(path));
  return { node, path, user: `user${counter++}`, secret: rightSecret, branch: `b${counter++}`, oid, ...more };
}

export function auditLines(): Record<string, unknown>[] {
  return readFileSync(auditFile, "utf8")
    .trimEnd()
    .split("\n")
    .map((line) => JSON.parse(line));
}

/** The audit lines of a request's user. A line may be written after the response is sent. */
export async function linesOf({ user }: Attempt): Promise<Record<string, unknown>[]> {
  const lines = () => auditLines().filter((line) => line["user"] === user);
  await expect.poll(lines, { timeout: 30_000 }).not.toEqual([]);
  return lines();
}
