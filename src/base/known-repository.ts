import { CodedError } from "./errors.ts";
import type { RepositoryName } from "./repository-name.ts";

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
