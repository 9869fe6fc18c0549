import type { RepositoryCache } from "../../cache/index.ts";

/** Private directories in the cache that are removed together. */
export class ScratchDirs implements AsyncDisposable {
  readonly #cache: Pick<RepositoryCache, "quarantine">;
  readonly #quarantines: AsyncDisposable[] = [];

  constructor(cache: Pick<RepositoryCache, "quarantine">) {
    this.#cache = cache;
  }

  /** Returns an empty directory with this much free space. Errors: `limit_exceeded`. */
  async create(neededBytes = 0): Promise<string> {
    const quarantine = await this.#cache.quarantine(neededBytes);
    this.#quarantines.push(quarantine);
    return quarantine.dir;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const quarantine of this.#quarantines.splice(0)) await quarantine[Symbol.asyncDispose]();
  }
}
