import { CodedError } from "./errors.ts";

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

/** A repository by its name, and by its id if the caller knows it. Another repository that later gets the same name has another id. */
export interface KnownRepository extends RepositoryName {
  readonly id?: string | undefined;
}

/** Checks that a repository that was found by its name has the expected id. Errors: `permission_denied`. */
export function checkRepositoryId(expected: KnownRepository, id: string): void {
  if (expected.id !== undefined && expected.id !== id) throw wrongRepositoryError();
}

/** The error for credentials that are scoped to another repository. It does not reveal whether this one exists. */
export function wrongRepositoryError(): CodedError {
  return new CodedError("permission_denied", "this token is for another repository, or for an earlier one of the same name");
}
