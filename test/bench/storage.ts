import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, readdirSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { processorMs, treeProcessorMs } from "../support/base/processor-time.ts";
import { makeHistory } from "../support/git/history.ts";
import { startHttpBackend } from "../support/git/http-backend.ts";
import { git } from "../support/git/stock-git.ts";
import { gitaly, removeDataDirs, startGitaly, withoutKeptAnswers } from "../support/server/gitaly-process.ts";
import { type Figure, median, timed } from "./figures.ts";

/** What a clone took. */
interface Clone {
  readonly ms: number;
  /** Of the client and the server. */
  readonly processorMs: number;
}

const path = "bench/app.git";
const peerName = "freshly repacked";

/**
 * Pushes commit after commit to one repository. On the way it compares clones from the node with clones from git's http-backend on a plain
 * repository with the same refs, packed anew each time: what the user waits for, and the processor time of client and server.
 */
export async function* benchGrowth(options: {
  readonly pushes: number;
  /** After how many pushes clones are compared: this often, evenly on a logarithmic scale. */
  readonly samples: number;
  readonly clones: number;
  /** Whether to measure the store after a collection as well, which takes a minute more. */
  readonly collects: boolean;
}): AsyncGenerator<Figure> {
  const root = mkdtempSync(join(tmpdir(), "bench-"));
  const source = join(root, "source");
  const stockDir = join(root, "stock", path);
  makeHistory(source, Math.ceil(options.pushes * 1.2) + 10);
  const commits = (await git("-C", source, "rev-list", "--first-parent", "--reverse", "main")).trim().split("\n").slice(0, options.pushes);
  mkdirSync(join(root, "stock", "bench"), { recursive: true });
  await git("init", "--quiet", "--bare", "--initial-branch=main", stockDir);
  try {
    await using stock = await startHttpBackend(join(root, "stock"));
    await using node = startGitaly(join(root, "node"), [], { ...withoutKeptAnswers, GITALY_STORAGE_RETENTION: "1m" });
    const { http, grpc, pid } = await node.ready();
    const repo = async (command: string, ...flags: string[]) => {
      const { code, stderr } = await gitaly(["repo", command, path, ...flags, "--addr", `http://${grpc}`]);
      if (code !== 0) throw new Error(stderr);
    };
    await repo("create");
    const clone = async (url: string, servers: () => number): Promise<Clone> => {
      const target = join(root, "clone");
      const before = servers();
      const ms = await timed(() => git("clone", "--quiet", "--bare", `${url}/${path}`, target));
      const usedMs = servers() - before;
      rmSync(target, { recursive: true });
      return { ms, processorMs: usedMs };
    };
    const ours = () => clone(`http://${http}`, () => treeProcessorMs(pid) + processorMs(process.pid));
    const peer = () => clone(stock.url, () => processorMs(process.pid));
    const due = samplePoints(options);
    for (const [i, oid] of commits.entries()) {
      await push(`http://${http}/${path}`, source, oid, commits[i - 1]);
      if (!due.has(i + 1)) continue;
      await git("-C", stockDir, "fetch", "--quiet", source, `${oid}:refs/heads/main`);
      await git("-C", stockDir, "repack", "-adbq");
      await git("-C", stockDir, "commit-graph", "write", "--reachable");
      const pairs: [Clone, Clone][] = [];
      for (let round = 0; round <= options.clones; round++) {
        const first = round % 2 === 0 ? await ours() : await peer();
        const second = round % 2 === 0 ? await peer() : await ours();
        if (round > 0) pairs.push(round % 2 === 0 ? [first, second] : [second, first]);
      }
      yield* compare(i + 1, pairs);
    }
    yield* sizes(join(root, "node"), stockDir, commits.length);
    if (!options.collects) return;
    await delay(61_000);
    await repo("gc", "--now");
    yield poolSize("store, after collection", join(root, "node"), stockDir, "<= 1.5");
  } finally {
    await removeDataDirs(root);
  }
}

