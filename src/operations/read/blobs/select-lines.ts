import type { Chunks } from "../byte-stream.ts";

/** Line numbers, from 1. Both lines are included. */
export interface LineRange {
  readonly start: number;
  readonly end: number;
}

/** Yields the lines of a range, up to `limitBytes` of them; all if that is negative. Reads no further than it must. */
export async function* selectLines(chunks: Chunks, { start, end }: LineRange, limitBytes: number): AsyncGenerator<Uint8Array> {
  let line = 1;
  let remainingBytes = limitBytes < 0 ? Number.POSITIVE_INFINITY : limitBytes;
  /** The offset in `chunk` at which line `wanted` begins, or the chunk's end. */
  const seek = (chunk: Uint8Array, from: number, wanted: number): number => {
    let at = from;
    for (; line < wanted; line++) {
      const newline = chunk.indexOf(0x0a, at);
      if (newline === -1) return chunk.length;
      at = newline + 1;
    }
    return at;
  };
  if (remainingBytes === 0) return;
  for await (const chunk of chunks) {
    const from = seek(chunk, 0, start);
    const selected = chunk.subarray(from, Math.min(seek(chunk, from, end + 1), from + remainingBytes));
    remainingBytes -= selected.length;
    if (selected.length > 0) yield selected;
    if (line > end || remainingBytes === 0) return;
  }
}
