import type { LoadBalancer } from "../../db/index.ts";

/** Latest comparison of the catalog with the object store. Ages are measured by the database's clock. */
export interface ReconcileLease {
  readonly clusterId: string;
  /** A comparison is running, or its process died less than one lease ago. */
  readonly held: boolean;
  /** The comparison that was started last did not complete. */
  readonly unfinished: boolean;
  readonly startedAgeMs: number;
  /** Undefined if no comparison has completed yet. */
  readonly finishedAgeMs: number | undefined;
  /** The table of repositories has no rows. */
  readonly empty: boolean;
}

const ageOf = (column: string) => `(extract(epoch FROM now() - ${column}) * 1000)::float8`;

const readText = `
  SELECT cluster_id, held_until > now() AS held, finished_at IS NULL OR finished_at < started_at AS unfinished,
    ${ageOf("started_at")} AS started_age_ms, ${ageOf("finished_at")} AS finished_age_ms,
    NOT EXISTS (SELECT FROM gitaly.repositories) AS empty
  FROM gitaly.reconciliation`;

const stealText = `
  INSERT INTO gitaly.reconciliation AS lease (singleton, cluster_id, holder, held_until, started_at)
  VALUES (true, $1, $2, now() + $3 * interval '1 ms', now())
  ON CONFLICT (singleton) DO UPDATE SET
    cluster_id = excluded.cluster_id, holder = excluded.holder, held_until = excluded.held_until, started_at = excluded.started_at`;

const acquireText = `${stealText}
  WHERE lease.cluster_id = excluded.cluster_id AND lease.held_until <= now()
  RETURNING 1`;

const renewText = `
  UPDATE gitaly.reconciliation SET held_until = now() + $2 * interval '1 ms' WHERE holder = $1 RETURNING 1`;

const releaseText = `
  UPDATE gitaly.reconciliation SET held_until = now(), finished_at = CASE WHEN $2 THEN now() ELSE finished_at END WHERE holder = $1`;

interface Row {
  readonly cluster_id: string;
  readonly held: boolean;
  readonly unfinished: boolean;
  readonly started_age_ms: number;
  readonly finished_age_ms: number | null;
  readonly empty: boolean;
}

/** Undefined if no comparison was ever started. */
export async function readLease(database: LoadBalancer, signal: AbortSignal): Promise<ReconcileLease | undefined> {
  const { rows } = await database.usePrimary(() => database.query<Row>(readText, [], { signal }));
  const [row] = rows;
  return (
    row && {
      clusterId: row.cluster_id,
      held: row.held,
      unfinished: row.unfinished,
      startedAgeMs: row.started_age_ms,
      finishedAgeMs: row.finished_age_ms ?? undefined,
      empty: row.empty,
    }
  );
}

/** The process that runs a comparison, its cluster, and the duration of its lease. */
export interface Holder {
  readonly clusterId: string;
  readonly holder: string;
  readonly leaseMs: number;
}

/** Starts a comparison unless another process holds the lease or the catalog belongs to another cluster. */
export async function tryAcquireLease(database: LoadBalancer, by: Holder, signal: AbortSignal): Promise<boolean> {
  const { rows } = await database.query(acquireText, [by.clusterId, by.holder, by.leaseMs], { signal });
  return rows.length > 0;
}

/** Starts a comparison and takes the lease from any other process. */
export async function stealLease(database: LoadBalancer, by: Holder, signal: AbortSignal): Promise<void> {
  await database.query(stealText, [by.clusterId, by.holder, by.leaseMs], { signal });
}

/** Extends the lease. Returns false if another process has taken it over. */
export async function renewLease(database: LoadBalancer, { holder, leaseMs }: Holder, signal: AbortSignal): Promise<boolean> {
  const { rows } = await database.query(renewText, [holder, leaseMs], { signal });
  return rows.length > 0;
}

/** Ends a comparison and its lease. `whole`: the comparison has completed. */
export async function releaseLease(database: LoadBalancer, holder: string, whole: boolean, signal: AbortSignal): Promise<void> {
  await database.query(releaseText, [holder, whole], { signal });
}
