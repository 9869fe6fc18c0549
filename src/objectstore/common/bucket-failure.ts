import { CodedError, errnoOf } from "../../base/index.ts";
import { describeClockSkew } from "./clock-skew.ts";
import type { CreateResult } from "./object-store.ts";

/** A failed request to a bucket. It omits the store's message, since some echo signatures. */
export interface BucketFailure {
  /** Undefined if there was no response. */
  readonly status: number | undefined;
  /** The store's error code, or that of the connection. */
  readonly code: string;
  /** The cause and the remedy, if the cause is a mistake in the setup. */
  readonly advice?: string | undefined;
  /** True if the credentials are missing or invalid. That may be transient: credentials are rotated, and clocks are corrected. */
  readonly isUnauthenticated?: boolean;
  /** True if the failure says nothing about this request, whatever its status. */
  readonly isTransient?: boolean;
  /** True if the store refuses the request until its setup changes, whatever the status. */
  readonly isRefused?: boolean;
  /** True if the store has discarded an upload that does not match its checksum. */
  readonly isDamaged?: boolean;
  readonly retryAfter?: string | undefined;
  /** The response's Date header. */
  readonly date?: string | undefined;
}

/** The code of a failure to obtain credentials. */
export const noCredentialsCode = "NoCredentials";

/** The cause and the remedy if a store throttles requests. */
export const throttlingAdvice = "the object store throttles requests; lower the load or raise its rate limit";

const damageAdvice = "an upload arrived damaged; check this machine's memory, and any proxy on the way to the object store";

/** The delay before a create-only write is retried, if an overloaded store specifies none. */
const minPauseMs = 500;
/** The retry delay for callers if the store does not specify one. */
const defaultPauseMs = 1000;

/** The errors of a TLS handshake with a server whose CA is not trusted. */
export const unknownCaCodes: readonly string[] = [
  "DEPTH_ZERO_SELF_SIGNED_CERT",
  "SELF_SIGNED_CERT_IN_CHAIN",
  "UNABLE_TO_GET_ISSUER_CERT",
  "UNABLE_TO_GET_ISSUER_CERT_LOCALLY",
  "UNABLE_TO_VERIFY_LEAF_SIGNATURE",
];

/** A refused connection, or a certificate that fails verification. */
const unsentCode = /^(?:ECONNREFUSED|ERR_TLS_CERT_ALTNAME_INVALID|CERT_[A-Z_]+)$/;
/** Codes such as ETIMEDOUT and ECONNRESET also occur after a request was sent. Only the message tells: Azure's SDK drops `syscall`. */
const unsentMessages = [
  /^(?:connect|getaddrinfo|write EPROTO) /,
  /before secure TLS connection was established/,
  /did not establish a connection/,
];

const noTls = "the TLS handshake with the object store failed; if it has no TLS, use plain HTTP in its URL";
const unresolved =
  "the host name of the object store or its proxy does not resolve; check the endpoint, the region and the proxy variables";

/** The causes and remedies that are the same for all stores. */
const connectionAdvice: ReadonlyMap<string, string> = new Map([
  ["CERT_HAS_EXPIRED", "the object store's certificate has expired; renew it, or correct this machine's clock"],
  ["CERT_NOT_YET_VALID", "the object store's certificate is not valid yet; correct this machine's clock"],
  ["ERR_TLS_CERT_ALTNAME_INVALID", "the object store's certificate is for another host name; check the endpoint"],
  ["EPROTO", noTls],
  ["ERR_SSL_WRONG_VERSION_NUMBER", noTls],
  ["ECONNREFUSED", "the object store or its proxy refuses connections; check that it runs, and the endpoint and the proxy variables"],
  ["ENOTFOUND", unresolved],
  ["EAI_AGAIN", unresolved],
]);

/** `code` if it is safe to show; else "Error". */
export function safeCode(code: unknown): string {
  return typeof code === "string" && /^[A-Za-z0-9_.]{1,64}$/.test(code) ? code : "Error";
}

/** The failure of a request that got no response, or a broken one. */
export function connectionFailure(error: unknown): BucketFailure {
  const code = safeCode(errnoOf(error));
  const advice = unknownCaCodes.includes(code)
    ? "the object store's certificate is signed by an unknown CA; name the CA's PEM file in NODE_EXTRA_CA_CERTS"
    : undefined;
  return { status: undefined, code, advice };
}

