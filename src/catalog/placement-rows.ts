import { type Placement, parseZoneText } from "../base/index.ts";
import type { LoadBalancer, QueryOptions } from "../db/index.ts";

/** A repository with many concurrent reads, and the number of owners that a node wants for it. */
export interface HotRepository {
  readonly path: string;
  readonly replicas: number;
}

interface Row {
  readonly path: string;
  readonly replicas: number;
  readonly placement: string;
  readonly hot: number;
}

const placementsText = `
  SELECT path, max(replicas) AS replicas, max(placement) AS placement, max(hot) AS hot FROM (
    SELECT path, replicas, placement, 0 AS hot FROM gitaly.repositories WHERE (replicas > 0 OR placement <> '') AND NOT removed
    UNION ALL
    SELECT path, 0, '', replicas FROM gitaly.heat WHERE until > now()
  ) AS known
  GROUP BY path LIMIT $1`;

// Each node writes its own rows, so that nodes need not agree. Those of a dead node expire.
const heatText = `
  WITH over AS (
    SELECT path, node FROM gitaly.heat
    WHERE (node = $1 AND path <> ALL($2::text[])) OR until < now() - interval '1 hour'
    FOR UPDATE SKIP LOCKED
  ), removed AS (
    DELETE FROM gitaly.heat AS known USING over WHERE known.path = over.path AND known.node = over.node
  )
  INSERT INTO gitaly.heat (path, node, replicas, until)
  SELECT path, $1, replicas, now() + $4 * interval '1 millisecond' FROM unnest($2::text[], $3::integer[]) AS hot (path, replicas)
  ON CONFLICT (path, node) DO UPDATE SET replicas = excluded.replicas, until = excluded.until`;

/** Where repositories are served, by path, for those that differ from the cluster's default. */
export async function selectPlacements(database: LoadBalancer, limit: number, options: QueryOptions): Promise<Map<string, Placement>> {
  const { rows } = await database.query<Row>(placementsText, [limit], options);
  return new Map(
    rows.map(({ path, replicas, placement, hot }) => [path, { replicas, ...parseZoneText(placement), hotReplicas: hot }] as const),
  );
}

/** Replaces the hot repositories that `node` has reported. Valid for `validMs`. */
export async function writeHeat(
  database: LoadBalancer,
  { node, hot, validMs }: { readonly node: string; readonly hot: readonly HotRepository[]; readonly validMs: number },
  options: QueryOptions,
): Promise<void> {
  await database.query(heatText, [node, hot.map(({ path }) => path), hot.map(({ replicas }) => replicas), validMs], options);
}
