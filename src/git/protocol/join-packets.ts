import { nextSlice, Slices } from "../../base/index.ts";

const maxChunkBytes = 64 * 1024;

/** Joins packets, which are strings of bytes, and lets the event loop run between slices of them. */
export async function joinPackets(packets: Iterable<string>): Promise<Buffer> {
  const slices = new Slices();
  const parts: Buffer[] = [];
  let text = "";
  for (const packet of packets) {
    text += packet;
    if (!slices.isOver()) continue;
    parts.push(Buffer.from(text, "latin1"));
    text = "";
    await nextSlice();
  }
  const last = Buffer.from(text, "latin1");
  return parts.length === 0 ? last : Buffer.concat([...parts, last]);
}

/** Joins lines for git's standard input, like `joinPackets`. */
export function joinLines(lines: Iterable<string>): Promise<Buffer> {
  return joinPackets(terminated(lines));
}

function* terminated(lines: Iterable<string>): Iterable<string> {
  for (const line of lines) yield `${line}\n`;
}

/** Splits large chunks and lets the event loop run between the parts, for readers that look at each of up to a million packets in a chunk. */
export async function* boundedChunks(source: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array, void, undefined> {
  for await (const chunk of source) {
    for (let at = 0; at < chunk.length; at += maxChunkBytes) {
      if (at > 0) await nextSlice();
      yield chunk.subarray(at, at + maxChunkBytes);
    }
  }
}
