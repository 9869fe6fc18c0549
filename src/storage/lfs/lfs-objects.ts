import { LRUCache } from "lru-cache";
import { entryLimit } from "../../base/index.ts";
import { listAll, type StoreDeps } from "../../objectstore/index.ts";
import { RecordChain } from "../records/record-chain.ts";
import { type Ancestor, readInheritance, writeInheritance } from "./inheritance.ts";
import {
  acceptedKey,
  attachmentsPrefix,
  contentsPrefix,
  forksOfAcceptedKey,
  forksPrefix,
  incarnationPrefix,
  lfsObjectKey,
  type PoolIncarnation,
} from "./lfs-keys.ts";

/** An LFS object whose content is in the store. */
export interface StoredLfsObject {
  readonly key: string;
  readonly sizeBytes: number;
  /** False if a crash interrupted `accept`. Forks cannot read the object then. */
  readonly accepted: boolean;
}

/** An incarnation, with the ancestors that its generation names. */
type Incarnation = PoolIncarnation & { readonly ancestors?: readonly string[] };

/**
 * The LFS objects of the repositories in an object store. A repository reads the objects of its own incarnation, and those that its source
 * had when it was forked.
 *
 * Forks are numbered, and an object's receipt says how many forks there were when it was accepted. Comparing the two needs no clock and
 * survives a copy of the whole store.
 */
export class LfsObjects {
  readonly #deps: StoreDeps;
  readonly #ancestors = new LRUCache<string, readonly Ancestor[]>(entryLimit(10_000));

  constructor(deps: StoreDeps) {
    this.#deps = deps;
  }

  /** Finds an LFS object that the repository may read. Errors: `store_unavailable`. */
  async find(incarnation: Incarnation, sha256: string, signal: AbortSignal): Promise<StoredLfsObject | undefined> {
    const own = await this.#lookUp(incarnation, sha256, signal);
    if (own) return { ...own, accepted: own.forks !== undefined };
    for (const { repoId, fork } of await this.#ancestorsOf(incarnation, signal)) {
      const found = await this.#lookUp({ poolId: incarnation.poolId, repoId }, sha256, signal);
      if (found?.forks !== undefined && found.forks < fork) return { ...found, accepted: true };
    }
    return undefined;
  }

  /** Adds an LFS object to the repository. Its verified content is already at `lfsObjectKey`. Errors: `store_unavailable`. */
  async accept(incarnation: PoolIncarnation, sha256: string, signal: AbortSignal): Promise<void> {
    const forks = await new RecordChain(forksPrefix(incarnation), this.#deps).newestNumber(signal);
    await this.#deps.store.put(acceptedKey(incarnation, sha256, forks), new Uint8Array(), signal);
  }

  /** Whether the repository has or inherits any LFS objects. */
  async hasAny(incarnation: PoolIncarnation, signal: AbortSignal): Promise<boolean> {
    const prefix = incarnationPrefix(incarnation);
    const { objects, prefixes } = await this.#deps.store.list({ prefix, delimiter: "/" }, signal);
    if (objects.length > 0) return true;
    for (const folder of prefixes.filter((found) => found !== attachmentsPrefix(incarnation))) {
      // A listed folder may be empty.
      if ((await this.#deps.store.list({ prefix: folder, maxKeys: 1 }, signal)).objects.length > 0) return true;
    }
    return false;
  }

  /** Whether `incarnation` can read every LFS object that an earlier one had. It may have been forked before some of them were accepted. */
  async readsAllOf(incarnation: Incarnation, earlier: PoolIncarnation, signal: AbortSignal): Promise<boolean> {
    if (incarnation.repoId === earlier.repoId || !(await this.hasAny(earlier, signal))) return true;
    const inherited = (await this.#ancestorsOf(incarnation, signal)).find(({ repoId }) => repoId === earlier.repoId);
    if (!inherited) return false;
    const receipts = await listAll(this.#deps.store, contentsPrefix(earlier), signal);
    // An object's first receipt follows its content, and has the fewest forks.
    const firstReceipts = receipts.filter((_, at) => forksOfAcceptedKey(receipts[at - 1]?.key ?? "") === undefined);
    return firstReceipts.every(({ key }) => (forksOfAcceptedKey(key) ?? 0) < inherited.fork);
  }

  /**
   * Lets a fork read the LFS objects that `source` has now. Call it after the generation that the fork starts from was read, and before the
   * fork's first generation is written. Costs one request if the source has no LFS objects. Errors: `store_unavailable`, `outcome_unknown`.
   */
  async inherit(source: Incarnation, forkId: string, signal: AbortSignal): Promise<void> {
    if (!(await this.hasAny(source, signal))) return;
    const forks = new RecordChain(forksPrefix(source), this.#deps);
    let own: Ancestor | undefined;
    while (!own) {
      const appended = await forks.appendAfter(await forks.newestNumber(signal), forkId, signal);
      own = appended && { repoId: source.repoId, fork: appended.n };
    }
    const all = [own, ...(await this.#ancestorsOf(source, signal))];
    await writeInheritance(this.#deps.store, { poolId: source.poolId, repoId: forkId }, all, signal);
  }

  async #lookUp(incarnation: PoolIncarnation, sha256: string, signal: AbortSignal) {
    const key = lfsObjectKey(incarnation, sha256);
    // The content sorts before its receipts, and the receipt with the fewest forks before the others.
    const [content, receipt] = await listAll(this.#deps.store, key, signal);
    if (content?.key !== key) return undefined;
    return { key, sizeBytes: content.sizeBytes, forks: receipt && forksOfAcceptedKey(receipt.key) };
  }

  /** Nearest first. They are written before the fork exists, and only a repair adds to them. */
  async #ancestorsOf(incarnation: Incarnation, signal: AbortSignal): Promise<readonly Ancestor[]> {
    const known = this.#ancestors.get(incarnation.repoId);
    if (known) return known;
    const ancestors = await readInheritance(this.#deps.store, incarnation, signal);
    if (ancestors.length >= (incarnation.ancestors?.length ?? 0)) this.#ancestors.set(incarnation.repoId, ancestors);
    return ancestors;
  }
}
