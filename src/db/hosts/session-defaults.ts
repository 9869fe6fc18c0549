import type pg from "pg";
import { internalsOf } from "./driver-internals.ts";

/** What a connection without our startup parameters shows about its server. */
export interface SessionDefaults {
  /** A pooler stands before the server. It may reject startup parameters, and passes session settings on to other clients. */
  readonly pooled: boolean;
  /** The `statement_timeout` of the role, the database or the server. 0: none. */
  readonly statementTimeoutMs: number;
}

/** The settings that the library adds to a new connection. As startup parameters they survive `RESET ALL`. */
export interface StartupSettings {
  /** Undefined: the session keeps its default. */
  readonly statementTimeoutMs: number | undefined;
  readonly readOnly: boolean;
}

export const defaultStatementTimeoutMs = 30_000;

const defaultsSql = `SELECT pg_backend_pid() AS pid,
  (extract(epoch FROM current_setting('statement_timeout')::interval) * 1000)::float8 AS timeout_ms`;

/** Queries the defaults. A pooler issues its own cancel keys, so the key's process id is not the backend's. */
export async function querySessionDefaults(client: pg.Client): Promise<SessionDefaults> {
  const { rows } = await client.query<{ pid: number; timeout_ms: number }>(defaultsSql);
  return { pooled: Number(rows[0]?.pid) !== internalsOf(client).processID, statementTimeoutMs: Number(rows[0]?.timeout_ms) };
}

/** Which of the `wanted` settings to send: none to a pooler or an unchecked server. The default timeout never lengthens the session's. */
export function startupSettings(
  wanted: { readonly statementTimeoutMs: number; readonly readOnly: boolean },
  defaults: SessionDefaults | undefined,
): StartupSettings {
  if (!defaults || defaults.pooled) return { statementTimeoutMs: undefined, readOnly: false };
  const { statementTimeoutMs: ours, readOnly } = wanted;
  const yields = ours === defaultStatementTimeoutMs && defaults.statementTimeoutMs > 0 && defaults.statementTimeoutMs <= ours;
  return { statementTimeoutMs: ours === 0 || yields ? undefined : ours, readOnly };
}
