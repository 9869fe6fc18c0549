import { CodedError, errnoOf } from "../../base/index.ts";

/**
 * What an error of the driver or the server means for routing.
 * - `connect_failed`: nothing was sent, so the statement may run on another server.
 * - `overload`: the server or the pool has no free connection. The server is alive.
 * - `lost`: the connection was lost. The statement may have been applied.
 * - `conflict`: the server cancelled the statement because of recovery (standby) or another transaction (primary).
 * - `misroute`: the server's role does not allow the statement.
 * - `slow`: a time limit has passed.
 * - `config`: credentials, names or certificates are wrong. A retry cannot help.
 * - `statement`: the statement itself is at fault. The connection is fine.
 */
export type ErrorClass = "connect_failed" | "overload" | "lost" | "conflict" | "misroute" | "slow" | "config" | "statement";

const byState: Readonly<Record<string, ErrorClass>> = {
  "57P03": "connect_failed",
  "53300": "overload",
  "57P01": "lost",
  "57P02": "lost",
  "57P04": "lost",
  "57P05": "lost",
  "25P03": "lost",
  "25P04": "lost",
  "40001": "conflict",
  "40P01": "conflict",
  "25006": "misroute",
  "57014": "slow",
  "28000": "config",
  "28P01": "config",
  "3D000": "config",
};

const byErrno: Readonly<Record<string, ErrorClass>> = {
  ECONNREFUSED: "connect_failed",
  ENOTFOUND: "connect_failed",
  EAI_AGAIN: "connect_failed",
  EHOSTUNREACH: "connect_failed",
  ENETUNREACH: "connect_failed",
  ENOENT: "connect_failed",
  ETIMEDOUT: "connect_failed",
  ECONNRESET: "lost",
  EPIPE: "lost",
  ERR_STREAM_DESTROYED: "lost",
};

// Messages of our own errors. They equal the driver's messages where it has one.
export const poolTimeoutMessage = "timeout exceeded when trying to connect";
export const poolEndedMessage = "Cannot use a pool after calling end on the pool";
export const readTimeoutMessage = "Query read timeout";

// Errors without a code.
const byMessage: Readonly<Record<string, ErrorClass>> = {
  "timeout expired": "connect_failed",
  "Connection terminated due to connection timeout": "connect_failed",
  [poolTimeoutMessage]: "connect_failed",
  // The server left the list or changed its role while a caller waited for a connection.
  [poolEndedMessage]: "connect_failed",
  "Connection terminated unexpectedly": "lost",
  "Connection terminated": "lost",
  // The driver throws these before it sends anything.
  "Client has encountered a connection error and is not queryable": "connect_failed",
  "Client was closed and is not queryable": "connect_failed",
  [readTimeoutMessage]: "slow",
  "The server does not support SSL connections": "config",
  "There was an error establishing an SSL connection": "config",
};

// Codes of Node and OpenSSL for invalid certificates and failed TLS handshakes.
const tlsCode =
  /^(ERR_TLS_|ERR_SSL_|ERR_OSSL_|CERT_|CRL_|DEPTH_ZERO_|SELF_SIGNED_|UNABLE_TO_|ERROR_IN_CERT|INVALID_(CA|PURPOSE)$|HOSTNAME_MISMATCH$|EPROTO$)/;

// PgBouncer sends these to an accepted client if it has no server for it. The statement was not passed on.
const poolerHasNoServer = /^(server login has been failing|query_wait_timeout|client_login_timeout)/;

// PgBouncer's limits on clients: in all, per database and per user.
const poolerIsFull = /^(no more connections allowed|client connections exceeded)/;

const poolerRefusesSettings = /^(unsupported startup parameter|SSL required|no such (database|user))/;

/** No connection could be obtained. Nothing was sent, so the call may be repeated on any server. */
export class NotConnectedError extends CodedError {
  readonly reason: ErrorClass;

  constructor(host: string, reason: ErrorClass, cause: unknown) {
    const message = reason === "overload" ? "every connection to the database server is in use" : "cannot connect to the database server";
    const remedy = tlsRemedy(cause);
    super("database_unavailable", remedy ? `${message}: ${remedy}` : message, { host, reason }, { cause, retryAfterMs: 1000 });
    this.reason = reason;
  }
}

