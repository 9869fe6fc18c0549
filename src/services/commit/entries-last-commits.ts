import type { ByteString } from "../../base/index.ts";
import type { LastCommitsCache } from "../../content/index.ts";
import type { GitCommit } from "../../proto/gen/gitaly/GitCommit.ts";
import type { RepositoryVersion } from "../../repository/index.ts";
import { readGitCommits } from "./commit-groups.ts";

/** Where the last commits are searched. */
export interface History {
  readonly version: RepositoryVersion;
  /** Tells the repository from others in the cache. */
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
  const namesBelow = new Map<ByteString, ByteString[]>();
  for (const path of paths) {
    const below = path.slice(0, path.lastIndexOf("/") + 1);
    const names = namesBelow.get(below) ?? [];
    names.push(path.slice(below.length));
    namesBelow.set(below, names);
  }
  const oids = new Map<ByteString, string>();
  for (const [below, names] of namesBelow) {
    const found = await cache.find(version, repository, { commitOid, directory: below.slice(0, -1), names }, signal);
    for (const name of names) if (found.has(name)) oids.set(below + name, found.get(name) as string);
  }
  const commits = new Map<string | undefined, GitCommit>();
  for await (const part of readGitCommits(version, [[...new Set(oids.values())]], signal)) {
    for (const commit of part) commits.set(commit.id, commit);
  }
  return new Map(Array.from(oids, ([path, oid]) => [path, commits.get(oid)]));
}
