import type { RepositoryName } from "../../../base/index.ts";

/** The last part of a repository's path, without `.git`. */
export function projectName({ relativePath }: RepositoryName): string {
  return relativePath.slice(relativePath.lastIndexOf("/") + 1).replace(/\.git$/, "");
}
