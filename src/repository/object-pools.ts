import type { Caller, RepositoryName } from "../base/index.ts";

/** The links between repositories and GitLab's object pools. A pool is a repository with a name for which `isObjectPool` holds. */
export interface ObjectPools {
  /** Whether members borrow objects from their pool. In a cluster they do not: forks share packs already, and pools stay empty. */
  readonly holdObjects: boolean;

  /** The pool of a repository; undefined if it has none. Errors: `repository_not_found`. */
  poolOf(member: RepositoryName, signal: AbortSignal): Promise<RepositoryName | undefined>;

  /** Links a repository to a pool in its storage. Errors: `repository_not_found`, `failed_precondition` if it is linked to another one. */
  link(member: RepositoryName, pool: RepositoryName, signal: AbortSignal, caller?: Caller): Promise<void>;

  /** Makes a repository independent of its pool, if it has one. Errors: `repository_not_found`, `store_refuses_writes`. */
  unlink(member: RepositoryName, signal: AbortSignal, caller?: Caller): Promise<void>;
}

/** The paths that Rails and Praefect give to pools. */
const poolPath = /(?:@pools\/([0-9a-f]{2})\/([0-9a-f]{2})\/\1\2[0-9a-f]{60}\.git|@cluster\/pools\/[0-9a-f]{2}\/[0-9a-f]{2}\/\d+)$/;

export function isObjectPool({ relativePath }: RepositoryName): boolean {
  return poolPath.test(relativePath);
}
