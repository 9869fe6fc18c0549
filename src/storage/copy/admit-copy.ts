import { CodedError } from "../../base/index.ts";
import type { StoreDeps } from "../../objectstore/index.ts";
import { readCopyHistory } from "./copy-state.ts";
import type { UnservedCopy } from "./store-identity.ts";

/** A copy counts as a backup once it has had this many updates, over at least this time. */
const backupUpdates = 2;
const backupAgeMs = 20 * 3_600_000;
/** Allows for the difference between the clocks of a node and the store. */
const clockMarginMs = 2 * 60_000;

/** What a node on a provisional copy logs, and shows in its status. */
export const provisionalWarning =
  "the object store is a copy that no client has written to, and the first write ends its use as a backup; " +
  "if it is one, stop the nodes now, and remove any file moved-from from their data directories; " +
  "after a move, write to it or run gitaly store activate STORE to resume maintenance";

/** What a node's data directory says about the source of a copy. */
export interface SourceMemory {
  readonly hasServed: boolean;
  /** When the node last served the source, at most a minute early; undefined if it has not. */
  readonly servedAtMs: number | undefined;
}

/**
 * Decides how a node opens a copy. The result of a restore or of `--move` is served for good. Any other copy may be a backup, so it is
 * provisional at most. Errors: `failed_precondition` for a backup that the node has evidently not moved to; `store_unavailable`.
 */
export async function admitCopy(
  { state }: UnservedCopy,
  { hasServed, servedAtMs = 0 }: SourceMemory,
  deps: StoreDeps,
  signal: AbortSignal,
): Promise<"served" | "provisional"> {
  if (state.isMove) return "served";
  if (state.isProvisional) return "provisional";
  const { updates, firstFinishedAtMs, lastFinishedAtMs } = await readCopyHistory(state, deps, signal);
  if (state.isRestore && updates === 0) return "served";
  const isBackup = updates >= backupUpdates && lastFinishedAtMs - firstFinishedAtMs >= backupAgeMs;
  // The last pass of a move follows the stop of its nodes.
  const mayHaveMoved = hasServed && servedAtMs <= lastFinishedAtMs + clockMarginMs;
  if (!isBackup || mayHaveMoved) return "provisional";
  throw new CodedError(
    "failed_precondition",
    `the object store looks like a backup: gitaly store copy has updated it since ${new Date(firstFinishedAtMs).toISOString().slice(0, 10)}. ` +
      "To restore it, run gitaly store copy THIS_STORE EMPTY_STORE, and start on the new store. " +
      "To move here, run gitaly store copy --move OLD_STORE THIS_STORE. " +
      "To serve it as it is, which ends it as a backup, run gitaly store activate THIS_STORE",
    { store: deps.store.description },
  );
}
