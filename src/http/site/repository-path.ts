import type { RepositoryName } from "../../base/index.ts";

/** URL-encodes a repository path. A leading `-/` is escaped, because it is reserved for node routes. */
export function encodeRepositoryPath(relativePath: string): string {
  return relativePath.split("/").map(encodeURIComponent).join("/").replace(/^-\//, "%2D/");
}

/** The URL path of a repository, for example `/demo/app.git`. The name of the node's first storage may be omitted. */
export function repositoryPath({ storageName, relativePath }: RepositoryName, includeStorage = false): string {
  const storage = includeStorage ? `/-/storage/${encodeURIComponent(storageName)}` : "";
  return `${storage}/${encodeRepositoryPath(relativePath)}`;
}
