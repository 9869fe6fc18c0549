import { type Position, parseLsn } from "../position/position.ts";

/** Result of one check of a server. */
export interface ServerFacts {
  readonly inRecovery: boolean;
  /** Transactions are read-only by default. Always true in recovery. */
  readonly readOnly: boolean;
  /** System identifier, a decimal number that initdb created; "" if the check did not ask for it. */
  readonly systemId: string;
  /** 0 if the check did not ask for it. A standby whose WAL receiver we may not see reports a new timeline one restart point late. */
  readonly timeline: number;
  /** End of the server's log. Only a primary and a standby that feeds others have one. */
  readonly writeLsn: bigint | undefined;
  /** End of a primary's flushed WAL. Replicas receive nothing beyond it. */
  readonly flushLsn?: bigint | undefined;
  /** What a standby has received and replayed since its start; undefined if nothing. */
  readonly receiveLsn: bigint | undefined;
  readonly replayLsn: bigint | undefined;
  /** Age of the newest replayed transaction; undefined if there is none. It grows while the primary is idle. */
  readonly replayDelayMs: number | undefined;
  /** Whether a WAL receiver runs. */
  readonly streaming: boolean;
  /** As `server_version_num`: 170010. */
  readonly serverVersion: number;
  /** The database has a subscription. It is then a logical replica, which is not in recovery and accepts writes. */
  readonly subscriber: boolean;
  /** How far a logical replica has applied its publisher's log. Undefined without the privileges to see it, and with several origins. */
  readonly originLsn?: bigint;
  /** The connection's database. A pooler may know it under another name. */
  readonly database?: string | undefined;
  /** The server rejects the WAL functions, as Aurora does, so only its role is known. */
  readonly walRefused?: boolean;
  /** Start time of the server. Two names with the same start time lead to the same server. */
  readonly startedAt: string;
  /** Time of the check, by the monotonic clock. */
  readonly checkedAtMs: number;
}

/** What a check asks for. `role` calls no WAL functions, which some services do not have. */
export type ProbeDepth = "role" | "full";

/** Asks whether the progress of replication origins is readable. Runs once per connection. */
export const privilegesSql = `SELECT CASE WHEN current_setting('server_version_num')::int < 140000 THEN false
  ELSE has_table_privilege('pg_replication_origin_status', 'select')
   AND has_function_privilege('pg_show_replication_origin_status()', 'execute') END AS origins`;

const roleSql = `SELECT pg_is_in_recovery() AS in_recovery,
  current_setting('transaction_read_only') = 'on' AS read_only,
  current_setting('server_version_num')::int AS server_version,
  current_database()::text AS database,
  pg_postmaster_start_time()::text AS started_at`;

// The control file shows a new timeline only after a checkpoint. A primary's WAL file names and a standby's receiver show it at once.
const fullSql = (legacy: boolean, origins: boolean) => `SELECT recovering AS in_recovery,
  current_setting('transaction_read_only') = 'on' AS read_only,
  current_setting('server_version_num')::int AS server_version,
  current_database()::text AS database,
  pg_postmaster_start_time()::text AS started_at,
  (SELECT system_identifier::text FROM pg_control_system()) AS system_id,
  CASE WHEN recovering THEN greatest(
      (SELECT timeline_id FROM pg_control_checkpoint()),
      (SELECT min_recovery_end_timeline FROM pg_control_recovery()),
      (SELECT received_tli FROM pg_stat_wal_receiver))
    ELSE ('x' || substr(pg_walfile_name(pg_current_wal_insert_lsn()), 1, 8))::bit(32)::int END AS timeline,
  (CASE WHEN NOT recovering THEN pg_current_wal_insert_lsn()
    ${legacy ? "" : "WHEN EXISTS (SELECT pid FROM pg_stat_get_wal_senders()) THEN pg_last_wal_replay_lsn()"} END)::text AS write_lsn,
  CASE WHEN NOT recovering THEN pg_current_wal_flush_lsn()::text END AS flush_lsn,
  CASE WHEN recovering THEN pg_last_wal_receive_lsn()::text END AS receive_lsn,
  CASE WHEN recovering THEN pg_last_wal_replay_lsn()::text END AS replay_lsn,
  CASE WHEN recovering THEN (extract(epoch FROM now() - pg_last_xact_replay_timestamp()) * 1000)::float8 END AS replay_delay_ms,
  EXISTS (SELECT pid FROM pg_stat_wal_receiver) AS streaming,
  EXISTS (SELECT subname FROM pg_subscription
    WHERE subdbid = (SELECT oid FROM pg_database WHERE datname = current_database())) AS subscriber
  ${origins ? originColumns : ""}
FROM (SELECT pg_is_in_recovery() AS recovering OFFSET 0) AS role`;