/** Compares the times that a user waits by the median of the pairs' ratios, and processor times, which the kernel counts coarsely, by their sums. */
function* compare(pushes: number, pairs: readonly (readonly [Clone, Clone])[]): Generator<Figure> {
  const waited = [0, 1].map((side) => median(pairs.map((pair) => (pair[side] as Clone).ms))) as [number, number];
  const ratio = median(pairs.map(([ours, peer]) => ours.ms / peer.ms));
  yield { name: `clone after ${pushes} pushes`, unit: "ms", ours: waited[0], peer: waited[1], peerName, ratio, aim: "<= 1.2" };
  const used = [0, 1].map((side) => sum(pairs.map((pair) => (pair[side] as Clone).processorMs)) / pairs.length) as [number, number];
  yield { name: "  CPU time", unit: "ms", ours: used[0], peer: used[1], peerName, ratio: used[0] / used[1], aim: "<= 1.2" };
}

function* sizes(dataDir: string, stockDir: string, pushes: number): Generator<Figure> {
  const records = fileSizes(join(dataDir, "objects", "repos"));
  const plain = sum(fileSizes(join(stockDir, "objects")));
  yield {
    name: "largest record",
    unit: "B",
    ours: Math.max(...records),
    peer: 65_536,
    peerName: "limit",
    ratio: undefined,
    aim: "<= 64 KiB",
  };
  yield {
    name: "records, per push",
    unit: "B",
    ours: sum(records) / pushes,
    peer: 4096,
    peerName: "limit",
    ratio: undefined,
    aim: "<= 4 KiB",
  };
  yield bytes("local copy", sum(fileSizes(join(dataDir, "cache", "artifacts"))), plain, "bounded");
  yield poolSize("store, before collection", dataDir, stockDir, "-");
}

function poolSize(name: string, dataDir: string, stockDir: string, aim: string): Figure {
  return bytes(name, sum(fileSizes(join(dataDir, "objects", "pools"))), sum(fileSizes(join(stockDir, "objects"))), aim);
}

function bytes(name: string, ours: number, peer: number, aim: string): Figure {
  return { name, unit: "B", ours, peer, peerName, ratio: ours / peer, aim };
}

function samplePoints({ pushes, samples }: { readonly pushes: number; readonly samples: number }): Set<number> {
  const first = Math.min(10, pushes);
  return new Set(Array.from({ length: samples }, (_, i) => Math.round(first * (pushes / first) ** (i / Math.max(1, samples - 1)))));
}

/** Pushes one commit to `main` as stock git does, without the time that its client takes to start. */
async function push(url: string, source: string, oid: string, before = "0".repeat(oid.length)): Promise<void> {
  const packer = spawn("git", ["-C", source, "pack-objects", "--revs", "--thin", "--stdout", "--quiet", "--delta-base-offset"]);
  packer.stdin.end(`${oid}\n${/^0+$/.test(before) ? "" : `^${before}\n`}`);
  const chunks: Buffer[] = [];
  packer.stdout.on("data", (chunk: Buffer) => chunks.push(chunk));
  await once(packer, "close");
  const command = `${before} ${oid} refs/heads/main\0 report-status`;
  const line = `${(command.length + 4).toString(16).padStart(4, "0")}${command}0000`;
  const body = Buffer.concat([Buffer.from(line, "latin1"), ...chunks]);
  const headers = { "content-type": "application/x-git-receive-pack-request" };
  const answer = await fetch(`${url}/git-receive-pack`, { method: "POST", headers, body });
  const report = await answer.text();
  if (!report.includes("ok refs/heads/main")) throw new Error(`push of ${oid} failed: ${answer.status} ${report}`);
}

function fileSizes(dir: string): number[] {
  return readdirSync(dir, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => statSync(join(entry.parentPath, entry.name)).size);
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}
