/** The result of a garbage collection run. */
export interface CollectResult {
  readonly deleted: number;
  readonly deletedBytes: number;
  /** Unreferenced artifacts that a running push may still commit. A later run deletes them. */
  readonly heldBack: number;
  /** Files that stay because nothing shows whether their repository exists or has ended. */
  readonly unaccounted: number;
}

/** The result of a run, and what it leaves to do. */
export interface SweepResult extends CollectResult {
  /** Whether a later run has nothing to do unless the pool is written to: no garbage is waiting, and nothing is pending or will expire. */
  readonly isSettled: boolean;
  /** Whether the newest record of a live repository has no checksum. */
  readonly lacksChecksums: boolean;
}
