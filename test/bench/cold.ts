import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { neverAborted, systemClock, systemRandom } from "../../src/base/index.ts";
import { GitalyClient } from "../../src/client/index.ts";
import { packedFiles } from "../../src/git/packing/packed-files.ts";
import { openObjectStore } from "../../src/objectstore/index.ts";
import { noMetrics } from "../../src/observability/index.ts";
import { treeProcessorMs } from "../support/base/processor-time.ts";
import { git } from "../support/git/stock-git.ts";
import { removeDataDirs, startGitaly, withoutDatabase } from "../support/server/gitaly-process.ts";
import { provenStorage } from "../support/storage/scratch-storage.ts";
import { type Figure, median, timed } from "./figures.ts";
import { makeLargeRepository } from "./large-clones.ts";
import { startSlowStore } from "./slow-store.ts";

export interface ColdOptions {
  /** A packed repository on this machine. Default: one of `mb` MB of random files. */
  readonly repo?: string | undefined;
  readonly mb: number;
  readonly rounds: number;
}

const repository = { storageName: "default", relativePath: "bench/app.git" };
const storeDeps = { clock: systemClock, random: systemRandom, metrics: noMetrics };
const peerName = "one sequential download";

/** What the first read of a repository costs on a store with 20 ms of latency and 80 MB/s per connection. */
export async function* benchCold({ repo, mb, rounds }: ColdOptions): AsyncGenerator<Figure> {
  const root = mkdtempSync(join(tmpdir(), "bench-"));
  try {
    const source = repo ?? join(root, "source");
    if (repo === undefined) await makeLargeRepository(source, mb);
    const tip = (await git("-C", source, "rev-parse", "HEAD")).trim();
    await using store = await startSlowStore();
    const withNode = <T>(cache: "empty" | "kept", work: (node: BenchNode) => Promise<T>) =>
      runNode(join(root, "node"), store.url, cache, work);
    // The first node creates the cluster.
    await withNode("empty", () => upload(source, tip, store.url));

    const firstRead = async ({ client, pid }: BenchNode) => {
      const cpuBeforeMs = treeProcessorMs(pid);
      const ms = await timed(() => findCommit(client, tip));
      return { ms, cpuMs: treeProcessorMs(pid) - cpuBeforeMs };
    };
    const samples = [];
    for (let round = 0; round < rounds; round++) {
      const sequential = await downloadSequentially(store.url);
      samples.push({ sequential, cold: await withNode("empty", firstRead), restarted: await withNode("kept", firstRead) });
    }
    const sequentialMs = median(samples.map(({ sequential }) => sequential.ms));
    const time = (name: string, values: readonly number[], aim: string): Figure => {
      const ours = median(values);
      return { name, unit: "ms", ours, peer: sequentialMs, peerName, ratio: ours / sequentialMs, aim };
    };
    yield time(
      "first read, empty cache",
      samples.map(({ cold }) => cold.ms),
      "<= 0.5",
    );
    yield time(
      "CPU time of that read",
      samples.map(({ cold }) => cold.cpuMs),
      "",
    );
    yield time(
      "first read after a restart",
      samples.map(({ restarted }) => restarted.ms),
      "",
    );

    const sizeMb = median(samples.map(({ sequential }) => sequential.bytes)) / 1e6;
    // The shorter deadline expires even if a download takes less than a second.
    for (const deadlineMs of [1000, 100]) {
      const ours = await withNode("empty", async ({ client }) => {
        const before = await store.sentBytes();
        await findCommitImpatiently(client, tip, deadlineMs);
        return ((await store.sentBytes()) - before) / 1e6;
      });
      const name = `downloaded for callers with a deadline of ${deadlineMs} ms`;
      yield { name, unit: "MB", ours, peer: sizeMb, peerName, ratio: ours / sizeMb, aim: "1" };
    }
  } finally {
    await removeDataDirs(root);
  }
}

interface BenchNode {
  readonly pid: number;
  /** Connected already. */
  readonly client: GitalyClient;
}

/** Starts a node, and stops it gracefully after `work`. */
async function runNode<T>(dataDir: string, storeUrl: string, cache: "empty" | "kept", work: (node: BenchNode) => Promise<T>): Promise<T> {
  if (cache === "empty") rmSync(join(dataDir, "cache"), { recursive: true, force: true });
  const env = { ...withoutDatabase, GITALY_OBJECT_STORAGE_URL: storeUrl, GITALY_STORAGE_COMPACTIONS: "0", GITALY_DRAIN_LINGER: "0s" };
  await using node = startGitaly(dataDir, [], env);
  const { grpc, pid } = await node.ready();
  await using client = new GitalyClient({ addresses: `http://${grpc}` });
  await client.cluster.listMembers({});
  const result = await work({ pid, client });
  await node.stop();
  return result;
}

async function findCommit(client: GitalyClient, oid: string, signal = neverAborted): Promise<void> {
  const { commit } = await client.commit.findCommit({ repository, revision: Buffer.from(oid) }, { signal });
  if (commit?.id !== oid) throw new Error(`FindCommit did not find ${oid}`);
}

/** Calls again, after a pause, whenever the deadline has expired. Gives up after a minute. */
async function findCommitImpatiently(client: GitalyClient, oid: string, deadlineMs: number): Promise<void> {
  const patience = AbortSignal.timeout(60_000);
  for (;;) {
    const deadline = AbortSignal.timeout(deadlineMs);
    try {
      return await findCommit(client, oid, deadline);
    } catch (error) {
      if (!deadline.aborted) throw error;
    }
    await systemClock.sleep(50, patience);
  }
}

/** Stores the packs of `source` as they are, with one branch. An import would spend most of the benchmark's time on checking them. */
async function upload(source: string, tip: string, storeUrl: string): Promise<void> {
  const dir = (await git("-C", source, "rev-parse", "--path-format=absolute", "--git-path", "objects/pack")).trim();
  const names = readdirSync(dir).filter((name) => name.endsWith(".pack"));
  const packs = await Promise.all(names.map((name) => packedFiles(join(dir, basename(name, ".pack")))));
  await using store = await openObjectStore(storeUrl, storeDeps);
  await using storage = provenStorage(store);
  const [path, ref] = [repository.relativePath, "refs/heads/main"];
  const base = await storage.create(path, { objectFormat: tip.length === 40 ? "sha1" : "sha256", head: ref }, neverAborted);
  const updates = [{ ref, oldOid: "0".repeat(tip.length), newOid: tip }];
  await storage.publish({ path, base, updates, atomic: false, packs, disconnected: async () => [] }, neverAborted);
}

/** Reads all artifacts over one connection, and discards them. */
async function downloadSequentially(storeUrl: string): Promise<{ readonly ms: number; readonly bytes: number }> {
  await using store = await openObjectStore(storeUrl, storeDeps);
  const { objects } = await store.list({ prefix: "pools/" }, neverAborted);
  let bytes = 0;
  const ms = await timed(async () => {
    for (const { key } of objects.filter((object) => object.key.includes("/p/"))) {
      await using stream = await store.open(key, neverAborted);
      for await (const chunk of stream?.body ?? []) bytes += chunk.length;
    }
  });
  return { ms, bytes };
}
