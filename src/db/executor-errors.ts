import { CodedError } from "../base/index.ts";
import type { ErrorClass } from "./hosts/error-class.ts";
import type { Host } from "./hosts/host.ts";

/** No server is the primary. `reason` says why. */
export function noPrimary(reason: string): CodedError {
  return new CodedError("database_unavailable", "no database server accepts writes", { reason }, { retryAfterMs: 1000 });
}

/** The error for the caller when no further server is tried and nothing was written. */
export function finalError(host: Host | undefined, kind: ErrorClass, cause: unknown): unknown {
  if (CodedError.is(cause)) return cause;
  const fields = { host: host?.name };
  if (kind === "misroute") return unavailable("the database server does not accept writes", fields, cause, 1000);
  // The driver found the connection closed before it sent anything.
  if (kind === "connect_failed") return unavailable("the database server cannot be reached", fields, cause, 1000);
  if (kind === "slow") return unavailable("the database server timed out", fields, cause);
  return unavailable("the connection to the database server was lost", fields, cause);
}

function unavailable(message: string, fields: { host: string | undefined }, cause: unknown, retryAfterMs?: number): CodedError {
  return new CodedError("database_unavailable", message, fields, { cause, ...(retryAfterMs === undefined ? {} : { retryAfterMs }) });
}

/** The error for a statement that may have been applied. */
export function outcomeUnknown(host: Host | undefined, cause: unknown): CodedError {
  const message = "the connection was lost while a statement ran; it may have been applied";
  return new CodedError("outcome_unknown", message, { host: host?.name }, { cause });
}
