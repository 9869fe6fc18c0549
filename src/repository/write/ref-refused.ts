import { CodedError, displayText } from "../../base/index.ts";
import { outcomeUnknownError } from "../../git/index.ts";
import { isZeroOid, type RefProblem, type RefResult, type RefUpdate, refNameExcess } from "../../refs/index.ts";

/** A ref cannot get its new value. */
export class RefRefused extends CodedError {
  readonly problem: RefProblem;
  readonly update: RefUpdate;
  /** The value that the ref has, if that is known. */
  readonly actualOid: string | undefined;

  constructor(
    problem: RefProblem,
    update: RefUpdate,
    { reason, actualOid }: { readonly reason?: string; readonly actualOid?: string } = {},
  ) {
    super("conflict", "the ref cannot be written", { ref: update.ref, problem, reason });
    this.problem = problem;
    this.update = update;
    this.actualOid = actualOid;
  }
}

/**
 * Throws unless all updates of an atomic write succeeded. Errors: `RefRefused`, a rejection's own such as `HooksRefused`, `outcome_unknown`,
 * `failed_precondition` if the rules of a branch forbid its update.
 */
export function checkMoved(updates: readonly RefUpdate[], results: readonly RefResult[]): void {
  if (results.some(({ status }) => status === "unknown")) throw outcomeUnknownError();
  for (const [index, result] of results.entries()) {
    if (result.status !== "rejected" || result.problem === "atomic") continue;
    if (result.problem === "forbidden") {
      throw new CodedError("failed_precondition", `${result.reason} (${displayText(result.ref)})`, { ref: result.ref });
    }
    throw result.error ?? new RefRefused(result.problem, updates[index] as RefUpdate, { reason: result.reason });
  }
  if (results.some(({ status }) => status !== "ok")) throw new CodedError("internal", "an atomic write was rejected without a cause");
}

/** Checks the name of a ref that an update creates, as a push does. Errors: `limit_exceeded`. */
export function checkNewName({ ref, oldOid, newOid }: RefUpdate): void {
  const excess = isZeroOid(oldOid) && !isZeroOid(newOid) ? refNameExcess(ref) : undefined;
  if (excess !== undefined) throw new CodedError("limit_exceeded", excess, { ref: ref.slice(0, 200) });
}
