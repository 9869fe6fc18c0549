import type { RepositoryName } from "../../base/index.ts";
import type { RepositoryVersion } from "../../repository/index.ts";

/** Identifies a repository in the caches of results. A standalone repository has no id. */
export function cacheKeyOf({ repoId }: Pick<RepositoryVersion, "repoId">, { storageName, relativePath }: RepositoryName): string {
  return repoId ?? `${storageName}/${relativePath}`;
}
