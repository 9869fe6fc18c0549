import { setMaxListeners } from "node:events";
import { join } from "node:path";
import { expect, test } from "vitest";
import { GitalyClient } from "../../src/client/index.ts";
import { deferred } from "../support/base/deferred.ts";
import { CarefulBranch } from "../support/client/careful-branch.ts";
import { type ClusterNode, ScratchCluster } from "../support/cluster/scratch-cluster.ts";
import { git, runGit } from "../support/git/stock-git.ts";
import { TempRepo } from "../support/git/temp-repo.ts";
import { jane as user } from "../support/grpc/operation-user.ts";
import { reserveListeners } from "../support/network/reserved-port.ts";
import { withoutDatabase } from "../support/server/gitaly-process.ts";

const repository = { storageName: "default", relativePath: "storm/app.git" };
const writers = Array.from({ length: 16 }, (_, i) => `writer-${i}`);
const pushers = Array.from({ length: 8 }, (_, i) => `pusher-${i}`);
const commitsOfWriter = 12;
const commitsOfPusher = 5;
/** How often each writer's branch is merged. The last time is after its last commit. */
const merges = 3;
/** After how many commits of all clients the first owner is killed, then the second one, and when both start again. */
const [firstKill, secondKill, newStart] = [40, 80, 120];

/** What all clients know. */
interface Storm {
  /** gRPC addresses of the nodes. */
  readonly addresses: readonly string[];
  /** The repository's URL on each node. */
  readonly urls: readonly string[];
  /** A repository with the commit that all branches start from. */
  readonly source: TempRepo;
  readonly start: string;
  readonly signal: AbortSignal;
  /** Clients call it after each commit that counts. */
  readonly onCommit: () => Promise<void>;
  /** Resolves when no node is starting again. Clients wait for it before their last commits, so that nodes with old caches get some. */
  readonly started: () => Promise<unknown>;
}

test("commits, merges and pushes of 25 clients all stay while two of three nodes are killed and come back", async ({ signal }) => {
  // All calls of all clients listen to it.
  setMaxListeners(0, signal);
  await using cluster = new ScratchCluster({ ...withoutDatabase, GITALY_CLUSTER_REPLICAS: "2" });
  for (const name of ["n1", "n2", "n3"]) await cluster.start(name, await reserveListeners());
  await cluster.settled();
  await using source = await TempRepo.create();
  const storm = await prepare(cluster, source, signal);

  const writing = writers.map((name) => write(name, storm));
  const pushing = pushers.map((name) => push(name, storm));
  const merging = merge(Promise.allSettled(writing), storm);
  const ends = await Promise.allSettled([...writing, ...pushing, merging]);
  expect(ends.filter(({ status }) => status === "rejected")).toEqual([]);

  const clone = join(cluster.root, "clone");
  await git("clone", "--quiet", "--mirror", storm.urls[0] as string, clone);
  expect(await runGit(["-C", clone, "fsck", "--strict"])).toEqual({ code: 0, stdout: "", stderr: "" });
  const linesOf = async (...args: string[]) => (await git("-C", clone, ...args)).trimEnd().split("\n");
  for (const { name, commits } of await Promise.all([...writing, merging])) {
    expect(await linesOf("rev-list", "--first-parent", "--reverse", `${storm.start}..${name}`), name).toEqual(commits);
  }
  for (const { name, commits } of await Promise.all(writing)) {
    const texts = commits.map((_, i) => textOf(name, i));
    expect(await linesOf("show", ...commits.map((oid) => `${oid}:${name}`))).toEqual(texts);
  }
  expect(await linesOf("show", ...writers.map((name) => `main:${name}`))).toEqual(writers.map((name) => textOf(name, commitsOfWriter - 1)));
  expect(await linesOf("rev-parse", ...pushers)).toEqual(await Promise.all(pushing));
  const refs = await linesOf("for-each-ref", "--format=%(refname) %(objectname)");
  expect(refs).toHaveLength(writers.length + pushers.length + 1);
  for (const node of cluster.nodes) expect(await refsAt(node)).toEqual(refs);
}, 600_000);

/** Creates the repository with the branches of the writers, and plans the misfortunes. */
async function prepare(cluster: ScratchCluster, source: TempRepo, signal: AbortSignal): Promise<Storm> {
  const start = await source.commit("README", "hello\n");
  const addresses = cluster.nodes.map(({ facts }) => facts.grpc);
  const urls = cluster.nodes.map((node) => cluster.url(node, repository.relativePath));
  await using client = new GitalyClient({ addresses });
  await client.repository.createRepository({ repository });
  await source.git("push", "-q", urls[0] as string, "main", ...writers.map((name) => `main:refs/heads/${name}`));
  const { owners } = await client.cluster.route({ repository });
  const [first = -1, second = -1] = owners.map(({ name }) => cluster.nodes.findIndex(({ facts }) => facts.node === name));
  let count = 0;
  let starting: Promise<unknown> = Promise.resolve();
  const onCommit = async () => {
    count++;
    if (count === firstKill) await cluster.nodes[first]?.stop("SIGKILL");
    if (count === secondKill) await cluster.nodes[second]?.stop("SIGKILL");
    if (count === newStart) starting = Promise.all([first, second].map((node) => cluster.restart(node, {}, "SIGKILL")));
  };
  return { addresses, urls, source, start, signal, onCommit, started: () => starting };
}

