import { type Caller, type Clock, CodedError, displayText, type KnownRepository } from "../../base/index.ts";
import type { Counter, Logger, Metrics } from "../../observability/index.ts";
import { AuditFile } from "./audit-file.ts";

/** One requested ref update. */
interface AuditedRef {
  readonly ref: string;
  /** The ref that moves, if `ref` is symbolic. */
  readonly target?: string | undefined;
  readonly old: string;
  readonly new: string;
  /** Why it did not change; undefined if it did. */
  readonly reason?: string | undefined;
}

/** A decision about a request, or a change. */
export interface AuditEvent {
  readonly access: "read" | "write";
  readonly caller: Caller;
  readonly repository?: KnownRepository | undefined;
  /** Undefined if the request was granted. */
  readonly error?: unknown;
  readonly refs?: readonly AuditedRef[];
  /** What else changed, such as the new HEAD. */
  readonly details?: Readonly<Record<string, string | number | undefined>>;
}

/** Records who did what. */
export interface AuditLog {
  write(event: AuditEvent): void;
}

export interface AuditLogOptions {
  /** Undefined: no separate audit file. */
  readonly file: string | undefined;
  /** Whether the lines also go to the node's log. */
  readonly log: boolean;
  readonly node: string;
  /** Secrets to redact if they are sent as a user name by mistake. */
  readonly secrets: readonly string[];
}

export interface AuditLogDeps {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly metrics: Metrics;
}

const maxRefs = 100;
const maxTextLength = 500;
/** After these errors, the outcome of a write is unknown. */
const unknownOutcomeCodes: ReadonlySet<string> = new Set([
  "cancelled",
  "deadline_exceeded",
  "node_unavailable",
  "outcome_unknown",
  "internal",
]);

/** Writes a line of JSON for each event, into a file or the node's log. If the file cannot be written, the lines go to the node's log as errors. */
export class FileAuditLog implements AuditLog, Disposable {
  readonly #options: AuditLogOptions;
  readonly #deps: AuditLogDeps;
  readonly #file: AuditFile | undefined;
  readonly #failures: Counter;
  #lastError: unknown;

  /** Errors: `bad_config` if the file cannot be written. */
  constructor(options: AuditLogOptions, deps: AuditLogDeps) {
    this.#options = options;
    this.#deps = deps;
    this.#file = options.file === undefined ? undefined : new AuditFile(options.file, deps.clock);
    this.#failures = deps.metrics.counter(
      "gitaly_cluster_audit_failures_total",
      "Audit log lines written to the node's log because the audit file was not writable",
    );
  }

  /** Why the last line could not be written to the file; undefined if it was. */
  get lastError(): unknown {
    return this.#lastError;
  }

  write(event: AuditEvent): void {
    const { clock, logger } = this.#deps;
    const line = { time: new Date(clock.now()).toISOString(), node: this.#options.node, ...this.#fieldsOf(event) };
    if (this.#options.log) logger.info("audit", { audit: line });
    try {
      this.#file?.write(JSON.stringify(line));
      this.#lastError = undefined;
    } catch (error) {
      this.#lastError = error;
      this.#failures.add();
      logger.error("the audit log cannot be written", { error, audit: line });
    }
  }

  /** Reopens the file after log rotation. */
  reopen(): void {
    this.#file?.reopen();
  }

  [Symbol.dispose](): void {
    this.#file?.[Symbol.dispose]();
  }

  #fieldsOf({ access, caller, repository, error, refs, details }: AuditEvent): object {
    return {
      action: caller.action,
      access,
      result: resultOf(access, error, refs),
      ...(error === undefined ? {} : CodedError.is(error) ? { code: error.code, reason: truncate(error.message) } : { code: "internal" }),
      user: this.#isSecret(caller.user) ? "***" : truncate(caller.user),
      gl_id: caller.glId,
      gl_repository: caller.glRepository,
      protocol: caller.protocol,
      address: caller.address,
      correlation_id: caller.correlationId,
      storage: repository?.storageName,
      repository: repository?.relativePath,
      repository_id: repository?.id,
      ...details,
      ...(refs && { refs: refs.slice(0, maxRefs).map(formatRef), refs_total: refs.length }),
    };
  }

  #isSecret(user: string): boolean {
    return /gitaly-token-/.test(user) || this.#options.secrets.includes(user);
  }
}

function resultOf(access: AuditEvent["access"], error: unknown, refs: AuditEvent["refs"]): "ok" | "refused" | "unknown" {
  if (error !== undefined)
    return access === "write" && (!CodedError.is(error) || unknownOutcomeCodes.has(error.code)) ? "unknown" : "refused";
  return refs && refs.length > 0 && refs.every(({ reason }) => reason !== undefined) ? "refused" : "ok";
}

function formatRef({ ref, target, reason, ...ids }: AuditedRef): AuditedRef {
  return {
    ref: truncate(displayText(ref)),
    ...(target && { target: truncate(displayText(target)) }),
    ...ids,
    ...(reason === undefined ? {} : { reason: truncate(reason) }),
  };
}

function truncate(text: string): string {
  return text.length > maxTextLength ? `${text.slice(0, maxTextLength)}…` : text;
}
