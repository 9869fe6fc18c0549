import { CodedError, errnoOf } from "../../base/index.ts";

/** The status and name of an SDK error. Its message is omitted, since some echo keys and signatures. */
interface S3Failure {
  readonly status: number | undefined;
  readonly name: string;
}

/** The retry delay if the store does not specify one. */
const defaultPauseMs = 1000;

/** Messages for authentication failures. They may be transient: credentials are rotated, and clocks are corrected. */
const authErrorMessages: Readonly<Record<string, string>> = {
  CredentialsProviderError: "this node finds no credentials for the object store",
  ExpiredToken: "this node's credentials for the object store have expired",
  InvalidAccessKeyId: "the object store does not know this node's access key",
  InvalidToken: "the object store does not accept this node's session token",
  RequestTimeTooSkewed: "this machine's clock differs too much from the object store's",
  SignatureDoesNotMatch: "the object store does not accept this node's secret key",
  TokenRefreshRequired: "this node's credentials for the object store have expired",
};

/** True if the store refused the request because of its credentials, which may have been rotated since they were loaded. */
export function isCredentialsError(error: unknown): boolean {
  const { name } = failureOf(error);
  return name in authErrorMessages && name !== "RequestTimeTooSkewed";
}

function failureOf(error: unknown): S3Failure {
  const { name, $metadata } = error as { name?: unknown; $metadata?: { httpStatusCode?: unknown } };
  const status = $metadata?.httpStatusCode;
  return {
    status: typeof status === "number" ? status : undefined,
    name: errnoOf(error) ?? (typeof name === "string" && /^[A-Za-z0-9_.]{1,64}$/.test(name) ? name : "Error"),
  };
}

/** True only if the store itself says that the key does not exist. Any other 404 may come from a proxy or mean a missing bucket. */
export function isNoSuchKey(error: unknown): boolean {
  const { status, name } = failureOf(error);
  return status === 404 && name === "NoSuchKey";
}

/** True if a multipart upload is not open: it was completed or aborted, or never existed. */
export function isNoSuchUpload(error: unknown): boolean {
  const { status, name } = failureOf(error);
  return status === 404 && name === "NoSuchUpload";
}

/** True if the requested range starts beyond the object's end. */
export function isRangeNotSatisfiable(error: unknown): boolean {
  return failureOf(error).status === 416;
}

/** True if the store compared an upload with its digest and refuses it. */
export function isBadDigest(error: unknown): boolean {
  const { status, name } = failureOf(error);
  return status === 400 && (name === "BadDigest" || name === "XAmzContentChecksumMismatch");
}

/** The failure in human-readable form, for example `412 PreconditionFailed` or `ECONNRESET`. */
export function describeS3Error(error: unknown): string {
  const { status, name } = failureOf(error);
  return status === undefined ? name : `${status} ${name}`;
}

/** True if a create-only write found an existing object. Some stores respond with 304 instead of 412. */
export function isOccupied(error: unknown): boolean {
  const { status } = failureOf(error);
  return status === 412 || status === 304;
}

/** True if the store understood the request and refuses it. */
export function isRefusal(error: unknown): boolean {
  const { status, name } = failureOf(error);
  // S3 responds with 400 RequestTimeout if a body arrives too slowly.
  if (status === undefined || name === "RequestTimeout" || name in authErrorMessages) return false;
  return status === 501 || (status >= 400 && status < 500 && ![404, 408, 409, 412, 425, 429].includes(status));
}

/**
 * The retry delay that an overloaded store requests; 0 if it specifies none, undefined if it is not overloaded. Retry-After holds seconds
 * or a date. A date is compared with the store's own clock.
 */
export function overloadPauseMs(error: unknown): number | undefined {
  const { status } = failureOf(error);
  if (status !== 429 && status !== 503) return undefined;
  const headers = (error as { $response?: { headers?: Readonly<Record<string, string>> } }).$response?.headers ?? {};
  const retryAfter = headers["retry-after"] ?? "";
  const pauseMs = /^\d{1,9}$/.test(retryAfter) ? Number(retryAfter) * 1000 : Date.parse(retryAfter) - Date.parse(headers["date"] ?? "");
  return Number.isFinite(pauseMs) ? Math.max(0, pauseMs) : 0;
}

/** Maps an error of the SDK to one of ours, without its secrets. */
export function translateS3Error(error: unknown, op: string, key: string): CodedError {
  if (CodedError.is(error)) return error;
  const answer = describeS3Error(error);
  const pauseMs = overloadPauseMs(error);
  const fields = { op, key, answer, transient: !isRefusal(error), ...(pauseMs === undefined ? {} : { overloaded: true, pauseMs }) };
  const problem =
    authErrorMessages[failureOf(error).name] ??
    (answer === "501 NotImplemented" ? "the object store does not implement this request" : "the object store is unavailable");
  return new CodedError("store_unavailable", problem, fields, { retryAfterMs: pauseMs || defaultPauseMs });
}