/** Advice if a response's Date header shows that this machine's clock is wrong. */
export function clockSkewAdvice(date: string | undefined, nowMs: number): string | undefined {
  const offsetMs = Date.parse(date ?? "") - nowMs;
  return Number.isNaN(offsetMs) ? undefined : describeClockSkew(offsetMs);
}

/** The `store_unavailable` error of a failure. */
export function bucketError(failure: BucketFailure, op: string, key: string): CodedError {
  const pauseMs = overloadPauseMs(failure);
  const overload = pauseMs === undefined ? {} : { overloaded: true, pauseMs };
  const credentials = failure.isUnauthenticated ? { unauthenticated: true } : {};
  const fields = { op, key, answer: describe(failure), transient: !isRefusedFailure(failure), ...overload, ...credentials };
  const message = adviceFor(failure) ?? "the object store is unavailable";
  return new CodedError("store_unavailable", message, fields, { retryAfterMs: pauseMs || defaultPauseMs });
}

/** The result of a create-only write that failed without finding an object. Errors: `store_unavailable` if it cannot have been applied. */
export function failedCreate(error: unknown, failure: BucketFailure, key: string, signal: AbortSignal): CreateResult {
  if (signal.aborted) return { outcome: "unknown", detail: "timed out", refused: false };
  if (failure.isDamaged || isUnsent(error, failure)) throw bucketError(failure, "create", key);
  const pauseMs = overloadPauseMs(failure);
  const advice = adviceFor(failure);
  return {
    outcome: "unknown",
    detail: advice === undefined ? describe(failure) : `${advice} (${describe(failure)})`,
    refused: isRefusedFailure(failure),
    ...(pauseMs === undefined ? {} : { pauseMs: pauseMs || minPauseMs }),
  };
}

/** The error for a successful response that lacks something or contradicts the request. */
export function invalidResponse(op: string, key: string): CodedError {
  return new CodedError("store_unavailable", "the object store's response is invalid", { op, key, transient: true });
}

/** Throws `store_unavailable` if the store reports another MD5 than that of the upload, although it should have refused that. */
export function checkStoredMd5(sent: string | undefined, stored: string | undefined, key: string): void {
  if (sent === undefined || stored === undefined || sent === stored) return;
  throw new CodedError("store_unavailable", damageAdvice, { op: "put", key, transient: true });
}

function isUnsent(error: unknown, { status, code, isUnauthenticated }: BucketFailure): boolean {
  if (status !== undefined) return false;
  // Node reports the failures of all addresses of a host as one `AggregateError`.
  if (isUnauthenticated || error instanceof AggregateError || unknownCaCodes.includes(code) || unsentCode.test(code)) return true;
  return error instanceof Error && unsentMessages.some((pattern) => pattern.test(error.message));
}

function adviceFor({ status, code, advice, isDamaged }: BucketFailure): string | undefined {
  if (isDamaged) return damageAdvice;
  if (status === 407) return "the proxy requires authentication; put USER:PASSWORD@ into the URL in HTTPS_PROXY or HTTP_PROXY";
  return status === 429 ? throttlingAdvice : (advice ?? connectionAdvice.get(code));
}

function describe({ status, code }: BucketFailure): string {
  if (status === undefined) return code;
  return code === "Error" ? `HTTP ${status}` : `${status} ${code}`;
}

/** True if the store understood the request and refuses it. */
export function isRefusedFailure({ status, isUnauthenticated, isTransient, isRefused, isDamaged }: BucketFailure): boolean {
  if (isRefused) return true;
  if (status === undefined || isUnauthenticated || isTransient || isDamaged) return false;
  return status === 501 || (status >= 400 && status < 500 && ![404, 407, 408, 409, 410, 412, 425, 429, 499].includes(status));
}

/** The retry delay that an overloaded store requests; 0 if it specifies none, undefined if it is not overloaded. */
function overloadPauseMs({ status, retryAfter = "", date = "" }: BucketFailure): number | undefined {
  if (status !== 429 && status !== 503) return undefined;
  const pauseMs = /^\d{1,9}$/.test(retryAfter) ? Number(retryAfter) * 1000 : Date.parse(retryAfter) - Date.parse(date);
  return Number.isFinite(pauseMs) ? Math.max(0, pauseMs) : 0;
}

/** The message of a store's error, with the store's response. */
export function describeFailure({ message, fields }: CodedError): string {
  return typeof fields["answer"] === "string" ? `${message} (${fields["answer"]})` : message;
}
