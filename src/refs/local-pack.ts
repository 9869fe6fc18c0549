/**
 * The part of a history that a full repack writes as one pack. `base`: what the default branch, the tags and long-lived branches reach.
 * `topics`: what only the other branches reach. `internal`: what only refs reach that are neither branches nor tags.
 */
export type PackLayer = "base" | "topics" | "internal";

/** A pack on local disk, indexed and checked. The caller owns the files. */
export interface LocalPack {
  readonly packFile: string;
  readonly indexFile: string;
  readonly reverseIndexFile?: string;
  readonly bitmapFile?: string;
  readonly objectCount: number;
  readonly layer?: PackLayer | undefined;
  /** Whether every object referenced by the pack's objects is known to exist. */
  readonly linksExist?: boolean;
  /** The contents of the pack and index files, if they are in memory. */
  readonly content?: { readonly pack: Uint8Array; readonly index: Uint8Array };
}
