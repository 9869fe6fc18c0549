import type { LoadBalancer } from "../../db/index.ts";

/** What earlier comparisons have covered. It is stored beside the rows, so a restored database has the coverage of its own rows. */
export interface Coverage {
  /** Changes that are older are in the catalog, or in the rest of the full pass. Undefined if nothing is known to be. */
  readonly coveredAgeMs: number | undefined;
  /** Time since the last full pass began. */
  readonly fullPassAgeMs: number;
  /** The path up to which an unfinished full pass has compared the rows; undefined if it has finished. */
  readonly resumeAfter: string | undefined;
  /** No node deletes a row, so someone else has if there are fewer than before. An empty table counts too. */
  readonly hasLostRows: boolean;
}

const rowCount = "(SELECT count(*) FROM gitaly.repositories)";

const readText = `
  SELECT (extract(epoch FROM now() - covered_until) * 1000)::float8 AS covered_age_ms,
    (extract(epoch FROM now() - full_pass_at) * 1000)::float8 AS full_pass_age_ms, full_pass_after,
    ${rowCount} < greatest(row_count, 1) AS has_lost_rows
  FROM gitaly.reconciliation`;

const beginText = `
  UPDATE gitaly.reconciliation SET covered_until = started_at, row_count = ${rowCount}, full_pass_at = started_at, full_pass_after = ''
  WHERE holder = $1`;

const coverText = `
  UPDATE gitaly.reconciliation SET covered_until = started_at, row_count = greatest(row_count, ${rowCount})
  WHERE holder = $1 AND covered_until IS NOT NULL`;

const progressText = "UPDATE gitaly.reconciliation SET full_pass_after = $2 WHERE holder = $1";

const forgetText = "UPDATE gitaly.reconciliation SET covered_until = NULL WHERE covered_until IS NOT NULL";

interface Row {
  readonly covered_age_ms: number | null;
  readonly full_pass_age_ms: number | null;
  readonly full_pass_after: string | null;
  readonly has_lost_rows: boolean | null;
}

export async function readCoverage(database: LoadBalancer, signal: AbortSignal): Promise<Coverage> {
  const [row] = (await database.usePrimary(() => database.query<Row>(readText, [], { signal }))).rows;
  return {
    coveredAgeMs: row?.covered_age_ms ?? undefined,
    fullPassAgeMs: row?.full_pass_age_ms ?? Number.POSITIVE_INFINITY,
    resumeAfter: row?.full_pass_after ?? undefined,
    hasLostRows: row?.has_lost_rows ?? false,
  };
}

/** Records that a full pass begins with the running comparison. */
export async function beginFullPass(database: LoadBalancer, holder: string, signal: AbortSignal): Promise<void> {
  await database.query(beginText, [holder], { signal });
}

/** Records how far the full pass has come. Without `after`, it has finished. */
export async function saveFullPass(database: LoadBalancer, holder: string, after: string | undefined, signal: AbortSignal): Promise<void> {
  await database.query(progressText, [holder, after ?? null], { signal });
}

/** Records that the changes up to the start of the running comparison have been compared. */
export async function coverChanges(database: LoadBalancer, holder: string, signal: AbortSignal): Promise<void> {
  await database.query(coverText, [holder], { signal });
}

/** Makes the next comparison a full pass. */
export async function forgetCoverage(database: LoadBalancer, signal: AbortSignal): Promise<void> {
  await database.query(forgetText, [], { signal });
}
