import type pg from "pg";
import type { AddedLater } from "../../base/index.ts";
import { defaultPreparedOptions, type PreparedOptions } from "./prepared-texts.ts";
import type { ClientOptions } from "./role-client.ts";
import { defaultStatementTimeoutMs } from "./session-defaults.ts";

/** How connections to one server behave. */
export interface HostOptions extends PreparedOptions, ClientOptions {
  /** Maximum number of connections per server. Default 10. */
  readonly poolSize: number;
  /** Time limit for a new connection, and for a free one while the server fails its checks. Default 2000 ms. */
  readonly connectTimeoutMs: number;
  /** Time limit for a free connection to a healthy server. A number; default 60000 ms, or `connectTimeoutMs` if you set that. */
  readonly queueTimeoutMs?: AddedLater;
  /**
   * Statements that take longer are cancelled, and the client gives up one second later. 0: no limit. Default 30000 ms;
   * this value never lengthens the timeout of the role or server.
   */
  readonly statementTimeoutMs: number;
  /** Idle connections are closed after this. Default 10000 ms. */
  readonly idleTimeoutMs: number;
  /** Connections are replaced after this. Default 30 minutes. */
  readonly maxLifetimeMs: number;
  /** Name of the connections in pg_stat_activity. Default "gitaly". */
  readonly applicationName: string;
  /**
   * Sets `default_transaction_read_only=on` on connections to replicas, so that a replica that was promoted unnoticed
   * refuses writes. Has no effect behind a pooler. Default true.
   */
  readonly readOnlyReplicas: boolean;
  /**
   * Maximum number of callers that use or wait for one replica's connections. Further callers go to other replicas
   * while those have capacity. Default 40.
   */
  readonly maxOutstandingPerReplica: number;
  /** Maximum number of callers that wait for a connection to one server. Further callers are refused at once. Default 100000. */
  readonly maxQueuedPerServer: number;
  /**
   * Called with the driver's client of each new connection for statements, before the first one. Settings that it makes
   * last as long as the connection. If it fails, or takes longer than `connectTimeoutMs`, the connection is closed. Default
   * none.
   */
  readonly onConnect?: (client: pg.Client) => unknown;
}

export const defaultHostOptions: HostOptions = {
  poolSize: 10,
  connectTimeoutMs: 2000,
  statementTimeoutMs: defaultStatementTimeoutMs,
  idleTimeoutMs: 10_000,
  maxLifetimeMs: 30 * 60_000,
  applicationName: "gitaly",
  readOnlyReplicas: true,
  maxOutstandingPerReplica: 40,
  maxQueuedPerServer: 100_000,
  ...defaultPreparedOptions,
};
