import { noSymbolicRefs } from "../../refs/index.ts";
import { adoptOutcome, type ChangeDeps, type ChangeOptions, newTransaction } from "../commit/change-repository.ts";
import { withCommitTimeout } from "../commit/commit-timeout.ts";
import { basePastDamage } from "../commit/past-damage.ts";
import type { Generation } from "../records/generation.ts";
import { fillSlot } from "../records/slot.ts";
import { successor } from "../records/successor.ts";

/**
 * Writes a removal after a damaged newest record. Undefined if the newest record is not damaged, or no longer. Errors: `store_unavailable`,
 * `outcome_unknown`.
 */
export async function removePastDamage(
  path: string,
  actor: string,
  options: ChangeOptions,
  deps: ChangeDeps,
  signal: AbortSignal,
): Promise<Generation | undefined> {
  const { generation: base, isStandIn } = await basePastDamage(path, deps, signal);
  if (!base || !isStandIn) return undefined;
  const tombstone = { state: "deleted", inlineRefTable: new Uint8Array(), symbolicRefs: noSymbolicRefs, ancestors: [] } as const;
  const record = deps.encode(successor(base, newTransaction({ kind: "remove", actor }, options, deps), tombstone));
  const fill = async (limited: AbortSignal) => adoptOutcome(await fillSlot(deps, record, limited), record.generation, deps);
  const removed = await withCommitTimeout({ clock: deps.clock, path, timeoutMs: options.commitTimeoutMs }, signal, fill);
  if (removed) await deps.leases.outlastUnknownHolders(base, signal);
  return removed;
}
