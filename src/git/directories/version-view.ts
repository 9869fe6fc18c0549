import type { RefSnapshot } from "../../refs/index.ts";

/** Where the objects of one version are. */
export interface ObjectSnapshot {
  /** Has `pack/` with the packs of one generation. It may get those of later ones. */
  readonly objectDir: string;
  /** Further object directories, beside those that `objectDir` itself names. */
  readonly alternates?: readonly string[];
  /** Changes when a running `cat-file` would miss a change, such as one to the list of alternates. Absent if nothing can change. */
  readonly objectsVersion?: string;
  /** The commits where a shallow history ends. Their parents are missing on purpose. */
  readonly shallowOids?: ReadonlySet<string>;
  /** Whether `info/grafts` exists, which gives commits other parents. */
  readonly hasGrafts?: boolean;
}

/** Directories that git children may read. Nothing is evicted from them while the pin behind them is held. */
export interface VersionDirs extends ObjectSnapshot {
  /** Has `HEAD`, `refs/`, `packed-refs` and `config`, but no objects. The refs may be missing unless they were asked for. */
  readonly gitDir: string;
}

/** Which refs git looks up: none, only the tags, or all of them and HEAD. */
export type RefScope = boolean | "tags";

/** One version of a repository, as a call sees it. */
export interface VersionView extends RefSnapshot {
  /**
   * The directories. The first call fills the cache. Ask for the refs only where git itself looks them up, because each version has to write its
   * own.
   */
  snapshot(signal: AbortSignal, options?: { readonly withRefs: RefScope }): Promise<VersionDirs>;
  /**
   * Only the objects, without checking that the files still exist: for callers that retry after git reports damage. Absent where `snapshot`
   * is as cheap.
   */
  objects?(signal: AbortSignal): Promise<ObjectSnapshot>;
}

/** The objects of a view, at the least cost. */
export async function objectsOf(view: VersionView, signal: AbortSignal): Promise<ObjectSnapshot> {
  return await (view.objects ? view.objects(signal) : view.snapshot(signal));
}
