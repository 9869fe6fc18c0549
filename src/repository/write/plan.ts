import { type ByteString, mapInSlices, runInSlices } from "../../base/index.ts";
import { type PushOutcome, unknownOutcome } from "../../git/index.ts";
import {
  atomicFailure,
  badName,
  hiddenRefMatcher,
  isRefName,
  isZeroOid,
  otherRejection,
  type RefResult,
  type RefSnapshot,
  type RefUpdate,
  type Rejection,
  refNameExcess,
  repeatedRefs,
} from "../../refs/index.ts";
import { originRules, type WriteRequest } from "./write-request.ts";

/** Batching a write with more commands would save little. */
const maxBatchedCommands = 100;

/** One command of a write. The first check that fails sets `refusal`. */
interface PlannedChange extends RefUpdate {
  readonly isDelete: boolean;
  /** It deletes a ref that neither the client nor the repository has: nothing changes, and the result is `ok`. */
  readonly isNoop: boolean;
  refusal: Rejection | undefined;
  peeledOid?: string;
}

/** The commands of a write, and what the checks have found so far. */
export class Plan {
  readonly changes: readonly PlannedChange[];
  /** Whether the write may share a batch with others. The size of its pack may still keep it out. */
  readonly mayBatch: boolean;
  readonly #atomic: boolean;
  #unpackError: string | undefined;

  private constructor(changes: readonly PlannedChange[], { refs, head }: RefSnapshot, { origin, atomic }: Omit<WriteRequest, "pack">) {
    this.changes = changes;
    this.#atomic = atomic;
    const { checks, setsHead } = originRules[origin];
    const isPlain = checks === "strict" && changes.length <= maxBatchedCommands && this.pending.length === changes.length;
    // One write that leaves HEAD alone makes its whole batch do so. That batch must not be the one that brings the first branch.
    const mayPrecedeFirstBranch = !refs.get(head) || changes.some(({ isDelete }) => isDelete);
    this.mayBatch = isPlain && (setsHead || !mayPrecedeFirstBranch) && changes.some(({ isDelete }) => !isDelete);
  }

  /** Checks the commands as far as that is possible without their objects. `hideRefs` are values of `transfer.hideRefs`. */
  static async of(base: RefSnapshot, request: Omit<WriteRequest, "pack">, hideRefs: readonly ByteString[] = []): Promise<Plan> {
    const { checks, receivePackRules } = originRules[request.origin];
    const isHidden = hiddenRefMatcher(hideRefs);
    const repeated = await runInSlices(repeatedRefs(request.commands));
    const refusalOf = (ref: ByteString, isDelete: boolean): Rejection | undefined => {
      // Refs that exist, here or in imported history, keep their names.
      const excess = checks === "lenient" || isDelete ? undefined : refNameExcess(ref);
      if (excess !== undefined && !base.refs.get(ref)) return { ...badName, reason: `${badName.reason}: ${excess}` };
      if (!isRefName(ref, isDelete)) return badName;
      if (repeated.has(ref)) return otherRejection("multiple updates for ref not allowed");
      if (isHidden?.(ref) || (!isDelete && isHidden?.(base.symbolicRefs.get(ref) ?? ref)))
        return otherRejection(isDelete ? "deny deleting a hidden ref" : "deny updating a hidden ref");
      const deletesHead = isDelete && ref === base.head && base.refs.get(ref);
      return receivePackRules && deletesHead ? otherRejection("deletion of the current branch prohibited") : undefined;
    };
    const changes = await mapInSlices(request.commands, ({ ref, oldOid, newOid }): PlannedChange => {
      const isDelete = isZeroOid(newOid);
      const refusal = refusalOf(ref, isDelete);
      return { ref, oldOid, newOid, isDelete, refusal, isNoop: !refusal && isDelete && isZeroOid(oldOid) && !base.refs.get(ref) };
    });
    return new Plan(changes, base, request);
  }

  /** The changes that are still to be committed. */
  get pending(): PlannedChange[] {
    return this.changes.filter(({ refusal, isNoop }) => !refusal && !isNoop);
  }

  /** The pending changes as commands. */
  commands(): Promise<RefUpdate[]> {
    return mapInSlices(this.pending, ({ ref, oldOid, newOid, peeledOid }) => ({ ref, oldOid, newOid, ...(peeledOid && { peeledOid }) }));
  }

  /** Refuses all refs too, because some clients show only per-ref results. */
  refusePack(rejection: Rejection): void {
    this.#unpackError = rejection.reason;
    for (const change of this.changes) change.refusal ??= rejection;
  }

  /** In an atomic write, one refused command refuses all others. */
  spreadRefusals(): void {
    if (this.#atomic && this.changes.some(({ refusal }) => refusal)) for (const change of this.changes) change.refusal ??= atomicFailure;
  }

  /** `committed` are the results of the pending changes. */
  outcome(committed: readonly RefResult[]): PushOutcome {
    let next = 0;
    const hasFailed = this.#atomic && committed.some(({ status }) => status === "rejected");
    const results = this.changes.map(({ ref, refusal, isNoop }): RefResult => {
      if (refusal) return { ref, status: "rejected", ...refusal };
      if (isNoop) return hasFailed ? { ref, status: "rejected", ...atomicFailure } : { ref, status: "ok" };
      const result = committed[next++];
      return result?.ref === ref && result.status !== "unknown" ? result : { ref, status: "unknown", reason: unknownOutcome };
    });
    return { unpackError: this.#unpackError, results };
  }
}
