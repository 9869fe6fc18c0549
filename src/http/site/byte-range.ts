/** A byte range: `from` is inclusive, `to` exclusive. */
export interface ByteRange {
  readonly from: number;
  readonly to: number;
}

/** A file in a store. */
export interface StoredFile {
  readonly sizeBytes: number;
  read(range: ByteRange): Promise<{ readonly body: AsyncIterable<Uint8Array> } & AsyncDisposable>;
}

/**
 * Parses a `Range` header for a file of `sizeBytes`. Returns undefined if the whole file is to be sent, as for multiple ranges, and
 * "outside" if the range starts at or beyond the end of the file.
 */
export function parseRange(header: string | undefined, sizeBytes: number): ByteRange | "outside" | undefined {
  const [, first, last] = /^bytes=(\d{0,15})-(\d{0,15})$/.exec(header?.trim() ?? "") ?? [];
  if (first === undefined || last === undefined || (first === "" && last === "")) return undefined;
  const from = first === "" ? Math.max(0, sizeBytes - Number(last)) : Number(first);
  const to = first === "" || last === "" ? sizeBytes : Math.min(Number(last) + 1, sizeBytes);
  if (from >= sizeBytes) return "outside";
  return from < to ? { from, to } : undefined;
}
