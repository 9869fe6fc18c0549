import { type Code, CodedError, shellQuote, unwrapSuppressed, wrongRepositoryError } from "../../base/index.ts";
import { outOfMemory } from "../../git/index.ts";
import type { Principal } from "../../policy/auth/index.ts";

/** The response to a request that fails before the first byte of its body is sent. */
export interface HttpError {
  readonly status: number;
  readonly code: Code;
  /** One line of plain text. Git shows it after "remote:". */
  readonly message: string;
  readonly headers: Readonly<Record<string, string>>;
}

const statusOf: Partial<Record<Code, number>> = {
  invalid_argument: 400,
  invalid_path: 400,
  protocol_error: 400,
  permission_denied: 403,
  failed_precondition: 403,
  store_refuses_writes: 403,
  repository_not_found: 404,
  not_found: 404,
  conflict: 409,
  corrupt: 500,
  artifact_missing: 500,
  deadline_exceeded: 504,
  store_unavailable: 503,
  database_unavailable: 503,
  node_unavailable: 503,
};

/** Makes git prompt for credentials, or use its credential helper. */
const challenge = { "WWW-Authenticate": 'Basic realm="gitaly", charset="UTF-8"' };

/**
 * Converts an error to a response. Errors that are not meant for clients become "internal error". `storageName` is the storage in the URL,
 * if it names one. A `principal` scoped to one repository does not learn which others exist.
 */
export function httpError(thrown: unknown, path: string, storageName?: string, principal?: Principal): HttpError {
  const error = unwrapSuppressed(thrown);
  if (!CodedError.is(error)) return { status: 500, code: "internal", message: "internal error", headers: {} };
  const { code, message } = error;
  if (code === "repository_not_found") {
    if (principal?.repositoryId !== undefined) return httpError(wrongRepositoryError(), path);
    return { status: 404, code, message: notFound(path, storageName), headers: {} };
  }
  if (code === "unauthenticated") return { status: 401, code, message, headers: challenge };
  if (code === "limit_exceeded") {
    // No smaller request would help.
    if (error.fields["problem"] === outOfMemory) return { status: 500, code, message, headers: {} };
    // If a retry cannot help, the request itself is too large.
    if (error.retryAfterMs === undefined) return { status: 413, code, message, headers: {} };
    const busy = error.fields["busy"] === true;
    // Errors of per-method limits carry their limit key. Their messages are Gitaly's, which mean little to a user.
    const isMethodLimit = busy && error.fields["key"] !== undefined;
    const explained = isMethodLimit ? `too many requests like this one (${message}); try again in a moment` : message;
    return { status: busy ? 429 : 503, code, message: explained, headers: retryAfter(error.retryAfterMs) };
  }
  // No Retry-After: the client must check before it repeats the write.
  if (code === "outcome_unknown") return { status: 503, code, message, headers: {} };
  const status = statusOf[code];
  if (status === undefined) return { status: 500, code, message: "internal error", headers: {} };
  return { status, code, message, headers: status === 503 ? retryAfter(error.retryAfterMs ?? 1000) : {} };
}

function retryAfter(ms: number): Record<string, string> {
  return { "Retry-After": String(Math.max(1, Math.ceil(ms / 1000))) };
}

function notFound(path: string, storageName: string | undefined): string {
  const storage = storageName === undefined ? "" : `--storage ${shellQuote(storageName)} `;
  return `repository not found; create it with: gitaly repo create ${storage}${shellQuote(path)}`;
}
