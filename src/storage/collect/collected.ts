/** What a run did. */
export interface Collected {
  readonly deleted: number;
  readonly deletedBytes: number;
  /** Unnamed artifacts that may still become part of a push. A later run deletes them. */
  readonly heldBack: number;
  /** Files that stay because nothing shows whether their repository exists or has ended. */
  readonly unaccounted: number;
}
