/** Names a repository: the storage as Gitaly's clients know it, and the checked relative path in it. */
export interface RepositoryName {
  readonly storageName: string;
  readonly relativePath: string;
}

/** The objects of a push that somebody is asked about, as a request names them. */
export interface QuarantineName {
  /** The directory of the objects, relative to the repository. Nobody has checked it. */
  readonly path: string;
  /** Whether the request wants these objects alone. Otherwise it wants those of the repository too. */
  readonly isAlone: boolean;
}

/** A repository as a request names it. */
export interface RequestedRepository extends RepositoryName {
  /** Undefined unless the request is about a push that is not through yet. */
  readonly quarantine?: QuarantineName;
}

/** The name of a cluster's storage unless it is configured. Version 0.1.0 knows no other. */
export const defaultStorageName = "default";
