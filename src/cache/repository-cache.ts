import type { VersionView } from "../git/index.ts";
import type { LocalPack, RefStack } from "../refs/index.ts";
import type { Artifact, Generation, Pack, RefTableFiles } from "../storage/index.ts";

/** One generation of a repository, pinned for one call: none of its files is evicted until the pin is disposed. */
export interface VersionPin extends VersionView, AsyncDisposable {
  readonly generation: Generation;
  readonly refs: RefStack;
}

/** Cached artifacts of which the store has no intact copy. They are not evicted until they are released, even after a restart. */
export interface OnlyCopies {
  /**
   * Protects an artifact of the repository at `path` from eviction, and returns its file, whose digest was just verified. `bytes` is its
   * content, if the caller has that. Undefined if there is no intact copy.
   */
  keep(path: string, artifact: Artifact, bytes: Uint8Array | undefined, signal: AbortSignal): Promise<string | undefined>;
  /** The names of the artifacts that are kept for a repository. */
  of(path: string): readonly string[];
  /** An artifact can be evicted once no repository keeps it. */
  release(path: string, name: string): Promise<void>;
}

/** Which cached artifacts to erase: those of these repositories that the store no longer has. */
export interface CachePurge {
  readonly repoIds: ReadonlySet<string>;
  readonly storedNames: (signal: AbortSignal) => Promise<ReadonlySet<string>>;
}

/** Pins repositories and downloads their packs from the object store on demand. */
export interface RepositoryCache extends AsyncDisposable {
  /** Bytes of artifacts on local disk. */
  readonly sizeBytes: number;
  readonly onlyCopies: OnlyCopies;
  /** Pins the newest generation at the time of the call. Errors: `repository_not_found`, and those of the storage. */
  acquire(path: string, signal: AbortSignal): Promise<VersionPin>;
  /** Pins a given generation. A publisher needs that to check a push against another base. */
  acquireGeneration(generation: Generation, signal: AbortSignal): Promise<VersionPin>;
  /**
   * Downloads what the newest generation needs and the cache lacks, so that the next read finds it there, and evicts the packs that it
   * replaced. Returns the number of bytes. Errors: those of `acquire`, `limit_exceeded` if the disk is full or the missing packs
   * exceed `maxBytes`.
   */
  fill(path: string, signal: AbortSignal, maxBytes?: number): Promise<number>;
  /**
   * Creates an empty private directory on the cache's disk, with `neededBytes` (default 0) of free space. Disposing removes it. Errors:
   * `limit_exceeded` if the disk is full.
   */
  quarantine(neededBytes?: number): Promise<{ readonly dir: string } & AsyncDisposable>;
  /**
   * Caches packs that were uploaded for `generation`, so that the next read downloads nothing. The files must exist during the call and
   * must not change afterwards. Never rejects.
   *
   * @returns the number of packs that were cached.
   */
  adopt(generation: Generation, packs: readonly LocalPack[], commitGraphFile?: string): Promise<number>;
  /** Evicts packs that the newest generation no longer names, as soon as no running call and no other repository uses them. */
  discard(packs: readonly Pack[]): void;
  /** Removes artifacts and all links to them from the disk. Waits up to a minute for those in use, and returns how many are left. */
  purge(purge: CachePurge, signal: AbortSignal): Promise<number>;
  /**
   * Call this after git failed on the pin's snapshot. Checks the snapshot's directories, verifies the digest of every file of the manifest,
   * and removes what is damaged. The next `snapshot()`, also of this pin, replaces it. Clients can make git fail, so a recently verified
   * file is skipped.
   *
   * If the manifest's files total more than `maxComparedBytes`, only those whose size or mtime changed are verified.
   *
   * @returns how many files and directories were damaged; 0 means that a retry is pointless.
   */
  reportDamage(pin: VersionPin, signal: AbortSignal, options?: { readonly maxComparedBytes: number }): Promise<number>;
}

/** The cache with what only its owner needs. */
export interface LocalRepositoryCache extends RepositoryCache {
  /** For the storage to keep its ref tables in. */
  readonly refTables: RefTableFiles;
  /**
   * Checks whether the cache's disk can take repositories. Resolves with what is wrong and what to do about it; "" if nothing is.
   * Never rejects.
   */
  checkHealth(): Promise<string>;
}
