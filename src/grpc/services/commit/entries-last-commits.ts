import type { ByteString } from "../../../base/index.ts";
import type { LastCommitsCache } from "../../../operations/read/index.ts";
import type { GitCommit } from "../../../proto/gen/gitaly/GitCommit.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import { readGitCommits } from "./commit-groups.ts";

/** Where the last commits are searched. */
export interface History {
  readonly version: RepositoryVersion;
  /** The repository's cache key. */
  readonly repository: string;
  readonly commitOid: string;
}

/** The last commit that changed each of these paths, which may lie in different directories. */
export async function lastCommitsOf(
  cache: LastCommitsCache,
  { version, repository, commitOid }: History,
  paths: readonly ByteString[],
  signal: AbortSignal,
): Promise<ReadonlyMap<ByteString, GitCommit | undefined>> {
  const namesByDir = new Map<ByteString, ByteString[]>();
  for (const path of paths) {
    const dir = path.slice(0, path.lastIndexOf("/") + 1);
    const names = namesByDir.get(dir) ?? [];
    names.push(path.slice(dir.length));
    namesByDir.set(dir, names);
  }
  const oids = new Map<ByteString, string>();
  for (const [dir, names] of namesByDir) {
    const found = await cache.find(version, repository, { commitOid, directory: dir.slice(0, -1), names }, signal);
    for (const name of names) if (found.has(name)) oids.set(dir + name, found.get(name) as string);
  }
  const commits = new Map<string | undefined, GitCommit>();
  for await (const part of readGitCommits(version, [[...new Set(oids.values())]], signal)) {
    for (const commit of part) commits.set(commit.id, commit);
  }
  return new Map(Array.from(oids, ([path, oid]) => [path, commits.get(oid)]));
}
