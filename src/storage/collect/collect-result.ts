/** The result of a garbage collection run. */
export interface CollectResult {
  readonly deleted: number;
  readonly deletedBytes: number;
  /** Unreferenced artifacts that a running push may still commit. A later run deletes them. */
  readonly heldBack: number;
  /** Files that stay because nothing shows whether their repository exists or has ended. */
  readonly unaccounted: number;
}
