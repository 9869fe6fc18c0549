import { CodedError, errnoOf } from "../../base/index.ts";
import { type BucketFailure, bucketError, isRefusedFailure } from "../common/bucket-failure.ts";
import { explain, isCredentialMistake, type S3Failure, setupMistake } from "./explanations.ts";

/** The parts of an SDK error that are used. */
interface SdkError {
  readonly name?: unknown;
  readonly message?: unknown;
  readonly Region?: unknown;
  readonly $metadata?: { readonly httpStatusCode?: unknown };
  readonly $response?: { readonly headers?: Readonly<Record<string, string>> };
}

/** The errors for credentials that were never valid for the store. The SDK itself reports the first one if it finds none. */
const wrongCredentials = ["CredentialsProviderError", "InvalidAccessKeyId", "SignatureDoesNotMatch"];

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
  return status === 400 && ["BadDigest", "XAmzContentChecksumMismatch", "XAmzContentSHA256Mismatch"].includes(name);
}

/** True if a create-only write found an existing object. Some stores respond with 304 instead of 412. */
export function isOccupied(error: unknown): boolean {
  const { status, name } = failureOf(error);
  // Any other code names another precondition than ours.
  return status === 304 || (status === 412 && (name === "PreconditionFailed" || name === "Error"));
}

/** An error of the SDK, without its secrets. */
export function s3BucketFailure(error: unknown, op: string): BucketFailure {
  const failure = failureOf(error);
  const { status, name } = failure;
  const headers = (error as SdkError).$response?.headers ?? {};
  return {
    status,
    code: name,
    advice: explain(failure, op),
    isUnauthenticated: wrongCredentials.includes(name),
    // S3 responds with 400 RequestTimeout if a body arrives too slowly. A mistake in the setup ends when someone corrects it.
    isTransient: name === "RequestTimeout" || setupMistake(failure) !== undefined,
    isDamaged: isBadDigest(error),
    retryAfter: headers["retry-after"],
    date: headers["date"],
  };
}

/** True if the store understood the request and refuses it. */
export function isRefusal(error: unknown): boolean {
  return isRefusedFailure(s3BucketFailure(error, ""));
}

/** Maps an error of the SDK to one of ours. */
export function translateS3Error(error: unknown, op: string, key: string): CodedError {
  return CodedError.is(error) ? error : bucketError(s3BucketFailure(error, op), op, key);
}