// The receiver's position counts as well, because log without published changes does not advance the origin.
const originColumns = `,
  (SELECT count(*)::int FROM pg_replication_origin_status) AS origins,
  (SELECT greatest(
    (SELECT min(remote_lsn) FROM pg_replication_origin_status),
    (SELECT min(latest_end_lsn) FROM pg_stat_subscription WHERE relid IS NULL))::text) AS origin_lsn`;

/**
 * The SQL text of a check. `origins`: the progress of replication origins is readable. `legacy`: a standby that feeds
 * others reports no end of its log.
 */
export function factsSql(depth: ProbeDepth, options: { origins: boolean; legacy: boolean }): string {
  return depth === "role" ? roleSql : fullSql(options.legacy, options.origins);
}

/** The only row of the answer. */
export interface FactsRow {
  readonly in_recovery: boolean;
  readonly read_only: boolean;
  readonly server_version: number;
  readonly started_at: string;
  readonly database?: string;
  readonly system_id?: string;
  readonly timeline?: number;
  readonly write_lsn?: string | null;
  readonly flush_lsn?: string | null;
  readonly receive_lsn?: string | null;
  readonly replay_lsn?: string | null;
  readonly replay_delay_ms?: number | null;
  readonly streaming?: boolean;
  readonly subscriber?: boolean;
  readonly origins?: number;
  readonly origin_lsn?: string | null;
}

/** Parses the answer to {@link factsSql}. NULL means unknown, never zero. */
export function factsOf(row: FactsRow, checkedAtMs: number): ServerFacts {
  const lsn = (text: string | null | undefined) => (text ? parseLsn(text) : undefined);
  const originLsn = row.origins === 1 ? lsn(row.origin_lsn) : undefined;
  return {
    inRecovery: row.in_recovery,
    readOnly: row.read_only,
    systemId: row.system_id ?? "",
    timeline: row.timeline ?? 0,
    writeLsn: lsn(row.write_lsn),
    flushLsn: lsn(row.flush_lsn),
    receiveLsn: lsn(row.receive_lsn),
    replayLsn: lsn(row.replay_lsn),
    // The clocks of two servers differ a little, so the age may be negative.
    replayDelayMs: typeof row.replay_delay_ms === "number" ? Math.max(0, row.replay_delay_ms) : undefined,
    streaming: row.streaming ?? false,
    serverVersion: row.server_version,
    subscriber: row.subscriber ?? false,
    ...(originLsn ? { originLsn } : {}),
    database: row.database,
    startedAt: row.started_at,
    checkedAtMs,
  };
}

/** A standby that has lost its WAL receiver reports the timeline of its last restart point, but it never goes back while it runs. */
export function withKnownTimeline(facts: ServerFacts, earlier: ServerFacts | undefined): ServerFacts {
  const isSameStandby = facts.inRecovery && earlier?.startedAt === facts.startedAt && earlier.systemId === facts.systemId;
  return isSameStandby && earlier.timeline > facts.timeline ? { ...facts, timeline: earlier.timeline } : facts;
}

/** End of a primary's log. Undefined for a server that does not write its own log. */
export function writtenPosition(facts: ServerFacts): Position | undefined {
  if (facts.inRecovery || facts.writeLsn === undefined || facts.systemId === "") return undefined;
  return { systemId: facts.systemId, timeline: facts.timeline, lsn: facts.writeLsn };
}

/**
 * What readers of a server see, as a position in the primary's log. A logical replica has its own log, so `primary`
 * must name the log that its position refers to.
 */
export function reachedPosition(facts: ServerFacts, primary: Position | undefined): Position | undefined {
  if (facts.inRecovery) {
    const lsn = facts.replayLsn;
    return lsn === undefined || facts.systemId === "" ? undefined : { systemId: facts.systemId, timeline: facts.timeline, lsn };
  }
  if (primary && facts.systemId === primary.systemId) return writtenPosition(facts);
  if (!primary || facts.originLsn === undefined) return undefined;
  return { systemId: primary.systemId, timeline: primary.timeline, lsn: facts.originLsn };
}
