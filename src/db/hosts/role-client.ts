import type { ConnectionOptions } from "node:tls";
import pg from "pg";
import { CodedError } from "../../base/index.ts";
import type { ServerAddress } from "./connection-url.ts";
import { internalsOf } from "./driver-internals.ts";
import { DriverSocket } from "./driver-socket.ts";
import type { SessionDefaults, StartupSettings } from "./session-defaults.ts";

/** A server that hangs does not answer the request to close, so the connection is destroyed after this. */
const farewellMs = 500;

/**
 * Checks that the driver accepts a URL. The driver reads the files that the URL names, such as `sslrootcert`, before it
 * connects. Errors: `bad_config`, without the URL, which may contain a password.
 */
export function checkDriverTakes({ url, name }: ServerAddress): void {
  try {
    new pg.Client({ connectionString: url });
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    const remedy = /[?&]sslrootcert=system(&|$)/.test(url)
      ? "; for Node's trusted CAs, replace sslrootcert=system by sslmode=verify-full"
      : "";
    throw new CodedError("bad_config", `the driver rejects the settings of a connection URL: ${reason}${remedy}`, { server: name, reason });
  }
}

/** How to log in to a server, in addition to its URL. */
export interface ClientOptions {
  /** Time limit for a new connection. */
  readonly connectTimeoutMs: number;
  readonly applicationName: string;
  /** Returns the password for a new connection, such as a token that expires. Takes the place of the URL's. Default none. */
  readonly password?: () => string | Promise<string>;
  /** TLS settings, as for Node's `tls.connect`. Those in the URL (`sslmode`) take precedence. Default none. */
  readonly ssl?: boolean | ConnectionOptions;
}

/** The driver's settings for a connection to a server. */
export function clientConfig({ url }: Pick<ServerAddress, "url">, options: ClientOptions): pg.ClientConfig {
  const { connectTimeoutMs, applicationName, password, ssl } = options;
  return {
    connectionString: url,
    connectionTimeoutMillis: connectTimeoutMs,
    application_name: applicationName,
    keepAlive: true,
    ...(password ? { password } : {}),
    ...(ssl === undefined ? {} : { ssl }),
  };
}

/** The role that a server announces to a new connection. Undefined if the server, or a pooler in front of it, does not announce it. */
export interface AnnouncedRole {
  readonly inRecovery: boolean | undefined;
  readonly readOnly: boolean | undefined;
}

interface RoleClientSettings extends StartupSettings {
  readonly defaults: SessionDefaults | undefined;
}

/**
 * A client that follows its server's role. Since PostgreSQL 14 servers announce it on connecting, and after a change
 * with the next answer.
 */
export class RoleClient extends pg.Client {
  /** No pooler stands before the server, so the connection is one session. */
  readonly direct: boolean;
  /** The server enforces the library's statement timeout. Never true through a pooler. */
  readonly hasOurTimeout: boolean;
  /** The statement timeout that the session would have without ours. 0: none. */
  readonly defaultTimeoutMs: number;
  #announced: AnnouncedRole = { inRecovery: undefined, readOnly: undefined };
  /** Called at each announcement. */
  onAnnounced: (announced: AnnouncedRole) => void = () => {};

  /** With `readOnly` the server refuses writes on this connection, whatever settings the URL or `PGOPTIONS` contain. */
  constructor(config: pg.ClientConfig, { readOnly = false, statementTimeoutMs, defaults }: Partial<RoleClientSettings> = {}) {
    const timeout = statementTimeoutMs === undefined ? {} : { statement_timeout: statementTimeoutMs };
    // A call that uses the connection keeps the process alive, not the connection itself.
    super({ ...config, ...timeout, stream: () => new DriverSocket().unref() });
    this.direct = defaults?.pooled === false;
    this.defaultTimeoutMs = defaults?.statementTimeoutMs ?? 0;
    this.hasOurTimeout = statementTimeoutMs !== undefined;
    // For the driver even a URL without a password has one.
    if (typeof config.password === "function") internalsOf(this).password = config.password;
    const { connection, connectionParameters } = internalsOf(this);
    if (readOnly) {
      // The driver takes `options` from the URL, else from `config`, else from `PGOPTIONS`, and never merges them. In
      // the server the last setting wins.
      connectionParameters.options = [connectionParameters.options, "-c default_transaction_read_only=on"].filter(Boolean).join(" ");
    }
    connection.on("parameterStatus", ({ parameterName, parameterValue }: { parameterName: string; parameterValue: string }) => {
      const on = parameterValue === "on";
      if (parameterName === "in_hot_standby") this.#announced = { ...this.#announced, inRecovery: on };
      else if (parameterName === "default_transaction_read_only") this.#announced = { ...this.#announced, readOnly: on };
      else return;
      this.onAnnounced(this.#announced);
    });
  }

  get announced(): AnnouncedRole {
    return this.#announced;
  }

  /** Closes the connection in order, or destroys it if the server does not react. */
  override end(): Promise<void>;
  override end(callback: (error: Error) => void): void;
  override end(callback?: (error: Error) => void): Promise<void> | void {
    const { stream } = internalsOf(this).connection;
    stream.setTimeout(farewellMs, () => stream.destroy());
    return callback ? super.end(callback) : super.end();
  }

  /**
   * Returns the server's role. Asks the server if it did not announce its role, or announced an unexpected one: a
   * pooler repeats to all clients what its first server connection announced. The answer may take `timeoutMs`.
   */
  async role(expected: "primary" | "replica", timeoutMs: number): Promise<{ inRecovery: boolean; readOnly: boolean }> {
    const { inRecovery, readOnly } = this.#announced;
    if (inRecovery !== undefined && readOnly !== undefined) {
      if (expected === "primary" ? !inRecovery && !readOnly : inRecovery) return { inRecovery, readOnly };
    }
    const text = "SELECT pg_is_in_recovery() AS recovering, current_setting('transaction_read_only') AS ro";
    const query = { text, query_timeout: timeoutMs } as pg.QueryConfig;
    const { rows } = await this.query<{ recovering: boolean; ro: string }>(query);
    return { inRecovery: rows[0]?.recovering === true, readOnly: rows[0]?.ro === "on" };
  }
}
