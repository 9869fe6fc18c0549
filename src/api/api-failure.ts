import { type Code, CodedError } from "../base/index.ts";
import type { WebAnswer } from "../web/index.ts";
import { jsonAnswer } from "./json-answer.ts";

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

interface FailureOptions {
  /** The field `precise_code`. Default: the same as the field `code`. */
  readonly code?: Code;
  /** Further fields of the answer, beside the message. */
  readonly details?: Readonly<Record<string, unknown>>;
  readonly headers?: Readonly<Record<string, string>>;
}

/** A request that the API refuses. Its message and all its fields are in the answer. */
export class ApiFailure extends CodedError {
  readonly status: number;
  readonly options: FailureOptions;

  /** `message` says what to do. */
  constructor(status: number, message: string, options: FailureOptions = {}) {
    super(options.code ?? codeOf(status), message, options.details);
    this.status = status;
    this.options = options;
  }

  /** The answer to the request. */
  get answer(): WebAnswer {
    const { status, options, code, message } = this;
    return jsonAnswer(
      { error: { code: codeOf(status), precise_code: code, message, ...options.details } },
      { status, ...(options.headers && { headers: options.headers }) },
    );
  }
}

function codeOf(status: number): Code {
  return codes[status] ?? "internal";
}
