import { CodedError, errnoOf } from "../../base/index.ts";
import { explain, isCredentialMistake, type S3Failure, setupMistake } from "./s3-explanations.ts";

/** The parts of an SDK error that are used. */
interface SdkError {
  readonly name?: unknown;
  readonly message?: unknown;
  readonly Region?: unknown;
  readonly $metadata?: { readonly httpStatusCode?: unknown };
  readonly $response?: { readonly headers?: Readonly<Record<string, string>> };
}

/** The retry delay if the store does not specify one. */
const defaultPauseMs = 1000;

/** True if the store refused the request because of its credentials, which may have been rotated since they were loaded. */
export function isCredentialsError(error: unknown): boolean {
  return isCredentialMistake(failureOf(error));
}

function failureOf(error: unknown): S3Failure {
  const { name, message, Region, $metadata, $response } = error as SdkError;
  const status = $metadata?.httpStatusCode;
  return {
    status: typeof status === "number" ? status : undefined,
    name: errnoOf(error) ?? asIdentifier(name) ?? "Error",
    message: typeof message === "string" ? message : "",
    region: asIdentifier($response?.headers?.["x-amz-bucket-region"] ?? Region),
  };
}

function asIdentifier(value: unknown): string | undefined {
  return typeof value === "string" && /^[\w.:-]{1,64}$/.test(value) ? value : undefined;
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
function describeS3Error(error: unknown): string {
  const { status, name } = failureOf(error);
  return status === undefined ? name : `${status} ${name}`;
}

/** Why a write failed: the cause and remedy if they are known, and the store's response. */
export function describeFailedWrite(error: unknown): string {
  const explanation = explain(failureOf(error), "put");
  return explanation === undefined ? describeS3Error(error) : `${explanation} (${describeS3Error(error)})`;
}

/** True if a create-only write found an existing object. Some stores respond with 304 instead of 412. */
export function isOccupied(error: unknown): boolean {
  const { status } = failureOf(error);
  return status === 412 || status === 304;
}

/**
 * True if the store understood the request and refuses it. A mistake in the setup does not count: it says nothing about this request, and
 * may be transient, since credentials are rotated and clocks are corrected.
 */
export function isRefusal(error: unknown): boolean {
  const failure = failureOf(error);
  const { status, name } = failure;
  // S3 responds with 400 RequestTimeout if a body arrives too slowly.
  if (status === undefined || name === "RequestTimeout" || setupMistake(failure) !== undefined) return false;
  return status === 501 || (status >= 400 && status < 500 && ![404, 408, 409, 412, 425, 429].includes(status));
}

/**
 * The retry delay that an overloaded store requests; 0 if it specifies none, undefined if it is not overloaded. Retry-After holds seconds
 * or a date. A date is compared with the store's own clock.
 */
export function overloadPauseMs(error: unknown): number | undefined {
  const { status } = failureOf(error);
  if (status !== 429 && status !== 503) return undefined;
  const headers = (error as SdkError).$response?.headers ?? {};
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
  const problem = explain(failureOf(error), op) ?? "the object store is unavailable";
  return new CodedError("store_unavailable", problem, fields, { retryAfterMs: pauseMs || defaultPauseMs });
}
