import { fork } from "node:child_process";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { GitalyClient } from "../../src/client/index.ts";
import { ScratchCluster } from "../support/cluster/scratch-cluster.ts";
import { makeHistory } from "../support/git/history.ts";
import { git } from "../support/git/stock-git.ts";
import * as inputs from "../support/grpc/oversized-requests.ts";
import { withoutKeptAnswers } from "../support/server/gitaly-process.ts";
import { abusiveClients, busyPath, type Target } from "./busy-clients.ts";
import { type Figure, median, timed } from "./figures.ts";

interface Options {
  /** How long the other repository is used beside each client. */
  readonly ms: number;
  /** Connections of the busy client, each with one request after another. */
  readonly connections: number;
  /** The sizes of the inputs, as a part of their full size. */
  readonly scale: number;
}

const otherPath = "other.git";

/** A node with a heap of 512 MB and two repositories of 1,000 commits. */
async function startNode() {
  const cluster = new ScratchCluster();
  const { http, grpc, pid } = (await cluster.start("node", [], { ...withoutKeptAnswers, NODE_OPTIONS: "--max-old-space-size=512" })).facts;
  const client = new GitalyClient({ addresses: `grpc://${grpc}` });
  const source = join(cluster.root, "source");
  makeHistory(source, 1000);
  for (const relativePath of [busyPath, otherPath]) {
    await client.repository.createRepository({ repository: { storageName: "default", relativePath } });
    await git("-C", source, "push", "--quiet", `http://${http}/${relativePath}`, "main");
  }
  const tip = (await git("-C", source, "rev-parse", "main")).trim();
  let pushes = 0;
  return {
    pid,
    target: { url: `http://${http}/${busyPath}`, grpc, tip },
    push: async () => {
      const commit = await git("-C", source, "commit-tree", "-p", tip, "-m", `${++pushes}`, `${tip}^{tree}`);
      return await timed(() =>
        git("-C", source, "push", "--quiet", `http://${http}/${otherPath}`, `${commit.trim()}:refs/heads/${pushes}`),
      );
    },
    findCommit: () =>
      timed(() =>
        client.commit.findCommit({ repository: { storageName: "default", relativePath: otherPath }, revision: Buffer.from(tip) }),
      ),
    async [Symbol.asyncDispose]() {
      await client[Symbol.asyncDispose]();
      await cluster[Symbol.asyncDispose]();
    },
  };
}

/** Inputs that are served, with their usual size. */
const growingInputs: Readonly<Record<string, readonly [usual: number, (size: number, target: Target, round: number) => inputs.HttpInput]>> =
  {
    "ref prefixes": [1000, (size) => inputs.manyPrefixes(size)],
    haves: [10_000, (size, { tip }) => inputs.manyHaves(size, tip)],
    "pushed refs": [10_000, (size, _, round) => inputs.manyRefs(size, `refs/heads/many-${round}`)],
    "tree levels": [100, (size, _, round) => inputs.deepTree(size, `refs/heads/deep-${round}`)],
    "files in a commit": [1000, (size, _, round) => inputs.deepPaths(size, 2 + round)],
  };

/** The mean times of pushes and of FindCommit in the other repository, while the client `name` keeps the node busy. A median would hide stalls. */
async function measureBeside(name: string, node: Awaited<ReturnType<typeof startNode>>, { ms, connections, scale }: Options) {
  const settings = JSON.stringify({ name, target: node.target, connections, scale });
  const client = fork(new URL("busy-client.main.ts", import.meta.url), [settings], { execArgv: ["--import", "tsx"] });
  const ended = once(client, "exit");
  await Promise.race([once(client, "message"), ended.then(() => Promise.reject(new Error(`the client "${name}" ended`)))]);
  const endMs = performance.now() + ms;
  const meanOf = async (measure: () => Promise<number>) => {
    const times: number[] = [];
    do {
      await delay(20);
      times.push(await measure());
    } while (performance.now() < endMs);
    return times.reduce((sum, time) => sum + time) / times.length;
  };
  try {
    const [push, FindCommit] = await Promise.all([meanOf(node.push), meanOf(node.findCommit)]);
    return { push, FindCommit };
  } finally {
    client.kill();
    await ended;
  }
}

/** The median time of a request on a new node, and how far its peak memory rose. */
async function measureInput(inputOf: (target: Target, round: number) => inputs.HttpInput): Promise<{ ms: number; MB: number }> {
  await using node = await startNode();
  const peakMb = () => Number(/VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${node.pid}/status`, "latin1"))?.[1]) / 1000;
  // Resets the peak.
  writeFileSync(`/proc/${node.pid}/clear_refs`, "5");
  const idleMb = peakMb();
  const times: number[] = [];
  for (let round = 0; round < 3; round++) {
    const input = inputOf(node.target, round);
    const time = await timed(async () => {
      const { status, text } = await inputs.sendInput(node.target.url, input);
      if (status >= 300 || /^....ERR |\dng refs\//.test(text)) throw new Error(`the input was refused: ${text.slice(0, 300)}`);
    });
    times.push(time);
  }
  return { ms: median(times), MB: peakMb() - idleMb };
}

/** What an abusive client costs another repository, beside a client that clones as busily; and how costs grow with an input's size. */
export async function* benchAbuse(options: Options): AsyncGenerator<Figure> {
  const sized = (size: number) => Math.ceil(size * options.scale);
  for (const name of Object.keys(abusiveClients)) {
    await using node = await startNode();
    await measureBeside("clones", node, { ...options, ms: options.ms / 4 });
    // The abusive client comes last, because it may leave work behind.
    const peer = await measureBeside("clones", node, options);
    const ours = await measureBeside(name, node, options);
    for (const request of ["push", "FindCommit"] as const) {
      const times = { ours: ours[request], peer: peer[request], ratio: ours[request] / peer[request] };
      yield { name: `${request} beside ${name}`, unit: "ms", ...times, peerName: "beside clones", aim: "<= 3" };
    }
  }
  for (const [name, [usual, inputOf]] of Object.entries(growingInputs)) {
    const small = await measureInput((target, round) => inputOf(sized(usual), target, round));
    const large = await measureInput((target, round) => inputOf(10 * sized(usual), target, round));
    for (const unit of ["ms", "MB"] as const) {
      const costs = { ours: large[unit], peer: small[unit], ratio: large[unit] / small[unit] };
      yield { name: `${10 * sized(usual)} ${name}`, unit, ...costs, peerName: `${sized(usual)}`, aim: "<= 10" };
    }
  }
}
