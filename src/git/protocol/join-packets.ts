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
