import { type Clock, type Code, CodedError } from "../../../base/index.ts";
import { explainError } from "../../errors.ts";
import { type ImportDeps, type ImportJob, type ImportOptions, importRepository } from "./import-repository.ts";
import { failedOutcome, type Outcome, type Tally } from "./outcome.ts";
import type { SourceRefs } from "./source-refs.ts";
import type { Target } from "./target.ts";

export type JobDeps = Omit<ImportDeps, "tally">;

/**
 * Imports one repository, and retries after transient errors. If that fails, removes the repository if it has created it. After an
 * interruption or the loss of the node, the repository stays for the next import to resume.
 */
export async function importJob(job: ImportJob, options: ImportOptions, deps: JobDeps, signal: AbortSignal): Promise<Outcome> {
  const tally: Tally = { changedRefs: 0, copiedLfsObjects: 0 };
  const attempt = () => importRepository(job, options, { ...deps, tally }, signal);
  const outcome = await withRetries(attempt, deps.git.clock, signal).catch((error: unknown): Outcome => {
    if (signal.aborted || isNodeLost(error)) throw error;
    return { ...failedOutcome(failureReason(error)), changedRefs: tally.changedRefs, copiedLfsObjects: tally.copiedLfsObjects };
  });
  if (outcome.result !== "failed" || !tally.createdFrom) return outcome;
  const reason = await removeCreated(job, tally.createdFrom, deps.target, signal);
  if (reason === undefined) return { ...outcome, changedRefs: 0, copiedLfsObjects: 0 };
  return { ...outcome, problems: [...outcome.problems, { ref: undefined, reason }] };
}

/** Whether an error concerns all repositories of an import. */
export function isNodeLost(error: unknown): boolean {
  return CodedError.is(error, "node_unavailable") || CodedError.is(error, "redirect_exhausted");
}

const othersHaveWritten = "the incomplete repository stays, because others have written to it";

/** Removes a repository, unless somebody else has pushed to it. Returns why it stays, if it does. */
async function removeCreated(
  { relativePath }: ImportJob,
  source: SourceRefs,
  target: Target,
  signal: AbortSignal,
): Promise<string | undefined> {
  try {
    const current = await target.read(relativePath, signal);
    if (!current) return undefined;
    const hasOtherWrites = [...current.refs].some(([ref, oid]) => source.refs.get(ref) !== oid);
    if (hasOtherWrites) return othersHaveWritten;
    await target.removeUnchanged(relativePath, current, signal);
    return undefined;
  } catch (error) {
    signal.throwIfAborted();
    if (CodedError.is(error, "failed_precondition")) return othersHaveWritten;
    if (CodedError.is(error, "not_built_yet")) {
      return "the incomplete repository stays, because the node runs an earlier release; import again, or run gitaly repo rm";
    }
    return `the incomplete repository could not be removed; import again, or run gitaly repo rm: ${failureReason(error)}`;
  }
}

function failureReason(error: unknown): string {
  return (explainError(error, undefined).lines[0] ?? "").replace(/^gitaly: /, "");
}

/** Transient errors: a node restart, a busy object store, a lost write race. */
const transientCodes: readonly Code[] = ["node_unavailable", "redirect_exhausted", "outcome_unknown", "store_unavailable", "conflict"];
const backoffsMs = [500, 2000, 8000];

/** Runs `work` up to four times while it fails with a transient error. Each attempt must read the current state again. */
async function withRetries<T>(work: () => Promise<T>, clock: Clock, signal: AbortSignal): Promise<T> {
  for (const backoffMs of backoffsMs) {
    try {
      return await work();
    } catch (error) {
      signal.throwIfAborted();
      const isTransient = CodedError.is(error) && (transientCodes.includes(error.code) || error.retryAfterMs !== undefined);
      if (!isTransient) throw error;
      await clock.sleep(Math.max(backoffMs, Math.min(error.retryAfterMs ?? 0, 30_000)), signal);
    }
  }
  return await work();
}
