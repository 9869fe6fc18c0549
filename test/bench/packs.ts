import { mkdtempSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { GitalyClient } from "../../src/client/index.ts";
import { treeProcessorMs } from "../support/base/processor-time.ts";
import { removeDataDirs, startGitaly } from "../support/server/gitaly-process.ts";
import { type Figure, timed } from "./figures.ts";
import { BranchHistory } from "./load-commits.ts";
import { RawRemote } from "./load-remote.ts";

export interface PacksOptions {
  readonly packs: number;
  /** Pushes to other repositories before anything is measured: a node needs hundreds until its code is compiled. */
  readonly warmUp: number;
  readonly rounds: number;
  /** Per round. */
  readonly pushes: number;
  readonly calls: number;
}

/** What some operations took, each. */
interface Cost {
  readonly ms: number;
  /** Of the server with its children. */
  readonly processorMs: number;
}

/** What pushes and reads cost in a repository of many packs, beside one that began with a single pack. Nothing is compacted meanwhile. */
export async function benchPacks(options: PacksOptions): Promise<Figure[]> {
  const root = mkdtempSync(join(tmpdir(), "bench-"));
  try {
    await using node = startGitaly(join(root, "node"), [], { GITALY_STORAGE_COMPACTIONS: "0" });
    const { http, grpc, pid } = await node.ready();
    await using client = new GitalyClient({ addresses: grpc });
    const cost = async (count: number, work: () => Promise<unknown>): Promise<Cost> => {
      const beforeMs = treeProcessorMs(pid);
      const ms = await timed(work);
      return { ms: ms / count, processorMs: (treeProcessorMs(pid) - beforeMs) / count };
    };
    const open = async (relativePath: string, packs: number) => {
      const repository = { storageName: "default", relativePath };
      await client.repository.createRepository({ repository });
      const remote = await RawRemote.open(`http://${http}/${relativePath}`);
      const history = new BranchHistory();
      const push = async (count: number) => {
        for (let i = 0; i < count; i++) {
          const { before, oid, pack } = history.next();
          await remote.push("refs/heads/main", before, oid, pack);
        }
      };
      const find = async (count: number) => {
        for (let i = 0; i < count; i++) await client.commit.findCommit({ repository, revision: Buffer.from("main") });
      };
      await push(packs);
      return {
        push: () => cost(options.pushes, () => push(options.pushes)),
        find: (callers: number) =>
          cost(options.calls, () => Promise.all(Array.from({ length: callers }, () => find(options.calls / callers)))),
      };
    };
    for (let left = options.warmUp; left > 0; left -= options.packs) await open(`warm-up/${left}.git`, options.packs);
    const many = await open("many.git", options.packs);
    const one = await open("one.git", 1);
    const figures: Figure[] = [];
    const compare = async (name: string, measure: (repository: typeof many) => Promise<Cost>) => {
      const sums = { ours: { ms: 0, processorMs: 0 }, peer: { ms: 0, processorMs: 0 } };
      for (let round = 0; round <= options.rounds; round++) {
        for (const side of round % 2 === 0 ? (["ours", "peer"] as const) : (["peer", "ours"] as const)) {
          const { ms, processorMs } = await measure(side === "ours" ? many : one);
          if (round > 0) sums[side] = { ms: sums[side].ms + ms, processorMs: sums[side].processorMs + processorMs };
        }
      }
      const perSecond = (side: Cost) => (1000 * options.rounds) / side.ms;
      const processorMs = (side: Cost) => side.processorMs / options.rounds;
      for (const [title, unit, value, aim] of [
        [`${name}, ${options.packs} packs`, "/s", perSecond, ">= 0.95"],
        ["  CPU time, each", "ms", processorMs, "<= 1.05"],
      ] as const) {
        const [ours, peer] = [value(sums.ours), value(sums.peer)];
        figures.push({ name: title, unit, ours, peer, peerName: "1 pack", ratio: ours / peer, aim });
      }
    };
    await compare("FindCommit", (repository) => repository.find(1));
    await compare("FindCommit, 16 callers", (repository) => repository.find(16));
    await compare("push", (repository) => repository.push());
    return figures;
  } finally {
    await removeDataDirs(root);
  }
}
