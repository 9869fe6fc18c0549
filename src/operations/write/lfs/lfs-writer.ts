import type { LfsObjectId, RepositoryName } from "../../../base/index.ts";

/** Adds LFS objects to the repositories of this node. Errors of all methods: `repository_not_found`, those of the store. */
export interface LfsWriter {
  /** The ids among `oids` whose objects the repository lacks. */
  missing(name: RepositoryName, oids: readonly string[], signal: AbortSignal): Promise<readonly string[]>;

  /** Verifies and stores an object. Errors: `invalid_argument` if it is too large or the content does not match. */
  add(name: RepositoryName, object: LfsObjectId, content: AsyncIterable<Uint8Array>, signal: AbortSignal): Promise<void>;

  /**
   * Copies those of `objects` that `source` has and `target` lacks. Does not iterate over them if `source` has no LFS objects. Errors:
   * `corrupt` if one is damaged.
   */
  copy(source: RepositoryName, target: RepositoryName, objects: AsyncIterable<LfsObjectId>, signal: AbortSignal): Promise<void>;
}
