import { CodedError, randomHex } from "../../base/index.ts";
import type { RefTables } from "../artifacts/ref-tables.ts";
import type { ReadLeases } from "../leases/read-leases.ts";
import type { Generation } from "../records/generation.ts";
import { idByteCount } from "../records/keys.ts";
import { fillSlot, type RecordEncoder, type SlotDeps, type SlotOutcome } from "../records/slot.ts";
import { type Content, successor, type Transaction } from "../records/successor.ts";
import { commitBlocker, type Incarnation } from "./commit-blocker.ts";
import { withCommitTimeout } from "./commit-timeout.ts";
import { basePastDamage } from "./past-damage.ts";

export interface ChangeOptions {
  /** The name of this node, which its records contain. */
  readonly writer: string;
  /** Timeout of a commit, in milliseconds. Default 60,000. */
  readonly commitTimeoutMs: number;
}

export interface ChangeDeps extends SlotDeps {
  readonly leases: ReadLeases;
  readonly refTables: RefTables;
  readonly encode: RecordEncoder;
}

/** A change to a repository other than a push. */
export interface ChangeRequest {
  readonly path: string;
  /** What the record says about the change. */
  readonly kind: string;
  readonly actor?: string;
  /**
   * The incarnation that the change is for, and the epoch of its uploads. Default: the incarnation of the newest generation, and no
   * uploads.
   */
  readonly incarnation?: Incarnation;
  /** Whether the change replaces all content, so that a stand-in for a damaged newest record can be its base. Default false. */
  readonly pastDamage?: boolean;
  /** Computes the new content; called again after each lost race. Undefined if there is nothing (left) to change. */
  readonly change: (base: Generation, signal: AbortSignal) => Partial<Content> | undefined | Promise<Partial<Content> | undefined>;
}

/** Writes a changed generation after the newest. Returns the newest one, and whether this call wrote it. */
export async function changeRepository(
  request: ChangeRequest,
  options: ChangeOptions,
  deps: ChangeDeps,
  signal: AbortSignal,
): Promise<{ readonly generation: Generation; readonly written: boolean }> {
  const limit = { clock: deps.clock, path: request.path, timeoutMs: options.commitTimeoutMs };
  const { standIn, ...result } = await withCommitTimeout(limit, signal, (limited) => writeChange(request, options, deps, limited));
  if (standIn) await deps.leases.outlastUnknownHolders(standIn, signal);
  return result;
}

/** `standIn` is set if the change was written past a damaged record. */
async function writeChange(
  request: ChangeRequest,
  options: ChangeOptions,
  deps: ChangeDeps,
  signal: AbortSignal,
): Promise<{ readonly generation: Generation; readonly written: boolean; readonly standIn?: Generation }> {
  const { path, kind, actor = "" } = request;
  let repoId = request.incarnation?.repoId;
  for (;;) {
    const { generation: base, isStandIn } = request.pastDamage
      ? await basePastDamage(path, deps, signal)
      : { generation: await deps.reader.newest(path, signal), isStandIn: false };
    if (!base || (repoId === undefined && base.state === "deleted")) {
      throw new CodedError("repository_not_found", "repository not found", { relativePath: path });
    }
    repoId ??= base.repoId;
    // Only a change with uploads can have an outdated epoch.
    const blocker = commitBlocker(request.incarnation ?? { repoId, gcEpoch: base.gcEpoch }, base);
    if (blocker) throw blocker;
    const changed = await request.change(base, signal);
    if (!changed) return { generation: base, written: false };
    const record = deps.encode(successor(base, newTransaction({ kind, actor }, options, deps), changed));
    const won = adoptOutcome(await fillSlot(deps, record, signal), record.generation, deps);
    if (won) return { generation: won, written: true, ...(isStandIn && { standIn: base }) };
  }
}

/** A transaction with a new id. */
export function newTransaction(
  change: Transaction["change"],
  { writer }: Pick<ChangeOptions, "writer">,
  { clock, random }: Pick<ChangeDeps, "clock" | "random">,
): Transaction {
  return { txid: randomHex(random, idByteCount), writer, writtenAtMs: clock.now(), change };
}

/** The written generation; undefined after a lost race. Errors: `outcome_unknown`; the reason why the record was refused. */
export function adoptOutcome(outcome: SlotOutcome, generation: Generation, { reader }: Pick<ChangeDeps, "reader">): Generation | undefined {
  switch (outcome.outcome) {
    case "won":
      reader.adopt(generation);
      return generation;
    case "lost":
      reader.adopt(outcome.record);
      return undefined;
    case "refused":
      throw outcome.error;
    case "unresolved":
      throw new CodedError(
        "outcome_unknown",
        "outcome unknown: the object store did not confirm the change; check before you retry",
        { relativePath: generation.path, generation: generation.n },
        { cause: outcome.error },
      );
  }
}
