import { rm } from "node:fs/promises";
import { join } from "node:path";
import { CodedError } from "../../../base/index.ts";
import { idsInIndex } from "../../../git/index.ts";
import type { Artifact, RepositoryStorage, UsedPool } from "../../../storage/index.ts";

const parallelDownloads = 8;

/** Searches stored pack indexes for some objects. Each index is downloaded once. */
export class IndexSearch {
  readonly #oids: readonly string[];
  readonly #dir: string;
  readonly #storage: Pick<RepositoryStorage, "purge">;
  /** By the name of the index. */
  readonly #hits = new Map<string, readonly string[]>();

  /** `dir` is a private directory for the downloads. */
  constructor(oids: readonly string[], dir: string, storage: Pick<RepositoryStorage, "purge">) {
    this.#oids = oids;
    this.#dir = dir;
    this.#storage = storage;
  }

  /** The objects that any index so far has listed. */
  get found(): readonly string[] {
    return [...this.#hits.values()].flat();
  }

  /** The indexes among `artifacts` that list one of the objects. Errors: `corrupt`, `store_unavailable`. */
  async search<T extends Artifact>(pool: UsedPool, artifacts: readonly T[], signal: AbortSignal): Promise<readonly T[]> {
    const indexes = this.#oids.length === 0 ? [] : artifacts.filter(({ name }) => name.endsWith(".idx"));
    const unread = indexes.filter(({ name }) => !this.#hits.has(name));
    for (let at = 0; at < unread.length; at += parallelDownloads) {
      await Promise.all(unread.slice(at, at + parallelDownloads).map((index) => this.#read(pool, index, signal)));
    }
    return indexes.filter(({ name }) => this.#hits.get(name)?.length);
  }

  async #read(pool: UsedPool, index: Artifact, signal: AbortSignal): Promise<void> {
    const file = join(this.#dir, index.name);
    try {
      await this.#storage.purge.fetch(pool, index, file, signal);
    } catch (error) {
      // Another collection has deleted it.
      if (CodedError.is(error, "artifact_missing")) return;
      throw error;
    }
    this.#hits.set(index.name, await idsInIndex(file, this.#oids, pool.objectFormat));
    await rm(file);
  }
}
