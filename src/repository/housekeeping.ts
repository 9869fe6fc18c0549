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
  /** The results of the last full repack, which end with the first pack that has a bitmap, then newer packs. */
  readonly packs: readonly PackInfo[];
  /** Whether the refs are spread over enough tables to slow down reads. */
  readonly manyRefTables: boolean;
  /** Whether the pack with the bitmap may also hold what only topic branches and internal refs reach, so that forks cannot share it. */
  readonly lacksLayers?: boolean;
  /** Undefined if the repository is to have no commit-graph. A missing graph, or one of an earlier version, has size 0 and covers nothing. */
  readonly commitGraph?: {
    readonly sizeBytes: number;
    /** Objects written since the graph. */
    readonly objectsBehind: number;
    /** Set if the graph is inherited, and may name commits that the repository lacks. An update checks it, and rewrites it if so. */
    readonly isUnverified?: boolean;
  };
  /** Set by a repack or a commit-graph update that did nothing, because no ref reaches a commit and nothing can be dropped yet. */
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
   * A full repack: what the refs reach, in a base pack with a bitmap and up to two more layers. `prune` says when all other objects are
   * dropped: `large` if they take a considerable part of the repository and are past their grace period. Otherwise they stay in packs of
   * their own, also if a ref changes meanwhile. Returns and errors as `mergePacks`.
   *
   * `onStart` gets the version that is packed. Packs that are added to it later may be merged meanwhile.
   */
  repack(relativePath: string, options: RepackOptions, signal: AbortSignal): Promise<StoredVersion | undefined>;

  /**
   * Drops all unreachable objects, without a grace period. Costs little if there are none. Errors: `conflict` after repeated conflicts with
   * other changes; those of `mergePacks`.
   */
  prune(relativePath: string, signal: AbortSignal): Promise<void>;

  /** Rewrites the commit-graph for the newest refs, and reuses its Bloom filters. Returns and errors as `mergePacks`. */
  updateCommitGraph(relativePath: string, signal: AbortSignal): Promise<StoredVersion | undefined>;

  /** Merges tables of refs. Returns whether there were too many. */
  mergeRefTables(relativePath: string, signal: AbortSignal): Promise<boolean>;
}