/** What a writer's file has after its commit number `i`. It is the commit's message, too. */
function textOf(name: string, i: number): string {
  return `${name}, ${i}`;
}

/** Commits a file again and again to the writer's own branch. */
async function write(name: string, { addresses, start, signal, onCommit, started }: Storm): Promise<CarefulBranch> {
  // The clients begin at different nodes.
  const first = writers.indexOf(name) % addresses.length;
  await using client = new GitalyClient({ addresses: [...addresses.slice(first), ...addresses.slice(0, first)] });
  const branch = new CarefulBranch({ client, repository, name, start });
  for (let i = 0; i < commitsOfWriter; i++) {
    if (i === commitsOfWriter - 2) await started();
    const text = textOf(name, i);
    const requests = async function* (expectedOldOid: string) {
      yield { header: { repository, user, branchName: Buffer.from(name), commitMessage: Buffer.from(text), expectedOldOid } };
      yield { action: { header: { action: i === 0 ? "CREATE" : "UPDATE", filePath: Buffer.from(name) } as const } };
      yield { action: { content: Buffer.from(`${text}\n`) } };
    };
    const commit = async (tip: string) => (await client.operation.userCommitFiles(requests(tip), { signal })).branchUpdate?.commitId;
    await branch.add(text, commit, signal);
    await onCommit();
  }
  return branch;
}

/** Merges the branches of all writers into `main`, the last time when they are `written`. */
async function merge(written: Promise<unknown>, { addresses, start, signal, onCommit }: Storm): Promise<CarefulBranch> {
  await using client = new GitalyClient({ addresses });
  const main = new CarefulBranch({ client, repository, name: "main", start });
  for (let time = 1; time <= merges; time++) {
    if (time === merges) await written;
    for (const name of writers) {
      const message = `Merge ${name}, ${time}`;
      const request = { repository, user, branch: Buffer.from("main"), commitId: `refs/heads/${name}`, message: Buffer.from(message) };
      await main.add(message, (expectedOldOid) => mergeOnce(client, { ...request, expectedOldOid }, signal), signal);
      await onCommit();
    }
  }
  return main;
}

/** Agrees to the merge that the node proposes. */
async function mergeOnce(client: GitalyClient, request: object, signal: AbortSignal): Promise<string | undefined> {
  const proposed = deferred();
  const requests = async function* () {
    yield request;
    await proposed.promise;
    yield { apply: true };
  };
  let merged: string | undefined;
  for await (const { branchUpdate } of client.operation.userMergeBranch(requests(), { signal })) {
    proposed.resolve();
    merged = branchUpdate?.commitId;
  }
  return merged;
}

/** Pushes commits with stock git, each until a node takes it. Returns the last one. */
async function push(name: string, { urls, source, signal, onCommit, started }: Storm): Promise<string> {
  await using work = await TempRepo.create({ init: false });
  await work.git("clone", "-q", source.dir, ".");
  let attempt = pushers.indexOf(name);
  for (let i = 0; i < commitsOfPusher; i++) {
    if (i === commitsOfPusher - 1) await started();
    await work.commit(name, `${i}\n`);
    const pushOnce = () => work.tryGit("push", "-q", urls[attempt++ % urls.length] as string, `HEAD:refs/heads/${name}`);
    for (let result = await pushOnce(); result.code !== 0; result = await pushOnce()) {
      if (signal.aborted) throw new Error(`${name} cannot push: ${result.stderr}`);
    }
    await onCommit();
  }
  return await work.git("rev-parse", "HEAD");
}

/** The refs that this node has by itself, as `git for-each-ref` lists them. */
async function refsAt({ facts }: ClusterNode): Promise<string[]> {
  await using client = new GitalyClient({ addresses: facts.grpc });
  const refs: string[] = [];
  let server = "";
  const options = {
    // A call that was redirected twice stays where it arrives.
    metadata: { "gitaly-redirect-hops": "2" },
    onHeader: ({ node }: { readonly node: string }) => {
      server = node;
    },
  };
  for await (const { references } of client.ref.listRefs({ repository, patterns: [Buffer.from("refs/")] }, options)) {
    refs.push(...references.map(({ name, target }) => `${name} ${target}`));
  }
  expect(server).toBe(facts.node);
  return refs;
}
