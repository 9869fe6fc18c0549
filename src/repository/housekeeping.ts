/** A pack of a repository, as a plan for its compaction needs it. */
export interface PackInfo {
  readonly id: string;
  readonly objectCount: number;
  readonly sizeBytes: number;
  readonly hasBitmap: boolean;
}

/** How one version of a repository is stored. */
export interface StoredVersion {
  readonly relativePath: string;
  readonly generation: number;
  /** Oldest first. Packs before the first one with a bitmap hold objects that were unreachable when that pack was made. */
  readonly packs: readonly PackInfo[];
  /** Whether the refs are spread over enough tables to slow down reads. */
  readonly manyRefTables: boolean;
  /** Set by a repack that did nothing, because the repository has no refs and its objects are within their grace period. */
  readonly isRepackPostponed?: boolean;
}

export interface RepackOptions {
  readonly prune: "never" | "large" | "always";
  readonly onStart?: (version: StoredVersion) => void;
}

/** Repository housekeeping. Any node may run it on any repository at any time, also concurrently. */
export interface RepositoryHousekeeping {
  /** Calls `listener` with every version that a call of this node reads or writes, once for each, until disposed. */
  onUse(listener: (version: StoredVersion) => void): Disposable;

  /** Reads how the newest version is stored. Undefined if there is no such repository. */
  look(relativePath: string, signal: AbortSignal): Promise<StoredVersion | undefined>;

  /**
   * Merges some packs. Returns the new version; undefined after a conflict with another change. Errors: `repository_not_found`,
   * `git_failed`, `limit_exceeded` if the disk is full, `conflict`, `store_refuses_writes`, `outcome_unknown`.
   */
  mergePacks(relativePath: string, packIds: readonly string[], signal: AbortSignal): Promise<StoredVersion | undefined>;

  /**
   * A full repack: one pack with a bitmap for what the refs reach. `prune` says when all other objects are dropped: `large` if they take a
   * considerable part of the repository and are past their grace period. Otherwise they stay in packs of their own, also if a ref changes
   * meanwhile. Returns and errors as `mergePacks`.
   *
   * `onStart` gets the version that is packed. Packs that are added to it later may be merged meanwhile.
   */
  repack(relativePath: string, options: RepackOptions, signal: AbortSignal): Promise<StoredVersion | undefined>;

  /**
   * Drops all unreachable objects, without a grace period. Costs little if there are none. Errors: `conflict` after repeated conflicts with
   * other changes; those of `mergePacks`.
   */
  prune(relativePath: string, signal: AbortSignal): Promise<void>;

  /** Merges tables of refs. Returns whether there were too many. */
  mergeRefTables(relativePath: string, signal: AbortSignal): Promise<boolean>;
}
