/** A cached artifact or the prefix of one, and how far its content is trusted. */
export interface Entry {
  readonly name: string;
  readonly path: string;
  readonly sizeBytes: number;
  /** The file's modification time when its digest was last verified; undefined if it is not trusted. */
  trustedMtimeMs: number | undefined;
  /** When this process last verified it. */
  checkedAtMs: number;
}

/** An entry whose digest has not been verified yet. */
export function newEntry(name: string, path: string, sizeBytes: number): Entry {
  return { name, path, sizeBytes, trustedMtimeMs: undefined, checkedAtMs: Number.NEGATIVE_INFINITY };
}

/**
 * How long a digest counts as verified while the file's size and modification time are unchanged. It grows with the file's size, so that a
 * client that makes git fail on purpose costs little disk and CPU time.
 */
export function recheckAfterMs(sizeBytes: number): number {
  return Math.max(10_000, sizeBytes / 2000);
}
