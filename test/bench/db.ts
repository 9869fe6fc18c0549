import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { packageRoot } from "../../src/base/index.ts";
import type { createLoadBalancer as createLoadBalancerType } from "../../src/db/index.ts";
import { type PostgresCluster, type PostgresServer, startPostgresCluster } from "../support/db/postgres-cluster.ts";
import { JsonAgent } from "../support/gossip/json-agent.ts";
import { startTcpFront } from "../support/network/tcp-front.ts";
import { benchClassify } from "./db-classify.ts";
import type { ContenderName, DbServers } from "./db-contender.ts";
import { benchFailover, failureMetrics, type Losable } from "./db-failover.ts";
import { benchTable, type Load, type LoadResult } from "./db-load.ts";
import { benchReadShare, type ReadShareOptions } from "./db-read-share.ts";
import { type Figure, median } from "./figures.ts";

export interface DbBenchOptions {
  /** How often both contenders of a comparison start anew. */
  readonly rounds: number;
  /** The samples per contender, taken in turn, and the length of one. */
  readonly pairs: number;
  readonly sampleMs: number;
  /** The samples for `asPool`, whose ratio is lower in the first seconds of a process. Default: `pairs`. */
  readonly poolPairs?: number;
  /** Statements that each contender runs before the first sample. */
  readonly warmUp: number;
  readonly concurrencies: readonly number[];
  readonly writeShares: readonly number[];
  readonly classify: { readonly rounds: number; readonly texts: number };
  readonly readShare: ReadShareOptions;
  readonly failover: { readonly losses: number; readonly concurrency: number; readonly ms: number };
}

/** A comparison of two contenders. */
interface Comparison {
  readonly ours: ContenderName;
  readonly peer: ContenderName;
  readonly concurrency: number;
  readonly writeShare: number;
  readonly aim: string;
  /** The aim for the processor time that a statement needs beyond the peer's. */
  readonly cpuAim?: string;
}

/** Two consecutive samples. */
interface Pair {
  readonly ours: LoadResult;
  readonly peer: LoadResult;
}

/**
 * Compares the load balancer with bare pools and the AWS wrapper on one primary and two replicas. Also measures the
 * classification of texts, and killed replicas.
 */
export async function* benchDb(options: DbBenchOptions, progress: (line: string) => void): AsyncGenerator<Figure> {
  const { href } = pathToFileURL(join(packageRoot, "dist", "src", "db", "index.js"));
  const { asPool, classify, createLoadBalancer, parserLoaded } = (await import(href)) as typeof import("../../src/db/index.ts");
  progress("classing texts");
  await parserLoaded();
  yield* await benchClassify(options.classify, classify);
  progress("starting a primary and two replicas");
  await using cluster = await startPostgresCluster({ replicas: 2 });
  await cluster.sql(cluster.primary, benchTable);
  // Bare pools fail if recovery cancels a read.
  for (const replica of cluster.replicas) {
    await cluster.sql(replica, "ALTER SYSTEM SET max_standby_streaming_delay = -1");
    await cluster.sql(replica, "SELECT pg_reload_conf()");
  }
  await cluster.caughtUp();
  yield* compareAll(comparisons(options), cluster, options, progress);
  yield* await benchReadShare(options.readShare, cluster, { asPool, createLoadBalancer }, progress);
  yield* lossesOf(cluster, options, createLoadBalancer, progress);
}

/**
 * Runs once with killed servers and once with cut connections. The many processes of a killed server use processor time
 * while they end.
 */
async function* lossesOf(
  cluster: PostgresCluster,
  { failover }: DbBenchOptions,
  createLoadBalancer: typeof createLoadBalancerType,
  progress: (line: string) => void,
): AsyncGenerator<Figure> {
  // These settings bring a replica back into use as soon as possible.
  const checks = { replicaCheckIntervalMs: 200, slowStartMs: 1, outlierFactor: 0 };
  const metrics = failureMetrics;
  {
    progress("killing replicas");
    await using lb = await createLoadBalancer({ ...serversOf(cluster), ...checks }, { metrics });
    const killed = cluster.replicas.map((one): Losable => ({ lose: () => one.stop(), recover: () => one.start() }));
    yield* await benchFailover("a kill", failover, killed, lb);
  }
  progress("cutting replicas off");
  const [first, second] = cluster.replicas as [PostgresServer, PostgresServer];
  await using firstFront = await startTcpFront(first.port);
  await using secondFront = await startTcpFront(second.port);
  const fronts = [firstFront, secondFront];
  const replicas = fronts.map(({ port }) => `127.0.0.1:${port}`);
  await using lb = await createLoadBalancer({ ...serversOf(cluster), replicas, ...checks }, { metrics });
  const cutOff = fronts.map(
    (front): Losable => ({
      lose: async () => {
        front.refuse(Number.POSITIVE_INFINITY);
        front.cut();
      },
      recover: async () => front.refuse(0),
    }),
  );
  yield* await benchFailover("a cut", failover, cutOff, lb);
}

