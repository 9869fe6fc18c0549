import { nextSlice } from "../../base/index.ts";

const maxChunkBytes = 64 * 1024;

/** Splits large chunks and lets the event loop run between the parts, for readers that look at each of up to a million packets in a chunk. */
export async function* boundedChunks(source: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array, void, undefined> {
  for await (const chunk of source) {
    for (let at = 0; at < chunk.length; at += maxChunkBytes) {
      if (at > 0) await nextSlice();
      yield chunk.subarray(at, at + maxChunkBytes);
    }
  }
}
