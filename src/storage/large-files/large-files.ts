import { LRUCache } from "lru-cache";
import { listAll } from "../list-all.ts";
import { RecordChain, type RecordChainDeps } from "../record-chain.ts";
import { type Ancestor, readInheritance, writeInheritance } from "./inheritance.ts";
import {
  acceptedKey,
  contentsPrefix,
  forksOfAcceptedKey,
  forksPrefix,
  largeFileKey,
  lifePrefix,
  type PoolLife,
} from "./large-file-keys.ts";

/** A large file whose content is in the store. */
export interface StoredLargeFile {
  readonly key: string;
  readonly sizeBytes: number;
  /** False if a crash interrupted `accept`. Forks cannot read the file then. */
  readonly accepted: boolean;
}

/** A life, with the ancestors that its generation names. */
type Life = PoolLife & { readonly ancestors?: readonly string[] };

/**
 * The large files of the repositories in an object store. A repository reads the files of its own life, and those that the repository which
 * it was forked from had at that time.
 *
 * Forks are numbered, and a file's mark says how many forks there were when it was accepted. Comparing the two needs no clock and survives a
 * copy of the whole store.
 */
export class LargeFiles {
  readonly #deps: RecordChainDeps;
  readonly #ancestors = new LRUCache<string, readonly Ancestor[]>({ max: 10_000 });

  constructor(deps: RecordChainDeps) {
    this.#deps = deps;
  }

  /** Finds a file that the repository may read. Errors: `store_unavailable`. */
  async find(life: Life, sha256: string, signal: AbortSignal): Promise<StoredLargeFile | undefined> {
    const own = await this.#look(life, sha256, signal);
    if (own) return { ...own, accepted: own.forks !== undefined };
    for (const { repoId, fork } of await this.#ancestorsOf(life, signal)) {
      const found = await this.#look({ poolId: life.poolId, repoId }, sha256, signal);
      if (found?.forks !== undefined && found.forks < fork) return { ...found, accepted: true };
    }
    return undefined;
  }

  /** Makes a file part of the repository. Its checked content is already at `largeFileKey`. Errors: `store_unavailable`. */
  async accept(life: PoolLife, sha256: string, signal: AbortSignal): Promise<void> {
    const forks = await new RecordChain(forksPrefix(life), this.#deps).newestNumber(signal);
    await this.#deps.store.put(acceptedKey(life, sha256, forks), new Uint8Array(), signal);
  }

  /** Whether the repository has or inherits any large files. */
  async any(life: PoolLife, signal: AbortSignal): Promise<boolean> {
    const { objects } = await this.#deps.store.list({ prefix: lifePrefix(life), maxKeys: 1 }, signal);
    return objects.length > 0;
  }

  /** Whether `life` reads every large file that an earlier life had. It may have been forked before some of them were accepted. */
  async readsAllOf(life: Life, earlier: PoolLife, signal: AbortSignal): Promise<boolean> {
    if (life.repoId === earlier.repoId || !(await this.any(earlier, signal))) return true;
    const inherited = (await this.#ancestorsOf(life, signal)).find(({ repoId }) => repoId === earlier.repoId);
    if (!inherited) return false;
    const marks = await listAll(this.#deps.store, contentsPrefix(earlier), signal);
    // A file's first mark follows its content, and has the fewest forks.
    const firstMarks = marks.filter((_, at) => forksOfAcceptedKey(marks[at - 1]?.key ?? "") === undefined);
    return firstMarks.every(({ key }) => (forksOfAcceptedKey(key) ?? 0) < inherited.fork);
  }

  /**
   * Lets a fork read the large files that `source` has now. Call it after the generation that the fork starts from was read, and before the
   * fork's first generation is written. Costs one request if the source has no large files. Errors: `store_unavailable`, `outcome_unknown`.
   */
  async inherit(source: Life, forkId: string, signal: AbortSignal): Promise<void> {
    if (!(await this.any(source, signal))) return;
    const forks = new RecordChain(forksPrefix(source), this.#deps);
    let own: Ancestor | undefined;
    while (!own) {
      const appended = await forks.appendAfter(await forks.newestNumber(signal), forkId, signal);
      own = appended && { repoId: source.repoId, fork: appended.n };
    }
    const all = [own, ...(await this.#ancestorsOf(source, signal))];
    await writeInheritance(this.#deps.store, { poolId: source.poolId, repoId: forkId }, all, signal);
  }

  async #look(life: PoolLife, sha256: string, signal: AbortSignal) {
    const key = largeFileKey(life, sha256);
    // The content sorts before its marks, and the mark with the fewest forks before the others.
    const { objects } = await this.#deps.store.list({ prefix: key, maxKeys: 2 }, signal);
    const [content, mark] = objects;
    if (content?.key !== key) return undefined;
    return { key, sizeBytes: content.sizeBytes, forks: mark && forksOfAcceptedKey(mark.key) };
  }

  /** Nearest first. They are written before the fork exists, and only a repair adds to them. */
  async #ancestorsOf(life: Life, signal: AbortSignal): Promise<readonly Ancestor[]> {
    const known = this.#ancestors.get(life.repoId);
    if (known) return known;
    const ancestors = await readInheritance(this.#deps.store, life, signal);
    if (ancestors.length >= (life.ancestors?.length ?? 0)) this.#ancestors.set(life.repoId, ancestors);
    return ancestors;
  }
}
