import { randomBytes } from "node:crypto";
import { mkdirSync, mkdtempSync, writeFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { treeProcessorMs } from "../support/base/processor-time.ts";
import { makeHistory } from "../support/git/history.ts";
import { git } from "../support/git/stock-git.ts";
import { gitaly, removeDataDirs, startGitaly } from "../support/server/gitaly-process.ts";
import { type Figure, timed } from "./figures.ts";

const path = "bench/app.git";
const fileBytes = 2048;
/** Each file is changed so many times, so that a clone of depth 1 has a part of the repository only. */
const versions = 10;

export interface CloneStormOptions {
  /** The size of the repository. */
  readonly mib: number;
  readonly clients: number;
  /** How often a single clone is measured. */
  readonly rounds: number;
  /** How long the node is measured while it has nothing to do. */
  readonly idleMs: number;
}

interface Cost {
  readonly tookMs: number;
  readonly processorMs: number;
}

/** The processor time that identical clones cost the server, beside that of the first one. */
export async function benchClones(
  { mib, clients, rounds, idleMs }: CloneStormOptions,
  env: Record<string, string> = {},
): Promise<Figure[]> {
  const root = mkdtempSync(join(tmpdir(), "bench-"));
  try {
    const source = join(root, "source");
    makeHistory(source, 1000);
    await addFiles(source, mib);
    await using node = startGitaly(join(root, "node"), [], { ...env, GITALY_STORAGE_COMPACTIONS: "0" });
    const { http, grpc, pid } = await node.ready();
    await gitaly(["repo", "create", path, "--addr", `http://${grpc}`]);
    const url = `http://${http}/${path}`;
    let clones = 0;
    const clone = async (...args: string[]) => {
      const into = join(root, `clone-${clones++}`);
      await git("clone", "--quiet", "--bare", ...args, url, into);
      await rm(into, { recursive: true });
    };
    /** A commit makes all earlier answers useless. */
    const push = async () => {
      await git("-C", source, "commit", "--quiet", "--allow-empty", "--message", `commit ${clones}`);
      await git("-C", source, "push", "--quiet", url, "main");
    };
    const measure = async (work: () => Promise<unknown>): Promise<Cost> => {
      const beforeMs = treeProcessorMs(pid);
      const tookMs = await timed(work);
      return { tookMs, processorMs: treeProcessorMs(pid) - beforeMs };
    };
    /** A first clone, and a second one that asks for the same, a few times. Nothing is warm in the first round, which does not count. */
    const pairs = async (...args: string[]) => {
      const costs: { first: Cost; second: Cost }[] = [];
      for (let round = 0; round <= rounds; round++) {
        await push();
        costs.push({ first: await measure(() => clone(...args)), second: await measure(() => clone(...args)) });
      }
      return costs.slice(1);
    };
    const whole = await pairs();
    const shallow = await pairs("--depth", "1");
    await push();
    const storm = await measure(() => Promise.all(Array.from({ length: clients }, () => clone())));
    const idle = await measure(() => delay(idleMs));
    /** The mean without what the node and its database do all the time, which adds up while many clients index what they got. */
    const mean = (costs: readonly Cost[]) =>
      costs.reduce((sum, { tookMs, processorMs }) => sum + processorMs - (tookMs * idle.processorMs) / idle.tookMs, 0) / costs.length;
    const figure = (name: string, ours: number, peer: number, peerName: string, aim: string): Figure => {
      return { name: `${name}, CPU time`, unit: "ms", ours, peer, peerName, ratio: ours / peer, aim };
    };
    const one = mean(whole.map(({ first }) => first));
    const again = mean(whole.map(({ second }) => second));
    const [firstShallow, secondShallow] = [mean(shallow.map(({ first }) => first)), mean(shallow.map(({ second }) => second))];
    return [
      figure("second clone", again, one, "first", "none"),
      figure("second clone of depth 1", secondShallow, firstShallow, "first", "<= 0.1"),
      figure(`${clients} clones at once`, mean([storm]), one, "one", "<= 3"),
    ];
  } finally {
    await removeDataDirs(root);
  }
}

/** Adds files that cannot be compressed. */
async function addFiles(dir: string, mib: number): Promise<void> {
  mkdirSync(join(dir, "data"));
  const files = Math.ceil((mib * 2 ** 20) / fileBytes / versions);
  for (let version = 0; version < versions; version++) {
    for (let i = 0; i < files; i++) writeFileSync(join(dir, "data", `file-${i}`), randomBytes(fileBytes));
    await git("-C", dir, "add", "data");
    await git("-C", dir, "-c", "gc.auto=0", "commit", "--quiet", "--message", `version ${version}`);
  }
}
