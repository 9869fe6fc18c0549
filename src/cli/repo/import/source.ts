import type { SourcePointer } from "./lfs-pointers.ts";
import type { SourceRefs } from "./source-refs.ts";

/** A repository outside of the cluster. */
export interface ImportSource {
  /** The directory or URL. */
  readonly name: string;
  /** Whether `open` copies the repository over a network first. */
  readonly isRemote: boolean;
  /** The current refs; cheap. */
  readRefs(signal: AbortSignal): Promise<SourceRefs>;
  /** Makes the objects reachable from `refs` readable. */
  open(refs: SourceRefs, signal: AbortSignal): Promise<OpenSource>;
}

export interface OpenSource extends AsyncDisposable {
  /** The refs at the time of opening. */
  readonly refs: SourceRefs;
  /** A git directory on this machine with the objects. */
  readonly gitDir: string;
  /** Makes the LFS objects of `pointers` readable, as far as the source has them. */
  lfsObjects(pointers: readonly SourcePointer[], signal: AbortSignal): Promise<LocalLfsObjects>;
}

/** LFS objects on this machine. */
export interface LocalLfsObjects {
  /** Each has the layout of git-lfs: `aa/bb/<oid>`. */
  readonly directories: readonly string[];
  /** The reason and the remedy for an object that is in none of them. */
  readonly whyMissing: string;
}
