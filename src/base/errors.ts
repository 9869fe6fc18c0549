/** The kind of an error, as a closed set. Callers and tests decide by the code, never by the message. */
export type Code =
  /** The caller's input is wrong; the same call will always fail. */
  | "invalid_argument"
  /** A relative path breaks the rules for repository names. */
  | "invalid_path"
  /** The named repository does not exist. */
  | "repository_not_found"
  /** The named repository exists already. */
  | "repository_exists"
  /** A resource other than a repository already exists. */
  | "already_exists"
  /** A resource other than a repository is missing. */
  | "not_found"
  /** The state of the system forbids the call until someone changes it. */
  | "failed_precondition"
  /** The object store was moved, or failed the node's start-up self-test for writes. Reads still work. */
  | "store_refuses_writes"
  /** A concurrent writer won. Retry from the newest state. */
  | "conflict"
  /** The write may or may not have been applied. Fetch and compare. */
  | "outcome_unknown"
  /** A stored artifact or record does not match its name or digest. */
  | "corrupt"
  /** The store has lost an artifact that a manifest names. */
  | "artifact_missing"
  /** The object store cannot be reached or returns errors. */
  | "store_unavailable"
  /** PostgreSQL cannot be reached, or every server that could respond is over its budget. */
  | "database_unavailable"
  /** The node is starting or stopping and cannot serve. */
  | "node_unavailable"
  /** No owner of the repository responded, or there were too many redirects. */
  | "redirect_exhausted"
  /** A limit on size, count, nesting, concurrency or disk space is reached. */
  | "limit_exceeded"
  /** A deadline passed. */
  | "deadline_exceeded"
  /** The caller cancelled or disconnected. */
  | "cancelled"
  /** The credentials are missing or malformed. */
  | "unauthenticated"
  /** The credentials do not allow this. */
  | "permission_denied"
  /** A peer violated the protocol. */
  | "protocol_error"
  /** A git process failed. */
  | "git_failed"
  /** A key, flag or file of the configuration is wrong. */
  | "bad_config"
  /** Another process uses the data directory. */
  | "data_dir_in_use"
  /** The peer belongs to another cluster, or does not share its keys or versions. */
  | "cluster_mismatch"
  /** A write was attempted inside a transaction that runs on a replica. */
  | "write_inside_read_only_transaction"
  /** The documentation describes this feature, but it is not implemented yet. */
  | "not_built_yet"
  /** A defect in this program. */
  | "internal";

export type Fields = Readonly<Record<string, unknown>>;

const brand = Symbol.for("gitaly-gossip.CodedError");

/** An error with a code. `message` is constant per call site; everything that varies goes in `fields`. */
export class CodedError extends Error {
  readonly code: Code;
  readonly fields: Fields;
  /** Milliseconds after which the caller may retry; undefined if a retry cannot help. */
  readonly retryAfterMs: number | undefined;
  readonly [brand] = true;

  constructor(code: Code, message: string, fields: Fields = {}, options: ErrorOptions & { retryAfterMs?: number } = {}) {
    super(message, options);
    this.name = "CodedError";
    this.code = code;
    this.fields = fields;
    this.retryAfterMs = options.retryAfterMs;
  }

  /** Reports whether `value` is a CodedError, even from another copy of this package. If `code` is given, it must match. */
  static is(value: unknown, code?: Code): value is CodedError {
    return value instanceof Error && brand in value && (code === undefined || (value as CodedError).code === code);
  }
}

/** The errno name (`ENOENT`) of a platform error; undefined for any other value. */
export function errnoOf(error: unknown): string | undefined {
  if (!(error instanceof Error)) return undefined;
  const code = (error as NodeJS.ErrnoException).code;
  return typeof code === "string" ? code : undefined;
}

/** If a disposal failed while another error was in flight, the disposal's error; `await using` wraps the two. Else `error` itself. */
export function unwrapSuppressed(error: unknown): unknown {
  return error instanceof Error && error.name === "SuppressedError" && "error" in error ? error.error : error;
}
