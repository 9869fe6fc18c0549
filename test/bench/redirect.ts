import { randomBytes } from "node:crypto";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { type CallInfo, GitalyClient } from "../../src/client/index.ts";
import { preciseProcessorMs } from "../support/base/processor-time.ts";
import { type ClusterNode, ScratchCluster } from "../support/cluster/scratch-cluster.ts";
import { git } from "../support/git/stock-git.ts";
import { withoutKeptAnswers } from "../support/server/gitaly-process.ts";
import { type Figure, median, timed } from "./figures.ts";

export interface RedirectOptions {
  /** The size of the repository that is cloned. */
  readonly mb: number;
  readonly rounds: number;
  /** Calls of a client after its first redirect. */
  readonly calls: number;
}

const path = "bench/large.git";
const repositories = 50;

/**
 * What a redirect costs: the processor time of the node that redirects a large clone, beside the same node when it passes the clone on; the time
 * of a clone that is redirected, beside one at the owner; and how often a client is redirected that calls for some time.
 */
export async function* benchRedirect({ mb, rounds, calls }: RedirectOptions): AsyncGenerator<Figure> {
  await using cluster = new ScratchCluster({ GITALY_STORAGE_COMPACTIONS: "0", ...withoutKeptAnswers });
  const nodes = [await cluster.start("n1"), await cluster.start("n2"), await cluster.start("n3")];
  await cluster.settled();
  const [first] = nodes as [ClusterNode];
  await using client = new GitalyClient({ addresses: first.facts.grpc });
  await client.repository.createRepository({ repository: { storageName: "default", relativePath: path } });
  const owner = (await cluster.owner(path, first)) ?? first;
  const entry = nodes.find((node) => node !== owner) as ClusterNode;
  await pushFiles(join(cluster.root, "work"), cluster.url(owner, path), mb);

  let clones = 0;
  const clone = (node: ClusterNode, ...args: string[]) =>
    timed(() => git(...args, "clone", "--quiet", "--bare", cluster.url(node, path), join(cluster.root, `clone-${clones++}`)));
  /** The processor time that `entry` takes for a clone, without what it takes in the same time anyway. */
  const costOf = async (...args: string[]) => {
    const before = preciseProcessorMs(entry.facts.pid);
    const ms = await clone(entry, ...args);
    const during = preciseProcessorMs(entry.facts.pid) - before;
    await delay(ms);
    return { ms, processorMs: Math.max(0, 2 * during - (preciseProcessorMs(entry.facts.pid) - before)) };
  };
  const [redirected, passedOn]: Awaited<ReturnType<typeof costOf>>[][] = [[], []];
  const direct: number[] = [];
  for (let round = 0; round <= rounds; round++) {
    const results = [await costOf(), await clone(owner), await costOf("-c", "http.extraHeader=Gitaly-Redirect: never")] as const;
    if (round === 0) continue;
    redirected?.push(results[0]);
    direct.push(results[1]);
    passedOn?.push(results[2]);
  }
  const middle = (results: typeof redirected, of: "ms" | "processorMs") => median((results ?? []).map((result) => result[of]));
  const cost = { ours: middle(redirected, "processorMs"), peer: middle(passedOn, "processorMs") };
  yield {
    ...{ name: `redirect of a clone of ${mb} MB, CPU time`, unit: "ms", ...cost, peerName: "passed on" },
    ...{ ratio: cost.ours / cost.peer, aim: "<= 10 ms, ratio <= 0.02" },
  };
  const times = { ours: middle(redirected, "ms"), peer: median(direct) };
  const ratio = median((redirected ?? []).map(({ ms }, i) => ms / (direct[i] as number)));
  yield { name: "the same clone, time", unit: "ms", ...times, peerName: "at the owner", ratio, aim: "<= 1.15" };
  yield await countRedirects(first, client, calls);
}

async function pushFiles(work: string, url: string, mb: number): Promise<void> {
  await git("init", "--quiet", "--initial-branch=main", work);
  for (let i = 0; i < mb; i++) writeFileSync(join(work, `file-${i}`), randomBytes(1_000_000));
  await git("-C", work, "add", ".");
  await git("-C", work, "commit", "--quiet", "--message", `${mb} MB`);
  await git("-C", work, "push", "--quiet", url, "main");
}

/** Calls random repositories with a new client, and counts the redirects after the first one. */
async function countRedirects(node: ClusterNode, creator: GitalyClient, calls: number): Promise<Figure> {
  const repositoryAt = (i: number) => ({ storageName: "default", relativePath: `bench/small-${i % repositories}.git` });
  for (let i = 0; i < repositories; i++) await creator.repository.createRepository({ repository: repositoryAt(i) });
  await using client = new GitalyClient({ addresses: node.facts.grpc });
  let redirects = 0;
  const onHeader = ({ hops }: CallInfo) => {
    redirects += hops;
  };
  const call = (i: number) => client.repository.repositoryExists({ repository: repositoryAt(i) }, { onHeader });
  for (let i = 0; i < repositories && redirects === 0; i++) await call(i);
  redirects = 0;
  for (let i = 0; i < calls; i++) await call(i * 7);
  const none = { peer: 0, peerName: "at the owner", ratio: undefined };
  return { name: `redirects in ${calls} calls after the first`, unit: "", ours: redirects, ...none, aim: "0" };
}
