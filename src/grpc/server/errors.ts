import type { OutgoingHttpHeaders } from "node:http2";
import { status } from "@grpc/grpc-js";
import { type Code, CodedError, type Fields, unwrapSuppressed } from "../../base/index.ts";
import type { LimitError } from "../../proto/gen/gitaly/LimitError.ts";
import type { RedirectError } from "../../proto/gen/gitaly_gossip/v1/RedirectError.ts";
import type { RetryInfo } from "../../proto/gen/google/rpc/RetryInfo.ts";
import type { Status } from "../../proto/gen/google/rpc/Status.ts";
import { messageCodec } from "../../proto/index.ts";

const special: Partial<Record<status, string>> = { [status.OK]: "OK", [status.CANCELLED]: "Canceled" };
const names = new Map(
  Object.values(status)
    .filter((code) => typeof code === "number")
    .map((code) => [code, special[code] ?? toPascalCase(status[code])]),
);

/** The status that ends a call. */
export interface CallStatus {
  readonly code: status;
  readonly message: string;
  /** The full message name and the encoding of each detail. */
  readonly details: readonly { readonly type: string; readonly bytes: Uint8Array }[];
}

const statusOf: Readonly<Record<Code, status>> = {
  invalid_argument: status.INVALID_ARGUMENT,
  invalid_path: status.INVALID_ARGUMENT,
  protocol_error: status.INVALID_ARGUMENT,
  repository_not_found: status.NOT_FOUND,
  not_found: status.NOT_FOUND,
  repository_exists: status.ALREADY_EXISTS,
  already_exists: status.ALREADY_EXISTS,
  failed_precondition: status.FAILED_PRECONDITION,
  store_refuses_writes: status.FAILED_PRECONDITION,
  git_failed: status.FAILED_PRECONDITION,
  bad_config: status.FAILED_PRECONDITION,
  data_dir_in_use: status.FAILED_PRECONDITION,
  cluster_mismatch: status.FAILED_PRECONDITION,
  conflict: status.ABORTED,
  // Not UNAVAILABLE, which clients retry automatically.
  outcome_unknown: status.ABORTED,
  corrupt: status.DATA_LOSS,
  artifact_missing: status.DATA_LOSS,
  store_unavailable: status.UNAVAILABLE,
  database_unavailable: status.UNAVAILABLE,
  node_unavailable: status.UNAVAILABLE,
  redirect_exhausted: status.UNAVAILABLE,
  limit_exceeded: status.RESOURCE_EXHAUSTED,
  deadline_exceeded: status.DEADLINE_EXCEEDED,
  cancelled: status.CANCELLED,
  unauthenticated: status.UNAUTHENTICATED,
  permission_denied: status.PERMISSION_DENIED,
  not_built_yet: status.UNIMPLEMENTED,
  write_inside_read_only_transaction: status.INTERNAL,
  internal: status.INTERNAL,
};

/** Generic codes that may only wrap another error. The client gets a more specific code from the cause chain instead. */
const genericCodes: ReadonlySet<Code> = new Set(["internal", "invalid_argument", "failed_precondition", "git_failed", "protocol_error"]);

const maxMessageBytes = 1024;
/** Keeps the base64 form below 8 KiB. Clients refuse trailers that are much longer. */
const maxDetailsBytes = 6 * 1024 - 12;
const defaultRetryMs = 1000;

const statusCodec = messageCodec<Status, object>("google.rpc.Status");
const limitCodec = messageCodec<LimitError, object>("gitaly.LimitError");
const retryCodec = messageCodec<RetryInfo, object>("google.rpc.RetryInfo");
const redirectCodec = messageCodec<RedirectError, object>("gitaly_gossip.v1.RedirectError");

/** Redirects a call: the status carries the owners of the repository. */
export class RedirectStatus extends Error {
  readonly redirect: RedirectError;

  constructor(message: string, redirect: RedirectError) {
    super(message);
    this.redirect = redirect;
  }
}

/** The status with which another member failed a relayed call. Its details travel in the call's trailers. */
export class RelayedStatus extends Error {
  readonly code: status;

  constructor(code: status, message: string) {
    super(message);
    this.code = code;
  }
}

/** An error that carries one of Gitaly's structured error details. */
export class DetailedError extends CodedError {
  readonly detail: { readonly type: string; readonly message: object };

  /** `type` is the full name of the message. */
  constructor(code: Code, message: string, detail: DetailedError["detail"], fields: Fields = {}) {
    super(code, message, fields);
    this.detail = detail;
  }
}

