import { setSize } from "./tar-header.ts";
import { padded } from "./tar-reader.ts";

const recordBytes = 10_240;

/** A tar entry. `blocks` is its header, preceded by any extended headers. */
export interface TarEntry {
  readonly blocks: Buffer;
  readonly sizeBytes: number;
  readonly content: AsyncIterable<Uint8Array>;
}

/** Writes a tar archive. */
export async function* writeTar(files: AsyncIterable<TarEntry>): AsyncGenerator<Uint8Array> {
  let total = 0;
  for await (const { blocks, sizeBytes, content } of files) {
    yield blocks;
    for await (const chunk of content) yield chunk;
    if (padded(sizeBytes) > sizeBytes) yield Buffer.alloc(padded(sizeBytes) - sizeBytes);
    total += blocks.length + padded(sizeBytes);
  }
  // Two zero blocks end the archive, and the last record is padded to full size.
  yield Buffer.alloc(Math.ceil((total + 1024) / recordBytes) * recordBytes - total);
}

/** Changes the size in a header, which is the last of `blocks`. */
export function withSize(blocks: Buffer, sizeBytes: number): Buffer {
  const changed = Buffer.from(blocks);
  setSize(changed.subarray(-512), sizeBytes);
  return changed;
}
