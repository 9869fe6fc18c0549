import type { ObjectFormat } from "../../refs/index.ts";
import type { Artifact } from "../records/generation.ts";

/** The copies of some LFS objects in a pool. */
export interface LfsCopies {
  /** The objects of which there is any copy. */
  readonly found: readonly string[];
  /** Contents and unverified uploads that the purge deletes. */
  readonly contentKeys: readonly string[];
  readonly markKeys: readonly string[];
  /** The other repositories that keep a copy. */
  readonly holders: readonly string[];
  /** Copies that stay although no repository is known to keep them. */
  readonly strayKeys: readonly string[];
}

/** A pool that a path uses or has used. */
export interface UsedPool {
  readonly path: string;
  readonly poolId: string;
  readonly objectFormat: ObjectFormat;
  /** The incarnations of the path in this pool. */
  readonly repoIds: ReadonlySet<string>;
  /** The incarnations that those were forked from. */
  readonly ancestors: ReadonlySet<string>;
}

/** An artifact in the store. */
export interface HeldArtifact extends Artifact {
  /** The repositories whose retained generations reference it. The purged one retains only its newest. */
  readonly holders: readonly string[];
}

/** What a purge needs of the store, besides a collection. Errors: `store_unavailable`, `corrupt`. */
export interface StorePurge {
  /** The pools of every repository that ever had this path. Empty if there never was one. */
  poolsOf(path: string, signal: AbortSignal): Promise<readonly UsedPool[]>;

  /** Records that the path's incarnations were purged now, so that purges of their forks do not retain their earlier generations. */
  mark(pool: UsedPool, signal: AbortSignal): Promise<void>;

  /** All artifacts of the pool. Errors: `conflict` while a repository is being created in it. */
  artifacts(pool: UsedPool, signal: AbortSignal): Promise<readonly HeldArtifact[]>;

  /** Streams an artifact into a new file, and verifies it. Errors: `artifact_missing`. */
  fetch(pool: UsedPool, artifact: Artifact, file: string, signal: AbortSignal): Promise<void>;

  /** Deletes the path's copies of LFS objects, and reports which other repositories have one. Errors: as `artifacts`. */
  deleteLfsObjects(pool: UsedPool, oids: readonly string[], signal: AbortSignal): Promise<LfsCopies>;

  /** The names of the pool's artifacts. */
  storedNames(pool: UsedPool, signal: AbortSignal): Promise<readonly string[]>;

  /** The ids of all incarnations that are known to have used the pool. */
  incarnations(pool: UsedPool, signal: AbortSignal): Promise<readonly string[]>;
}
