import type { RpcMethod } from "./server-call.ts";

export interface DeadlineOptions {
  /** The deadline of a unary call whose client sets none, in milliseconds. Default 10 minutes. */
  readonly unaryDeadlineMs: number;
  /** The deadline of a streaming call, or one that copies a whole repository, whose client sets none, in milliseconds. Default 6 hours. */
  readonly streamDeadlineMs: number;
}

/** Unary methods that take as long as a clone. gitaly-backup sets no deadline for its calls. */
const copyingMethods: ReadonlySet<string> = new Set(
  ["BackupRepository", "RestoreRepository", "ReplicateRepository", "CreateFork", "CreateRepositoryFromURL", "FetchRemote"].map(
    (name) => `gitaly.RepositoryService/${name}`,
  ),
);

/** The timeout in milliseconds of a call whose client sets no deadline. */
export function defaultTimeoutOf({ name, type }: Pick<RpcMethod, "name" | "type">, options: DeadlineOptions): number {
  return type === "unary" && !copyingMethods.has(name) ? options.unaryDeadlineMs : options.streamDeadlineMs;
}

const unitMs: Readonly<Record<string, number>> = { H: 3_600_000, M: 60_000, S: 1000, m: 1, u: 1e-3, n: 1e-6 };

/** Parses the `grpc-timeout` header into milliseconds; undefined if it is malformed. */
export function parseGrpcTimeout(text: string): number | undefined {
  const [, digits = "", unit = ""] = /^(\d{1,8})([HMSmun])$/.exec(text) ?? [];
  const ms = unitMs[unit];
  return ms && Number(digits) * ms;
}
