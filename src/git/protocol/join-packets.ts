import { nextSlice, Slices } from "../../base/index.ts";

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
