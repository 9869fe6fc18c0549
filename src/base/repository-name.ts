/** Names a repository: the storage as Gitaly's clients know it, and the checked relative path in it. */
export interface RepositoryName {
  readonly storageName: string;
  readonly relativePath: string;
}

/** A request's reference to the quarantined objects of a push that is being checked. */
export interface QuarantineName {
  /** The object directory, relative to the repository. Not validated. */
  readonly path: string;
  /** Whether the request reads only the quarantined objects, without the repository's. */
  readonly isQuarantineOnly: boolean;
}

/** A repository as a request names it. */
export interface RequestedRepository extends RepositoryName {
  /** Undefined unless the request refers to a push in progress. */
  readonly quarantine?: QuarantineName;
}

/** The default name of a cluster's storage. Version 0.1.0 supports no other. */
export const defaultStorageName = "default";
