import { LRUCache } from "lru-cache";
import type { ByteString } from "../../../base/index.ts";
import { type EntriesAt, type HistoryReader, lastCommits } from "./last-commits.ts";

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
