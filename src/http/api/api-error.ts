import { type Code, CodedError } from "../../base/index.ts";
import type { WebResponse } from "../site/index.ts";
import { jsonResponse } from "./json-response.ts";

/** The field `code` follows from the status alone, and released clients depend on that. */
const codes: Readonly<Record<number, Code>> = {
  400: "invalid_argument",
  401: "unauthenticated",
  403: "permission_denied",
  404: "not_found",
  405: "invalid_argument",
  409: "conflict",
  413: "limit_exceeded",
  415: "invalid_argument",
  416: "invalid_argument",
  429: "limit_exceeded",
  503: "node_unavailable",
  504: "deadline_exceeded",
};

interface ApiErrorOptions {
  /** The field `precise_code`. Default: the same as the field `code`. */
  readonly code?: Code;
  /** Additional fields of the error response, beside the message. */
  readonly details?: Readonly<Record<string, unknown>>;
  readonly headers?: Readonly<Record<string, string>>;
}

/** An API error. Its message and all its fields are sent to the client. */
export class ApiError extends CodedError {
  readonly status: number;
  readonly options: ApiErrorOptions;

  /** `message` says what to do. */
  constructor(status: number, message: string, options: ApiErrorOptions = {}) {
    super(options.code ?? codeOf(status), message, options.details);
    this.status = status;
    this.options = options;
  }

  get response(): WebResponse {
    const { status, options, code, message } = this;
    return jsonResponse(
      { error: { code: codeOf(status), precise_code: code, message, ...options.details } },
      { status, ...(options.headers && { headers: options.headers }) },
    );
  }
}

function codeOf(status: number): Code {
  return codes[status] ?? "internal";
}
