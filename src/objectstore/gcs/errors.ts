import type { IncomingMessage } from "node:http";
import * as z from "zod";
import { CodedError, parseJson } from "../../base/index.ts";
import { type BucketFailure, bucketError, clockSkewAdvice, connectionFailure, safeCode } from "../common/bucket-failure.ts";

/** A failed request, before it is known which operation it fails. */
export class GcsError extends Error {
  readonly failure: BucketFailure;

  constructor(failure: BucketFailure) {
    super(failure.code);
    this.failure = failure;
  }
}

const jsonErrorSchema = z.object({ error: z.object({ errors: z.array(z.object({ reason: z.string() })) }) });

const orgPolicyCode = "orgPolicyConstraintFailed";
const missingBucketAdvice = "the bucket does not exist; create it, or correct its name in object_storage.url";
const permissionAdvice =
  'this node lacks a permission; give its service account the role "roles/storage.objectUser" on the bucket, and its VM the scope "cloud-platform"';

/** By the error codes of the XML API and the reasons of the JSON API. */
const adviceByCode: ReadonlyMap<string, string> = new Map([
  ["AccessDenied", permissionAdvice],
  ["forbidden", permissionAdvice],
  ["insufficientPermissions", permissionAdvice],
  ["NoSuchBucket", missingBucketAdvice],
  [orgPolicyCode, "an organization policy forbids the request; check the constraints of the bucket's project"],
  ["retentionPolicyNotMet", "a retention policy protects the object; use a bucket without one"],
  ["RetentionPolicyNotMet", "a retention policy protects the object; use a bucket without one"],
]);

/** Classifies an error response. With `isAboutBucket`, the request names no existing object, so a 404 of the API means the bucket. */
export function responseError(
  response: IncomingMessage,
  text: string,
  { isAboutBucket, nowMs }: { isAboutBucket: boolean; nowMs: number },
): GcsError {
  const { statusCode: status, headers } = response;
  const json = jsonErrorSchema.safeParse(parseJson(text)).data;
  const code = safeCode(json?.error.errors[0]?.reason ?? /<Code>([^<]*)<\/Code>/.exec(text)?.[1]);
  if (status === 401) {
    const advice =
      clockSkewAdvice(headers.date, nowMs) ?? "Google does not accept this node's credentials; check its service account and key";
    return new GcsError({ status, code, advice, isUnauthenticated: true });
  }
  const advice = status === 404 && json && isAboutBucket ? missingBucketAdvice : adviceByCode.get(code);
  // The reason of a wrong checksum is "invalid", like that of many other errors.
  const isDamaged = status === 400 && (code === "BadDigest" || /match calculated (?:MD5|CRC32C)/.test(text));
  return new GcsError({
    status,
    code,
    advice,
    isDamaged,
    isRefused: code === orgPolicyCode,
    date: headers.date,
    retryAfter: headers["retry-after"],
  });
}

/** Classifies any error of a request. */
export function gcsFailure(error: unknown): BucketFailure {
  return error instanceof GcsError ? error.failure : connectionFailure(error);
}

/** Runs the requests of one operation and maps their errors to ours. */
export async function callGcs<T>(op: string, key: string, signal: AbortSignal, send: () => Promise<T>): Promise<T> {
  signal.throwIfAborted();
  try {
    return await send();
  } catch (error) {
    signal.throwIfAborted();
    throw CodedError.is(error) ? error : bucketError(gcsFailure(error), op, key);
  }
}
