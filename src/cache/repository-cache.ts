import type { RepositoryView } from "../git/index.ts";
import type { LocalPack, RefTable } from "../refs/index.ts";
import type { Artifact, Generation, Pack } from "../storage/index.ts";

/** One generation of a repository, pinned for one call: none of its files is evicted until the lease is disposed. */
export interface RepositoryLease extends RepositoryView, AsyncDisposable {
  readonly generation: Generation;
  readonly refs: RefTable;
}

/** Cached artifacts of which the store has no intact copy. They are not evicted until they are released, even after a restart. */
export interface OnlyCopies {
  /**
   * Keeps an artifact of the repository at `path`, and returns its file, whose digest was just compared. `bytes` is its content, if the caller
   * has that. Undefined if there is no intact copy.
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

/** Hands out leases on repositories and downloads their packs from the object store when needed. */
export interface RepositoryCache extends AsyncDisposable {
  /** Bytes of artifacts on local disk. */
  readonly sizeBytes: number;
  readonly onlyCopies: OnlyCopies;
  /** Leases the newest generation at the time of the call. Errors: `repository_not_found`, and those of the storage. */
  acquire(path: string, signal: AbortSignal): Promise<RepositoryLease>;
  /** Leases a given generation. A publisher needs that to check a push against another base. */
  acquireGeneration(generation: Generation, signal: AbortSignal): Promise<RepositoryLease>;
  /**
   * Downloads what the newest generation needs and the cache lacks, so that the next read finds it there. Returns the number of bytes.
   * Errors: those of `acquire`, `limit_exceeded` if the disk is full.
   */
  fill(path: string, signal: AbortSignal): Promise<number>;
  /**
   * Creates an empty private directory on the cache's disk, with room for `neededBytes` (default 0) there. Disposing removes it. Errors:
   * `limit_exceeded` if the disk is full.
   */
  quarantine(neededBytes?: number): Promise<{ readonly dir: string } & AsyncDisposable>;
  /**
   * Keeps packs that were uploaded for `generation`, so that the next read downloads nothing. The files must exist during the call and must not
   * change afterwards. Never rejects.
   *
   * @returns the number of packs that were kept.
   */
  adopt(generation: Generation, packs: readonly LocalPack[], commitGraphFile?: string): Promise<number>;
  /** Evicts packs that the newest generation no longer names, as soon as no running call and no other repository uses them. */
  discard(packs: readonly Pack[]): void;
  /** Removes artifacts and all links to them from the disk. Waits up to a minute for those in use, and returns how many are left. */
  purge(purge: CachePurge, signal: AbortSignal): Promise<number>;
  /**
   * Call this after git failed on the lease's snapshot. Checks the snapshot's directories, compares every file of the manifest with its
   * digest, and removes what is damaged. The next `snapshot()`, also of this lease, replaces it. Clients can make git fail, so a file that
   * was compared a short time ago is not compared again.
   *
   * Where the manifest's files are larger than `maxComparedBytes` together, only those whose size or time changed are compared.
   *
   * @returns how many files and directories were damaged; 0 means that trying again is pointless.
   */
  reportDamage(lease: RepositoryLease, signal: AbortSignal, options?: { readonly maxComparedBytes: number }): Promise<number>;
}

/** The cache with what only its owner needs. */
export interface LocalRepositoryCache extends RepositoryCache {
  /**
   * Checks whether the cache's disk can take repositories. Resolves with what is wrong and what to do about it; "" if nothing is.
   * Never rejects.
   */
  trouble(): Promise<string>;
}
