import { CodedError } from "../../base/index.ts";
import type { StoreDeps } from "../../objectstore/index.ts";
import { type MoveTarget, readRecordedId, unopenedCopy, writeClusterId, writeMoveMark } from "../records/recorded-id.ts";
import { readCopyState } from "./copy-state.ts";
import { claimStore } from "./store-identity.ts";

/** What `activate` found: the mark of a move, a copy that was not served yet, or nothing to change. */
export type Activation = "move_undone" | "copy_served" | "unchanged";

/**
 * Checks that a store can be moved to the copy with this id, which is undefined for a new copy. Errors: `failed_precondition` if no node
 * has served the store, or if it was moved to another copy.
 */
export async function checkMovable(targetId: string | undefined, source: StoreDeps, signal: AbortSignal): Promise<void> {
  const fields = { store: source.store.description };
  const { id, movedTo } = (await readRecordedId(source.store, signal)) ?? {};
  if (id === undefined || (id === unopenedCopy && !(await readCopyState(source, signal))?.isProvisional)) {
    throw new CodedError(
      "failed_precondition",
      "no node has served the source, so there is nothing to move; copy it without --move",
      fields,
    );
  }
  if (movedTo && movedTo.clusterId !== targetId) {
    const message = `the source was moved to ${movedTo.description}; move that store, or undo the move with gitaly store activate FROM`;
    throw new CodedError("failed_precondition", message, fields);
  }
}

/** Marks the source as moved. After `fenceWaitMs`, no node acknowledges another write. Errors: those of `checkMovable`; `store_unavailable`. */
export async function markAsMoved(sourceId: string, target: MoveTarget, source: StoreDeps, signal: AbortSignal): Promise<void> {
  await checkMovable(target.clusterId, source, signal);
  // A provisional copy has no id to mark yet.
  if ((await readRecordedId(source.store, signal))?.id === unopenedCopy) await claimStore(source, signal);
  await writeMoveMark(source.store, sourceId, target, signal).catch((cause: unknown) => {
    if (!CodedError.is(cause)) throw cause;
    const message = `the source could not be marked as moved, which needs write access to it: ${cause.message}`;
    throw new CodedError(cause.code, message, cause.fields, { cause });
  });
}

/** Whether the source is marked as moved to the copy with this id. */
export async function isMovedTo(targetId: string, { store }: StoreDeps, signal: AbortSignal): Promise<boolean> {
  return (await readRecordedId(store, signal))?.movedTo?.clusterId === targetId;
}

/** Lets nodes serve a store that they would refuse. Errors: `failed_precondition` if it holds no cluster, or is an unfinished copy. */
export async function activate(deps: StoreDeps, signal: AbortSignal): Promise<Activation> {
  const { store } = deps;
  const recorded = await readRecordedId(store, signal);
  if (!recorded) throw new CodedError("failed_precondition", "the store holds no cluster", { store: store.description });
  if (recorded.movedTo) {
    await writeClusterId(store, recorded.id, signal);
    return "move_undone";
  }
  if (recorded.id !== unopenedCopy) return "unchanged";
  await claimStore(deps, signal);
  return "copy_served";
}
