import { CodedError } from "../../base/index.ts";
import { adoptOutcome, type ChangeDeps, type ChangeOptions, newTransaction } from "../commit/change-repository.ts";
import { withCommitTimeout } from "../commit/commit-timeout.ts";
import { contentDigest, type Generation } from "../records/generation.ts";
import { fillSlot } from "../records/slot.ts";
import { successor } from "../records/successor.ts";

/**
 * Writes a lease record after one that changed the protection or placement. A restore past a damaged newest record takes both from the one
 * before it, so no single record may be the only one that has them. Another writer's record serves as well.
 */
export async function repeatRecord(base: Generation, options: ChangeOptions, deps: ChangeDeps, signal: AbortSignal): Promise<void> {
  const transaction = { ...newTransaction({ kind: "lease", actor: "" }, options, deps), writtenAtMs: base.writtenAtMs };
  const record = deps.encode(successor(base, transaction, { sameAs: contentDigest(base) }));
  const fill = async (limited: AbortSignal) => adoptOutcome(await fillSlot(deps, record, limited), record.generation, deps);
  try {
    await withCommitTimeout({ clock: deps.clock, path: base.path, timeoutMs: options.commitTimeoutMs }, signal, fill);
  } catch (error) {
    // The change itself is in force, so its caller must not see a failure.
    if (!CodedError.is(error)) throw error;
  }
}
