import type { CatalogChange } from "../statements.ts";

/** A name under which the store holds a repository or the record of its removal. */
export interface StoredName {
  /** The store's spelling of the name, for logs. */
  readonly encodedPath: string;
  /** Undefined if the path cannot be derived from the store's name. */
  readonly path: string | undefined;
}

/**
 * The repositories in the object store. Each result is true at some point after the call. `store_unavailable` means no response; `corrupt`
 * and `artifact_missing` mean that this one repository cannot be read.
 */
export interface RepositorySource {
  /** Lists all names in pages, including removed repositories. Throws if the list is incomplete. */
  pages(signal: AbortSignal): AsyncIterable<readonly StoredName[]>;
  /** Reads the newest record as a row, live or removed. Undefined if the repository never existed. */
  newest(repository: string | StoredName, signal: AbortSignal): Promise<CatalogChange | undefined>;
  /** Whether a record with a later generation exists. */
  hasNewer(path: string, generation: number, signal: AbortSignal): Promise<boolean>;
}

/** The store's change marks. */
export interface ChangeSource {
  /** Whether every member leaves them. */
  areComplete(): boolean;
  /** The repositories that may have changed within the last `ageMs`; undefined if the marks do not go back that far. */
  since(ageMs: number, signal: AbortSignal): Promise<readonly StoredName[] | undefined>;
}