function comparisons({ concurrencies, writeShares }: DbBenchOptions): Comparison[] {
  const middle = concurrencies[concurrencies.length >> 1] as number;
  const ours = "load balancer";
  const all = writeShares.flatMap((writeShare) => concurrencies.map((concurrency) => ({ concurrency, writeShare })));
  return [
    ...all.map((load): Comparison => ({ ours, peer: "pg.Pool", ...load, aim: ">= 0.97", cpuAim: "<= 1 us" })),
    ...all
      .filter(({ concurrency }) => concurrency === middle)
      .map((load): Comparison => ({ ours: "load balancer, as a pool", peer: "pg.Pool", ...load, aim: ">= 0.95", cpuAim: "none" })),
    { ours: "load balancer, sessions", peer: "pg.Pool", concurrency: middle, writeShare: 0, aim: "none", cpuAim: "none" },
    ...all
      .filter(({ concurrency }) => concurrency === middle)
      .map((load): Comparison => ({ ours, peer: "aws wrapper", ...load, aim: ">= 2" })),
    ...writeShares.flatMap((writeShare): Comparison[] => {
      const load = { ours: "load balancer, prepared" as const, concurrency: middle, writeShare };
      return [
        { ...load, peer: "pg.Pool, prepared", aim: ">= 0.97", cpuAim: "<= 1 us" },
        { ...load, peer: "aws wrapper", aim: ">= 2" },
      ];
    }),
    { ours, peer: "aws wrapper, no pool", concurrency: middle, writeShare: 0, aim: "none" },
  ];
}

async function* compareAll(
  all: readonly Comparison[],
  cluster: PostgresCluster,
  options: DbBenchOptions,
  progress: (line: string) => void,
): AsyncGenerator<Figure> {
  for (const comparison of all) {
    const { concurrency, writeShare } = comparison;
    const load = { warmUp: 0, ms: options.sampleMs, concurrency, writeShare };
    progress(`${comparison.ours} beside ${comparison.peer}: ${concurrency} callers, ${writeShare * 100} % writes`);
    const pairs: Pair[] = [];
    // A program's speed differs by up to a tenth from process to process. A single process each would measure that
    // difference.
    for (let round = 0; round < options.rounds; round++) {
      const ours = startContender(comparison.ours, serversOf(cluster));
      const peer = startContender(comparison.peer, serversOf(cluster));
      try {
        await warmUp(ours, options);
        await warmUp(peer, options);
        const count = (comparison.ours === "load balancer, as a pool" && options.poolPairs) || options.pairs;
        pairs.push(...(await takePairs(ours, peer, load, count)));
      } finally {
        await Promise.all([ours.kill(), peer.kill()]);
      }
    }
    yield* figuresOf(comparison, pairs);
  }
}

/** Runs both kinds of statement at every load, so that the engine compiles nothing later. */
async function warmUp(agent: JsonAgent, options: DbBenchOptions): Promise<void> {
  for (const writeShare of options.writeShares) {
    await run(agent, { warmUp: options.warmUp, ms: 0, concurrency: Math.max(...options.concurrencies), writeShare });
  }
}

async function takePairs(ours: JsonAgent, peer: JsonAgent, load: Load, count: number): Promise<Pair[]> {
  const pairs: Pair[] = [];
  for (let i = 0; i < count; i++) {
    const first = await run(i % 2 === 0 ? ours : peer, load);
    const second = await run(i % 2 === 0 ? peer : ours, load);
    pairs.push(i % 2 === 0 ? { ours: first, peer: second } : { ours: second, peer: first });
  }
  return pairs;
}

function figuresOf({ ours, peer: peerName, concurrency, writeShare, aim, cpuAim }: Comparison, pairs: readonly Pair[]): Figure[] {
  const load = `${concurrency} at once, ${writeShare * 100} % writes${ours.replace("load balancer", "")}`;
  const middle = (of: (pair: Pair) => number) => median(pairs.map(of));
  const speed = {
    ours: middle((pair) => pair.ours.perSecond),
    peer: middle((pair) => pair.peer.perSecond),
    ratio: middle((pair) => pair.ours.perSecond / pair.peer.perSecond),
  };
  const cpu = { ours: middle((pair) => pair.ours.cpuUs), peer: middle((pair) => pair.peer.cpuUs), ratio: undefined };
  const added = middle((pair) => pair.ours.cpuUs - pair.peer.cpuUs);
  return [
    { name: load, unit: "/s", ...speed, peerName, aim },
    { name: `  CPU time: ${added.toFixed(2)} us more`, unit: "us", ...cpu, peerName, aim: cpuAim ?? "none" },
  ];
}

function startContender(name: ContenderName, servers: DbServers): JsonAgent {
  const script = fileURLToPath(new URL("db-contender.main.ts", import.meta.url));
  return new JsonAgent(process.execPath, ["--import", import.meta.resolve("tsx"), script, name, JSON.stringify(servers)]);
}

function run(agent: JsonAgent, load: Load): Promise<LoadResult> {
  return agent.request<LoadResult>("run", { ...load });
}

function serversOf({ primary, replicas }: PostgresCluster): DbServers {
  return { primary: primary.url, replicas: replicas.map(({ url }) => url) };
}
