import { systemClock } from "../../../src/base/index.ts";
import { createLoadBalancer, type DiscoveryOptions, type LoadBalancer } from "../../../src/db/index.ts";
import { MemoryStickingStore } from "../../../src/db/sticking/memory-sticking-store.ts";
import { until } from "../base/until.ts";
import { brokenPromises, type ClientHistory, longestGapMs, mostInOneGap } from "./client-history.ts";
import { ClientLoad, loadTables } from "./client-load.ts";
import { askOnce, type ManagedNode } from "./managed-node.ts";
import { pauseMs, WritePoller } from "./write-poller.ts";

/** What clients observed during a fault. */
export interface FailoverReport {
  /** Violations as sentences; empty if there are none. */
  readonly broken: readonly string[];
  readonly writes: number;
  readonly reads: number;
  /** The longest times without an acknowledged write of the clients, without one of the plain client, and without an answered read. */
  readonly writeOutageMs: number;
  readonly peerOutageMs: number;
  readonly readOutageMs: number;
  /** The most writes and reads that the plain client completed while the clients completed none. A busy machine slows both. */
  readonly missedWrites: number;
  readonly missedReads: number;
  /** Duration of the longest read. */
  readonly slowestReadMs: number;
  readonly failures: Readonly<Record<string, number>>;
}

/** Reads may pause for a failed attempt, but for no part of the failover itself. */
export const missedReadsLimit = 100;

/** Writes may pause for a fifth more of the plain client's rounds than its own did, plus 50 rounds. */
export function missedWritesLimit({ peerOutageMs }: FailoverReport): number {
  return (0.2 * peerOutageMs) / pauseMs + 50;
}

/** Two load balancers on servers with tables. They share a sticking store, like two processes with one Redis server. */
export async function openClients(primary: ManagedNode, discovery: DiscoveryOptions): Promise<readonly LoadBalancer[] & AsyncDisposable> {
  await askOnce(primary.url, `${loadTables}; ${WritePoller.table}`);
  const store = new MemoryStickingStore({ expirationMs: 30_000 }, { clock: systemClock });
  // One small machine runs all servers and clients. Each server of a pair must be able to serve all reads.
  const options = { probeTimeoutMs: 1000, overload: { fallbackShare: 1, fallbackSlotShare: 0.5 } };
  const open = () => createLoadBalancer({ primary: primary.url, discovery, sticking: { store }, ...options });
  const balancers = await Promise.all([open(), open()]);
  return Object.assign(balancers, {
    [Symbol.asyncDispose]: async () => {
      await Promise.all(balancers.map((lb) => lb.destroy()));
    },
  });
}

/** Runs clients before, during and after `fault`, until `over` holds and they have written for another second. Prints the result. */
export async function runThrough(
  title: string,
  balancers: readonly LoadBalancer[],
  { nodes, settled }: { readonly nodes: readonly ManagedNode[]; settled(): Promise<void> },
  fault: () => void | Promise<void>,
  over: () => Promise<void>,
): Promise<FailoverReport> {
  await settled();
  await truncate(nodes);
  const load = new ClientLoad(balancers);
  const poller = new WritePoller(nodes.map(({ url }) => url));
  const acknowledged = () => acknowledgedMs(load.history);
  let fromMs = 0;
  let toMs = 0;
  try {
    await until("clients write", () => acknowledged().length > 20).catch((error) => {
      throw new Error(JSON.stringify([...load.failures]), { cause: error });
    });
    fromMs = performance.now();
    await fault();
    await over();
    const overMs = performance.now();
    await until("clients write again", () => acknowledged().filter((ms) => ms > overMs).length > 20, 60_000);
  } finally {
    toMs = performance.now();
    await Promise.all([poller.stop(), load.stop()]);
  }
  const { history } = load;
  const reads = history.reads.filter(({ value }) => value !== undefined);
  const readMs = reads.map(({ endMs }) => endMs);
  const report: FailoverReport = {
    broken: brokenPromises(history, await found(nodes)),
    writes: acknowledged().length,
    reads: reads.length,
    writeOutageMs: Math.round(longestGapMs(acknowledged(), fromMs, toMs)),
    peerOutageMs: Math.round(longestGapMs(poller.acknowledgedMs, fromMs, toMs)),
    readOutageMs: Math.round(longestGapMs(readMs, fromMs, toMs)),
    missedWrites: mostInOneGap(acknowledged(), poller.acknowledgedMs, fromMs, toMs),
    missedReads: Math.max(...poller.readMs.map((others) => mostInOneGap(readMs, others, fromMs, toMs))),
    slowestReadMs: Math.round(Math.max(...reads.map(({ startMs, endMs }) => endMs - startMs))),
    failures: Object.fromEntries(load.failures),
  };
  process.stdout.write(`${title}: ${JSON.stringify({ ...report, broken: report.broken.length })}\n`);
  return report;
}

function acknowledgedMs({ writes }: ClientHistory): number[] {
  return writes.filter(({ outcome }) => outcome === "acknowledged").map(({ endMs }) => endMs);
}

/** Empties the tables on every server. */
async function truncate(nodes: readonly ManagedNode[]): Promise<void> {
  await askOnce((await writable(nodes)).url, "TRUNCATE written; UPDATE register SET value = 0");
  await until("every server is empty", async () => {
    const values = await Promise.all(nodes.map(({ url }) => askOnce(url, "SELECT max(value) AS value FROM register")));
    return values.every(([row]) => row?.["value"] === 0);
  });
}

async function found(nodes: readonly ManagedNode[]): Promise<ReadonlySet<number>> {
  const rows = await askOnce((await writable(nodes)).url, "SELECT value FROM written");
  return new Set(rows.map((row) => row["value"] as number));
}

async function writable(nodes: readonly ManagedNode[]): Promise<ManagedNode> {
  for (const node of nodes) {
    const rows = await askOnce(node.url, "SELECT NOT pg_is_in_recovery() AS writable").catch(() => []);
    if (rows[0]?.["writable"] === true) return node;
  }
  throw new Error("no server accepts writes");
}