/** Classifies an error by its code and severity, and by its message only if it has no code. */
export function errorClass(error: unknown): ErrorClass {
  if (error instanceof NotConnectedError) return error.reason;
  if (!(error instanceof Error) || CodedError.is(error)) return "statement";
  const code = errnoOf(error);
  if (code === undefined) return byMessage[error.message] ?? "statement";
  const { severity, message, syscall } = error as Error & { severity?: string; syscall?: string };
  // Network errors can also end an open connection.
  if (byErrno[code] && (syscall === "read" || syscall === "write")) return "lost";
  if (tlsCode.test(code)) return "lost";
  // A FATAL error ends the connection, whatever its code.
  if (code === "40001" && severity === "FATAL") return "lost";
  if (code === "0A000" && /hot standby|during recovery/.test(message)) return "misroute";
  if (code === "55000" && message.includes("recovery is in progress")) return "misroute";
  if (code === "08P01" && poolerHasNoServer.test(message)) return "connect_failed";
  if (code === "08P01" && poolerIsFull.test(message)) return "overload";
  // For example a wrong number of parameters.
  if (code === "08P01" && severity === "ERROR") return "statement";
  const found = byState[code] ?? byErrno[code];
  if (found) return found;
  return /^08/.test(code) ? "lost" : "statement";
}

// Errors for a file that a URL names, such as a certificate, which is missing or unreadable.
const fileErrnos: ReadonlySet<string> = new Set(["ENOENT", "EACCES", "EPERM", "ENOTDIR", "EISDIR", "ELOOP", "ENAMETOOLONG"]);

/** Classifies an error that occurred while a connection was opened. Nothing was sent, so no statement is at fault. */
export function connectErrorClass(error: unknown): ErrorClass {
  const code = errnoOf(error);
  const { syscall } = error as { syscall?: string };
  if (code !== undefined && (tlsCode.test(code) || (fileErrnos.has(code) && (syscall === "open" || syscall === "read")))) return "config";
  if (code === "08P01" && poolerRefusesSettings.test((error as Error).message)) return "config";
  const kind = errorClass(error);
  // We refused the server, or the connect was interrupted or timed out.
  return kind === "lost" || kind === "slow" || kind === "statement" ? "connect_failed" : kind;
}

/** Whether a transaction failed only because of a conflict with another one, so that a retry may succeed. */
export function isSerializationFailure(error: unknown): boolean {
  return errorClass(error) === "conflict";
}

/** Whether a standby cannot run a statement for another reason than that it writes, such as an unlogged table. */
export function isStandbyLimit(error: unknown): boolean {
  return errorClass(error) === "misroute" && errnoOf(error) !== "25006";
}

// The codes for a table, column, function, schema or type that does not exist.
const missingObject: ReadonlySet<string> = new Set(["42P01", "42703", "42883", "3F000", "42704"]);

/** Whether a statement names something that the server does not have, or does not have yet. */
export function isMissingObject(error: unknown): boolean {
  return error instanceof Error && !CodedError.is(error) && missingObject.has(errnoOf(error) ?? "");
}

// Not supported, not in the prerequisite state (`wal_level`), no privilege, no such function, no such view.
const refusedFunction: ReadonlySet<string> = new Set(["0A000", "55000", "42501", "42883", "42P01"]);

/** Whether a server does not let us call a function. */
export function isRefusedFunction(error: unknown): boolean {
  return errorClass(error) === "statement" && refusedFunction.has(errnoOf(error) ?? "");
}

/** Whether the client gave up because the server did not answer. */
export function isClientTimeout(error: unknown): boolean {
  return errorClass(error) === "slow" && errnoOf(error as Error) === undefined;
}

/** Whether the connection must not be reused after this error. */
export function poisonsConnection(error: unknown): boolean {
  const kind = errorClass(error);
  if (kind === "slow") return isClientTimeout(error);
  return (
    kind === "connect_failed" ||
    kind === "lost" ||
    kind === "overload" ||
    (error as { severity?: string } | undefined)?.severity === "FATAL"
  );
}

const untrusted = /^(DEPTH_ZERO_SELF_SIGNED_CERT|SELF_SIGNED_CERT_IN_CHAIN|UNABLE_TO_(VERIFY_LEAF_SIGNATURE|GET_ISSUER_CERT(_LOCALLY)?))$/;

/** What to change after a connect that failed because of the TLS settings. Undefined for other errors. */
function tlsRemedy(error: unknown): string | undefined {
  if (!(error instanceof Error)) return undefined;
  const code = errnoOf(error) ?? "";
  if (untrusted.test(code)) {
    return "its certificate is not trusted; add sslrootcert=FILE with its CA to the URL. pg verifies certificates even for sslmode=require and prefer, unless the URL has uselibpqcompat=true";
  }
  if (code === "ERR_TLS_CERT_ALTNAME_INVALID") {
    return "its certificate is for another host; use a name that it lists, or sslmode=verify-ca with uselibpqcompat=true and sslrootcert=FILE";
  }
  if (error.message === "The server does not support SSL connections") {
    return "it does not offer TLS; enable TLS there, or set sslmode=disable. pg does not fall back to plain text for sslmode=prefer";
  }
  if (/no encryption|SSL off|SSL required/.test(error.message)) return "it may require TLS; add sslmode=verify-full to the URL";
  return undefined;
}
