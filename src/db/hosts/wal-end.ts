import { type Position, parseLsn } from "../position/position.ts";
import type { SqlQuery } from "./query.ts";

/** The end of a primary's WAL. */
export interface WalEnd extends Position {
  /** A lower LSN that still covers this process's acknowledged commits: it omits WAL that is not flushed. Absent if unknown. */
  readonly committedLsn?: bigint;
}

/** Queries only the end of a primary's WAL, at a fraction of a check's cost. Returns no row on a standby. */
export const walEndSql = `SELECT (SELECT system_identifier::text FROM pg_control_system()) AS system_id,
  ('x' || substr(pg_walfile_name(pg_current_wal_insert_lsn()), 1, 8))::bit(32)::int AS timeline,
  pg_current_wal_insert_lsn()::text AS write_lsn,
  CASE WHEN current_setting('synchronous_commit') <> 'off' THEN pg_current_wal_flush_lsn()::text END AS flush_lsn,
  pg_size_bytes(current_setting('wal_segment_size'))::int AS segment_bytes WHERE NOT pg_is_in_recovery()`;

export interface WalEndRow {
  readonly system_id: string;
  readonly timeline: number;
  readonly write_lsn: string;
  readonly flush_lsn: string | null;
  readonly segment_bytes: number;
}

const pageBytes = 8192n;
const pageHeaderBytes = 24n;
const segmentHeaderBytes = 40n;
const commitSetting = /synchronous_commit/i;

/** Parses the row of {@link walEndSql}. `mayBeAsynchronous`: some session may have turned `synchronous_commit` off. */
export function walEndOf(row: WalEndRow, mayBeAsynchronous: boolean): WalEnd {
  const inserted = parseLsn(row.write_lsn);
  // At the start of a page the insert position is behind the page's header. A replica's position is before it.
  const startsSegment = inserted % BigInt(row.segment_bytes) === segmentHeaderBytes;
  const header = startsSegment ? segmentHeaderBytes : inserted % pageBytes === pageHeaderBytes ? pageHeaderBytes : 0n;
  const end = { systemId: row.system_id, timeline: row.timeline, lsn: inserted - header };
  const flushed = row.flush_lsn === null || mayBeAsynchronous ? end.lsn : parseLsn(row.flush_lsn);
  return flushed < end.lsn ? { ...end, committedLsn: flushed } : end;
}

/** Whether a caller's statement may change `synchronous_commit`. */
export function namesCommitSetting({ text, values }: SqlQuery): boolean {
  if (commitSetting.test(text)) return text !== walEndSql;
  return Array.isArray(values) && values.some((value) => typeof value === "string" && value.length < 20 && commitSetting.test(value));
}
