import { type ByteString, CodedError } from "../../../base/index.ts";
import { resolveRevisions } from "../../../operations/read/index.ts";
import type { Timestamp__Output } from "../../../proto/gen/google/protobuf/Timestamp.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";

/** Like `resolveRevisions`, but undefined if a revision does not resolve. */
export async function findRevisions(
  version: RepositoryVersion,
  revisions: readonly ByteString[],
  signal: AbortSignal,
): Promise<ReadonlySet<ByteString> | undefined> {
  try {
    return await resolveRevisions(version, revisions, signal);
  } catch (error) {
    if (CodedError.is(error, "not_found")) return undefined;
    throw error;
  }
}

/** A request's commit time bounds, for a filter. */
export function timeLimits({ before, after }: { readonly before: Timestamp__Output | null; readonly after: Timestamp__Output | null }): {
  readonly beforeSeconds: number | undefined;
  readonly afterSeconds: number | undefined;
} {
  return { beforeSeconds: before ? Number(before.seconds) : undefined, afterSeconds: after ? Number(after.seconds) : undefined };
}

/** Maps the requests' order enum to walk orders. */
export const walkOrders = { NONE: undefined, TOPO: "topo", DATE: "date" } as const;
