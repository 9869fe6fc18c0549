import { randomUUID } from "node:crypto";
import { BranchHistory } from "../load-commits.ts";
import { RawRemote } from "../load-remote.ts";
import { committedPushes } from "../load-servers.ts";
import type { MeasuredNode } from "./measured-node.ts";
import type { Sample } from "./report.ts";

/** One operation of the benchmark. */
export interface Row {
  /** Its name for `--rows`. */
  readonly key: string;
  readonly title: string;
  /** The nodes do not compete for the CPU, so they need not take turns. */
  readonly isConcurrent?: boolean;
  /** This build runs on the store with latency. The releases stay on a directory. */
  readonly isOnSlowStore?: boolean;
  /** Rounds that do not count. Default 1. */
  readonly warmUpRounds?: number;
  /** Measures one round on new repositories. `sized` scales a number of operations. Undefined if the build lacks the operation. */
  measure(node: MeasuredNode, sized: (count: number) => number): Promise<Sample | undefined>;
}

const batchClients = 32;
const slowStoreClients = 256;
const readClients = 16;
const main = "refs/heads/main";

/** Start-up and idle come first, so that they do not depend on which other rows have filled the cache. */
export const rows: readonly Row[] = [
  { key: "start", title: "start-up", measure: (node) => node.measureRestart() },
  // A node is still busy for some seconds after its start.
  { key: "idle", title: "idle, per second", isConcurrent: true, warmUpRounds: 3, measure: (node, sized) => node.measureIdle(sized(4000)) },
  { key: "create", title: "create", measure: (node, sized) => inSequence(node, times(sized(60), newPath), (path) => create(node, path)) },
  { key: "first-push", title: "first push", measure: firstPushes },
  { key: "push", title: "push", measure: pushes },
  { key: "batch", title: `push, ${batchClients} clients`, measure: (node, sized) => batchedPushes(node, batchClients, sized(10)) },
  {
    key: "slow-store",
    title: `push, ${slowStoreClients} clients, this build on the store with latency`,
    isOnSlowStore: true,
    measure: (node, sized) => batchedPushes(node, slowStoreClients, sized(8)),
  },
  { key: "clone", title: "clone", measure: clones },
  { key: "find-commit", title: `FindCommit, ${readClients} clients`, measure: findCommits },
  { key: "api-commit", title: "API commit", measure: apiCommits },
];

type Sized = Parameters<Row["measure"]>[1];

async function firstPushes(node: MeasuredNode, sized: Sized): Promise<Sample> {
  const paths = await Promise.all(times(sized(20), () => create(node, newPath())));
  return await inSequence(node, paths, (path) => push(node, path, new BranchHistory()));
}

async function pushes(node: MeasuredNode, sized: Sized): Promise<Sample> {
  const history = new BranchHistory();
  const path = await createWithCommit(node, history);
  return await repeated(node, sized(20), 1, () => push(node, path, history));
}

/** Each client pushes to its own branch of one repository. */
async function batchedPushes(node: MeasuredNode, clients: number, pushesEach: number): Promise<Sample> {
  const remote = await RawRemote.open(`${node.url}/${await createWithCommit(node)}`);
  const histories = times(clients, () => new BranchHistory());
  const before = await committedPushes(node.url);
  const { cpuMs, wallMs = Number.NaN } = await repeated(node, pushesEach, clients, (client) => {
    const commit = (histories[client] as BranchHistory).next();
    return remote.push(`refs/heads/client-${client}`, commit.before, commit.oid, commit.pack);
  });
  const after = await committedPushes(node.url);
  return { cpuMs, perSecond: 1000 / wallMs, pushesPerBatch: (after.pushes - before.pushes) / (after.records - before.records) };
}

/** Each repository is cloned once, so that no response comes from the cache. */
async function clones(node: MeasuredNode, sized: Sized): Promise<Sample> {
  const paths = await Promise.all(times(sized(20), () => createWithCommit(node)));
  const remotes = await Promise.all(paths.map((path) => RawRemote.open(`${node.url}/${path}`)));
  return await inSequence(node, remotes, async (remote) => {
    if ((await remote.fetch([])).length === 0) throw new Error(`the clone of ${remote.url} has no branch`);
  });
}

async function findCommits(node: MeasuredNode, sized: Sized): Promise<Sample> {
  const repository = { storageName: "default", relativePath: await createWithCommit(node) };
  return await repeated(node, sized(60), readClients, async () => {
    const { commit } = await node.client.commit.findCommit({ repository, revision: Buffer.from(main) });
    if (!commit) throw new Error("FindCommit found no commit");
  });
}

async function apiCommits(node: MeasuredNode, sized: Sized): Promise<Sample | undefined> {
  const url = `${node.url}/${await createWithCommit(node)}/-/api/commits`;
  const post = async () => {
    const changes = [{ action: "write", path: "notes", content: randomUUID() }];
    const body = JSON.stringify({ branch: "main", message: "Change", author: { name: "Ada", email: "ada@example.com" }, changes });
    const response = await fetch(url, { method: "POST", headers: { "content-type": "application/json" }, body });
    return { status: response.status, text: await response.text() };
  };
  if ((await post()).status === 404) return undefined;
  return await repeated(node, sized(20), 1, async () => {
    const { status, text } = await post();
    if (status !== 201) throw new Error(`the API commit failed with ${status}: ${text.slice(0, 300)}`);
  });
}

function inSequence<T>(node: MeasuredNode, items: readonly T[], operation: (item: T) => Promise<unknown>): Promise<Sample> {
  return node.measure(items.length, async () => {
    for (const item of items) await operation(item);
  });
}

/** Each of the concurrent clients runs the operation `count` times. */
function repeated(node: MeasuredNode, count: number, clients: number, operation: (client: number) => Promise<unknown>): Promise<Sample> {
  const run = async (client: number) => {
    for (let i = 0; i < count; i++) await operation(client);
  };
  return node.measure(count * clients, () => Promise.all(times(clients, run)));
}

async function create(node: MeasuredNode, relativePath: string): Promise<string> {
  await node.client.repository.createRepository({ repository: { storageName: "default", relativePath } });
  return relativePath;
}

async function createWithCommit(node: MeasuredNode, history = new BranchHistory()): Promise<string> {
  const path = await create(node, newPath());
  await push(node, path, history);
  return path;
}

/** Both requests of `git push`: the advertisement and the pack. */
async function push(node: MeasuredNode, path: string, history: BranchHistory): Promise<void> {
  const { before, oid, pack } = history.next();
  await (await RawRemote.open(`${node.url}/${path}`)).push(main, before, oid, pack);
}

function newPath(): string {
  return `bench/${randomUUID()}.git`;
}

function times<T>(length: number, make: (index: number) => T): T[] {
  return Array.from({ length }, (_, index) => make(index));
}
