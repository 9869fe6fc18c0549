import { type Placement, parseZoneText } from "../base/index.ts";
import type { LoadBalancer, QueryOptions } from "../db/index.ts";

/** A recently used repository. */
export interface RecentRepository {
  readonly path: string;
  readonly sizeBytes: number;
  readonly placement: Placement;
  /** When it was last read or changed, roughly. */
  readonly usedAtMs: number;
}

interface Row {
  readonly path: string;
  readonly size_bytes: string;
  readonly replicas: number;
  readonly placement: string;
  readonly used_ms: string;
}

// Only a node that gains repositories runs this query. An index would slow down every push.
const recentText = `
  SELECT path, size_bytes, replicas, placement, greatest(updated_at_ms, used_at_ms) AS used_ms
  FROM gitaly.repositories
  WHERE NOT removed AND greatest(updated_at_ms, used_at_ms) >= $1
  ORDER BY used_ms DESC, path LIMIT $2`;

// Another node that writes a row at the moment has used it too, so there is no need to wait for it.
const noteText = `
  UPDATE gitaly.repositories AS known SET used_at_ms = $2
  FROM (
    SELECT path FROM gitaly.repositories
    WHERE path = ANY($1::text[]) AND NOT removed AND greatest(updated_at_ms, used_at_ms) < $3
    FOR UPDATE SKIP LOCKED
  ) AS outdated
  WHERE known.path = outdated.path`;

/** Repositories that were used since `sinceMs`, most recently used first. */
export async function selectRecentlyUsed(
  database: LoadBalancer,
  sinceMs: number,
  limit: number,
  options: QueryOptions,
): Promise<RecentRepository[]> {
  const { rows } = await database.query<Row>(recentText, [sinceMs, limit], options);
  return rows.map((row) => ({
    path: row.path,
    sizeBytes: Number(row.size_bytes),
    placement: { replicas: row.replicas, ...parseZoneText(row.placement), hotReplicas: 0 },
    usedAtMs: Number(row.used_ms),
  }));
}

/** Notes that repositories are in use at `nowMs`, unless a use since `outdatedMs` is known. */
export async function updateUses(
  database: LoadBalancer,
  paths: readonly string[],
  { nowMs, outdatedMs }: { readonly nowMs: number; readonly outdatedMs: number },
  options: QueryOptions,
): Promise<void> {
  await database.query(noteText, [paths, nowMs, outdatedMs], options);
}
