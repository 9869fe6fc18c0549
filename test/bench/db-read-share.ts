import type pg from "pg";
import { errnoOf } from "../../src/base/index.ts";
import type { asPool as asPoolType, createLoadBalancer as createLoadBalancerType } from "../../src/db/index.ts";
import { ormLoads, visitsTable } from "../support/db/orm-loads.ts";
import type { PostgresCluster } from "../support/db/postgres-cluster.ts";
import { benchId } from "./db-load.ts";
import type { Figure } from "./figures.ts";

export interface ReadShareOptions {
  readonly ms: number;
  readonly writesPerSecond: readonly number[];
  /** Number of callers that read without a pause. */
  readonly readers: number;
}

/** The built library. */
interface Library {
  readonly asPool: typeof asPoolType;
  readonly createLoadBalancer: typeof createLoadBalancerType;
}

/**
 * Measures how many reads replicas answer while the same process writes at a steady pace and every read sees its last
 * write. The peer is the same pool without that guarantee.
 */
export async function benchReadShare(
  { ms, writesPerSecond, readers }: ReadShareOptions,
  cluster: PostgresCluster,
  { asPool, createLoadBalancer }: Library,
  progress: (line: string) => void,
): Promise<Figure[]> {
  await using lb = await createLoadBalancer({ primary: cluster.primary.url, replicas: cluster.replicas.map(({ url }) => url) });
  const figures: Figure[] = [];
  for (const rate of writesPerSecond) {
    progress(`reads after own writes, ${rate} a second`);
    const [ours, peer] = [
      await measure(asPool(lb), rate, ms, readers),
      await measure(asPool(lb, { readYourWrites: false }), rate, ms, readers),
    ];
    const name = `reads on replicas, ${rate} writes/s`;
    figures.push({ name, unit: "%", ours: ours.share, peer: peer.share, ratio: undefined, peerName: "not following writes", aim: "none" });
    const median = { ours: ours.medianMs, peer: peer.medianMs, ratio: undefined };
    figures.push({ name: "  a read takes, median", unit: "ms", ...median, peerName: "not following writes", aim: "none" });
  }
  return [...figures, ...(await ormShares(lb, asPool, cluster, progress))];
}

/** Reads do not follow writes here, so only pinned clients lower the share. */
async function ormShares(
  lb: Parameters<Library["asPool"]>[0],
  asPool: Library["asPool"],
  cluster: PostgresCluster,
  progress: (line: string) => void,
): Promise<Figure[]> {
  const loads = await ormLoads().catch((error: unknown) => {
    if (errnoOf(error) !== "ERR_MODULE_NOT_FOUND") throw error;
    progress("skipping knex and Sequelize: run `npm ci --prefix test/interop/orms` first");
    return {};
  });
  await cluster.sql(cluster.primary, visitsTable);
  await cluster.caughtUp();
  const figures: Figure[] = [];
  for (const [name, load] of Object.entries(loads)) {
    const ours = 100 * (await load(asPool(lb, { readYourWrites: false })));
    figures.push({ name: `reads on replicas, ${name}`, unit: "%", ours, peer: 100, ratio: undefined, peerName: "all reads", aim: "100" });
  }
  return figures;
}

/** The share of reads that replicas answered, in percent, and how long a read took. */
async function measure(pool: pg.Pool, rate: number, ms: number, readers: number): Promise<{ share: number; medianMs: number }> {
  const endMs = performance.now() + ms;
  const tookMs: number[] = [];
  let onReplicas = 0;
  const read = async () => {
    while (performance.now() < endMs) {
      const startMs = performance.now();
      const { rows } = await pool.query("SELECT pg_is_in_recovery() AS replica FROM bench_item WHERE id = $1", [benchId(tookMs.length)]);
      tookMs.push(performance.now() - startMs);
      if (rows[0].replica) onReplicas++;
    }
  };
  const write = async () => {
    for (let n = 0; performance.now() < endMs; n++) {
      await pool.query("UPDATE bench_item SET amount = amount + 1 WHERE id = $1", [benchId(n)]);
      await new Promise((resolve) => setTimeout(resolve, 1000 / rate));
    }
  };
  await Promise.all([write(), ...Array.from({ length: readers }, read)]);
  const sorted = tookMs.sort((a, b) => a - b);
  return { share: (100 * onReplicas) / tookMs.length, medianMs: sorted[sorted.length >> 1] ?? Number.NaN };
}