/** Converts an error to the status that ends its call. Messages of unknown errors are hidden from the client. */
export function callStatusOf(error: unknown, correlationId: string): CallStatus {
  if (error instanceof RedirectStatus) {
    const details = [{ type: "gitaly_gossip.v1.RedirectError", bytes: encodeRedirect(error.redirect) }];
    return { code: status.FAILED_PRECONDITION, message: sanitizeMessage(error.message), details };
  }
  if (error instanceof RelayedStatus) return { code: error.code, message: sanitizeMessage(error.message, true), details: [] };
  const coded = decisiveError(error);
  if (!coded) return { code: status.INTERNAL, message: `internal error, correlation id ${correlationId}`, details: [] };
  const code = statusOf[coded.code];
  // A detailed error may contain a hook's verbatim output, so its line breaks are preserved.
  const message = sanitizeMessage(coded.message, coded instanceof DetailedError);
  if (coded instanceof DetailedError) {
    const { type, message: content } = coded.detail;
    return { code, message, details: [{ type, bytes: messageCodec<object, object>(type).encode(content) }] };
  }
  const retryMs = coded.retryAfterMs ?? defaultRetryMs;
  const delay = { seconds: Math.floor(retryMs / 1000), nanos: Math.round((retryMs % 1000) * 1e6) };
  if (code === status.UNAVAILABLE) {
    return { code, message, details: [{ type: "google.rpc.RetryInfo", bytes: retryCodec.encode({ retryDelay: delay }) }] };
  }
  if (code === status.RESOURCE_EXHAUSTED) {
    const bytes = limitCodec.encode({ errorMessage: message, retryAfter: delay });
    return { code, message, details: [{ type: "gitaly.LimitError", bytes }] };
  }
  return { code, message, details: [] };
}

/** Encodes as many owners as fit beside the rest of the status. The first one always fits. */
function encodeRedirect({ owners = [], ...rest }: RedirectError): Uint8Array {
  const budget = maxDetailsBytes - maxMessageBytes - 256;
  for (let count = owners.length; ; count--) {
    const bytes = redirectCodec.encode({ ...rest, owners: owners.slice(0, count) });
    if (bytes.length <= budget || count <= 1) return bytes;
  }
}

/** The trailers that carry a call's status. */
export function statusTrailers({ code, message, details }: CallStatus): OutgoingHttpHeaders {
  const trailers = { "grpc-status": code, "grpc-message": encodeURI(message) };
  if (details.length === 0) return trailers;
  const anys = details.map(({ type, bytes }) => ({ type_url: `type.googleapis.com/${type}`, value: Buffer.from(bytes) }));
  const encoded = statusCodec.encode({ code, message, details: anys });
  return encoded.length > maxDetailsBytes ? trailers : { ...trailers, "grpc-status-details-bin": encoded.toString("base64") };
}

/** The error in the chain of causes whose code the client gets. */
export function decisiveError(error: unknown): CodedError | undefined {
  const chain: CodedError[] = [];
  for (let at = unwrapSuppressed(error), depth = 0; at instanceof Error && depth < 8; at = at.cause, depth++) {
    if (CodedError.is(at)) chain.push(at);
  }
  // Both have the same status, and the outer error explains why git failed.
  if (chain.at(-1)?.code === "git_failed" && chain.at(-2)?.code === "failed_precondition") chain.pop();
  return chain.find(({ code }) => code === "outcome_unknown") ?? chain.find(({ code }) => !genericCodes.has(code)) ?? chain.at(-1);
}

/** Makes the message well-formed, joins its lines unless `keepsLines` is set, and truncates it to fit a percent-encoded header. */
function sanitizeMessage(message: string, keepsLines = false): string {
  const line = message.toWellFormed().replaceAll(keepsLines ? /[^\P{Cc}\n]+/gu : /\p{Cc}+/gu, " ");
  if (Buffer.byteLength(line) <= maxMessageBytes) return line;
  return `${Buffer.from(line)
    .subarray(0, maxMessageBytes)
    .toString("utf8")
    .replace(/\ufffd+$/u, "")}…`;
}

/** Formats a status code as gRPC servers do in logs and metrics, for example `NotFound`. */
export function codeName(code: status): string {
  return names.get(code) ?? "Unknown";
}

function toPascalCase(constant: string): string {
  return constant
    .split("_")
    .map((word) => word.charAt(0) + word.slice(1).toLowerCase())
    .join("");
}
