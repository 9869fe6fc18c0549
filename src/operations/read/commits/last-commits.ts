import { LRUCache } from "lru-cache";
import type { ByteString } from "../../../base/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import { mapAhead } from "../map-ahead.ts";
import { LastCommitSearch, pathOf } from "./last-commit-search.ts";
import { walkCommits } from "./walk-commits.ts";

/** What the search for last commits reads. */
export type HistoryReader = Pick<RepositoryVersion, "output" | "readObject" | "describeObject" | "commitGraph">;

/** Entries of a directory whose last commits are wanted. */
export interface EntriesAt {
  readonly commitOid: string;
  /** The path of the directory; "" for the root. */
  readonly directory: ByteString;
  /** The names of entries that the directory has in that commit. */
  readonly names: readonly ByteString[];
}

/** Each entry makes it worth reading so many commits that are outside the commit-graph files, up to the maximum. */
const newerPerEntry = 1000;
const maxNewer = 50_000;

/** Finds the last commit that changed each entry: the one that `git log -1 COMMIT -- PATH` prints. */
export async function lastCommits(
  version: HistoryReader,
  entries: EntriesAt,
  signal: AbortSignal,
): Promise<ReadonlyMap<ByteString, string>> {
  const { commitOid, directory, names } = entries;
  if (names.length === 0) return new Map();
  const graph = await version.commitGraph({ tips: [commitOid], maxNewer: Math.min(names.length * newerPerEntry, maxNewer) }, signal);
  if (graph) return await new LastCommitSearch(version, graph, directory, signal).run(graph.positionOf(commitOid) as number, names);
  const found = new Map<ByteString, string>();
  const find = async (name: ByteString) => {
    const oid = await lastCommitByGit(version, { commitOid, path: pathOf(directory, name), isLiteral: true }, signal);
    if (oid) found.set(name, oid);
  };
  for await (const _done of mapAhead(names, find, 4));
  return found;
}

/** A path in a commit. */
interface PathAt {
  readonly commitOid: string;
  /** Without `.`, `..` and empty components; "" is the root. */
  readonly path: ByteString;
  /** If false, `path` is a pathspec. */
  readonly isLiteral: boolean;
}

/** The last commit that changed a path, which may have been deleted. Undefined if there is none. */
export async function lastCommitOfPath(version: HistoryReader, at: PathAt, signal: AbortSignal): Promise<string | undefined> {
  const { commitOid, path, isLiteral } = at;
  if (path === "" || path.includes("\0") || (!isLiteral && /^:|[*?[\\]/.test(path))) return await lastCommitByGit(version, at, signal);
  const slash = path.lastIndexOf("/");
  const [directory, name] = [path.slice(0, Math.max(0, slash)), path.slice(slash + 1)];
  return (await lastCommits(version, { commitOid, directory, names: [name] }, signal)).get(name);
}

async function lastCommitByGit(
  version: HistoryReader,
  { commitOid, path, isLiteral }: PathAt,
  signal: AbortSignal,
): Promise<string | undefined> {
  const filter = { maxCount: 1, paths: [path || "."], literalPaths: isLiteral };
  let last: string | undefined;
  for await (const [oid] of walkCommits(version, new Set([commitOid]), filter, signal)) last = oid;
  return last;
}

/** Caches the results of `lastCommits`. The pages of one directory share a cache entry. */
export class LastCommitsCache {
  readonly #cache = new LRUCache<string, ReadonlyMap<ByteString, string>>({
    maxSize: 8 * 1024 * 1024,
    sizeCalculation: (found, key) => Array.from(found.keys()).reduce((sum, name) => sum + name.length + 160, 256 + key.length),
  });

  /** `repository` is part of the cache key, because shallow boundaries differ between repositories. */
  async find(
    version: HistoryReader,
    repository: string,
    entries: EntriesAt,
    signal: AbortSignal,
  ): Promise<ReadonlyMap<ByteString, string>> {
    const key = `${repository}\0${entries.commitOid}\0${entries.directory}`;
    const cached = this.#cache.get(key);
    const names = entries.names.filter((name) => !cached?.has(name));
    if (cached && names.length === 0) return cached;
    const found = await lastCommits(version, { ...entries, names }, signal);
    const all = new Map([...(this.#cache.get(key) ?? []), ...found]);
    this.#cache.set(key, all);
    return all;
  }
}
