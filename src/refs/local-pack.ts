/** A pack on local disk, indexed and checked. The caller owns the files. */
export interface LocalPack {
  readonly packFile: string;
  readonly indexFile: string;
  readonly reverseIndexFile?: string;
  readonly bitmapFile?: string;
  readonly objectCount: number;
  /** Whether every object referenced by the pack's objects is known to exist. */
  readonly linksExist?: boolean;
  /** The contents of the pack and index files, if they are in memory. */
  readonly content?: { readonly pack: Uint8Array; readonly index: Uint8Array };
}
