import { CodedError, Mutex } from "../../base/index.ts";
import { listPages, type ObjectStore, type StoreDeps } from "../../objectstore/index.ts";
import type { Logger } from "../../observability/index.ts";
import { RefTables } from "../artifacts/ref-tables.ts";
import { isUnreadable } from "../records/damage-error.ts";
import type { Generation } from "../records/generation.ts";
import { GenerationReader } from "../records/generation-reader.ts";
import { decodeRepositoryPath, encodeRepositoryPath, repositoriesPrefix } from "../records/keys.ts";

const concurrency = 16;

/** Generations whose ref tables are larger are counted one at a time, because the tables are read into memory. */
const maxConcurrentTableBytes = 4 * 1024 * 1024;

/** A repository, present or removed, as the store's keys name it. */
export interface ScannedRepository {
  /** The path as it is encoded in keys. */
  readonly encodedPath: string;
  /** Undefined if the key holds only the digest of a long path. */
  readonly path: string | undefined;
}

/**
 * Reads all repositories once, without a cache, so that a scan does not evict the repositories in use from a node's caches. Every result
 * comes from a request that was sent after the call. Errors: `store_unavailable`; for single repositories `corrupt`, `artifact_missing` and
 * `failed_precondition`.
 */
export class RepositoryScan {
  readonly #store: ObjectStore;
  readonly #reader: GenerationReader;
  readonly #refTables: RefTables;
  readonly #largeCounts = new Mutex();

  /** The caller owns the store. */
  constructor(deps: StoreDeps) {
    this.#store = deps.store;
    this.#reader = new GenerationReader({ knownGenerations: 1, knownGenerationsBytes: 1 }, deps);
    this.#refTables = new RefTables({ refTableCacheBytes: 1 }, deps);
  }

  /** Every name in the store, also of removed repositories, in pages of up to 1000. Throws if the list cannot be read to its end. */
  async *pages(signal: AbortSignal): AsyncGenerator<readonly ScannedRepository[]> {
    for await (const { repositories } of this.pagesFrom(undefined, signal)) yield repositories;
  }

  /** Like `pages`, with the continuation token at which a later call can resume. */
  async *pagesFrom(
    continuation: string | undefined,
    signal: AbortSignal,
  ): AsyncGenerator<{ readonly repositories: readonly ScannedRepository[]; readonly next: string | undefined }> {
    for await (const { prefixes, next } of listPages(this.#store, { prefix: repositoriesPrefix, delimiter: "/", continuation }, signal)) {
      const names = prefixes.map((prefix) => prefix.slice(repositoriesPrefix.length, -1));
      yield { repositories: names.map((encodedPath) => ({ encodedPath, path: decodeRepositoryPath(encodedPath) })), next };
    }
  }

  /** The newest generation, live or deleted, of a path or of a name from `pages`; undefined if there never was one. */
  async newest(repository: string | ScannedRepository, signal: AbortSignal): Promise<Generation | undefined> {
    const encodedPath = typeof repository === "string" ? encodeRepositoryPath(repository) : repository.encodedPath;
    const generation = await this.#reader.newestOfEncoded(encodedPath, signal);
    if (generation && typeof repository === "string" && generation.path !== repository) {
      throw new CodedError("corrupt", "a generation record is damaged", { path: repository, problem: "record is of another path" });
    }
    return generation;
  }

  /** Whether a generation follows `n`. Costs one small request. */
  async hasNewer(path: string, n: number, signal: AbortSignal): Promise<boolean> {
    return (await this.#reader.slot(path, n + 1, signal)) !== undefined;
  }

  /** How many refs a generation has. */
  async refCount(generation: Generation, signal: AbortSignal): Promise<number> {
    const count = async () => {
      using refs = await this.#refTables.hold(generation, signal);
      return await refs.resolved.count();
    };
    const tableBytes = generation.refTables.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
    return await (tableBytes > maxConcurrentTableBytes ? this.#largeCounts.run(count, signal) : count());
  }
}

/** Paths of all repositories whose newest generation is live. A record that cannot be read is logged and left out. */
export async function* listPaths(
  deps: { store: ObjectStore; reader: GenerationReader; logger: Logger },
  signal: AbortSignal,
): AsyncGenerator<string> {
  for await (const page of listPages(deps.store, { prefix: repositoriesPrefix, delimiter: "/" }, signal)) {
    for (let at = 0; at < page.prefixes.length; at += concurrency) {
      const names = page.prefixes.slice(at, at + concurrency).map((prefix) => prefix.slice(repositoriesPrefix.length, -1));
      const found = await Promise.all(names.map((name) => readNewest(deps, name, signal)));
      for (const generation of found) if (generation?.state === "live") yield generation.path;
    }
  }
}

async function readNewest(
  { reader, logger }: { reader: GenerationReader; logger: Logger },
  encodedPath: string,
  signal: AbortSignal,
): Promise<Generation | undefined> {
  try {
    return await reader.newestOfEncoded(encodedPath, signal);
  } catch (error) {
    if (!isUnreadable(error)) throw error;
    logger.error("a repository is left out of a listing: its newest record cannot be read", { key: encodedPath, error });
    return undefined;
  }
}
