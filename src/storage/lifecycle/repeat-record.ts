import { CodedError } from "../../base/index.ts";
import type { Logger } from "../../observability/index.ts";
import type { ChangeDeps, ChangeOptions } from "../commit/change-repository.ts";
import { withCommitTimeout } from "../commit/commit-timeout.ts";
import { writeLeaseRecord } from "../commit/leased-reads.ts";
import type { Generation } from "../records/generation.ts";

/** Whether the record is itself a change of the protection or placement. While it is the newest, nothing repeats it. */
export function changesRules({ change }: Generation): boolean {
  return change?.kind === "set protection" || change?.kind === "set placement";
}

/**
 * Writes a lease record after one that changed the protection or placement. A restore past a damaged newest record takes both from the one
 * before it, so no single record may be the only one that has them. Another writer's record serves as well.
 */
export async function repeatRecord(
  base: Generation,
  options: ChangeOptions,
  deps: ChangeDeps & { readonly logger: Logger },
  signal: AbortSignal,
): Promise<void> {
  const fill = (limited: AbortSignal) => writeLeaseRecord(base, options, deps, limited);
  try {
    await withCommitTimeout({ clock: deps.clock, path: base.path, timeoutMs: options.commitTimeoutMs }, signal, fill);
  } catch (error) {
    // The change itself is in force, so its caller must not see a failure.
    if (!CodedError.is(error)) throw error;
    deps.logger.warn("a new protection or placement has only one record until the next write, and would not survive damage to it", {
      relativePath: base.path,
      generation: base.n,
      error,
    });
  }
}
