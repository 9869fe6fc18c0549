/** The pack header follows the negotiation, which is shorter than this. */
const headBytes = 256 * 1024;

/** Reads the response to a `fetch` command to its end, and returns the number of objects that its pack declares. */
export async function packObjectCount(response: AsyncIterable<Buffer>): Promise<number> {
  let head = Buffer.alloc(0);
  for await (const chunk of response) if (head.length < headBytes) head = Buffer.concat([head, chunk]);
  const section = head.indexOf("packfile\n");
  if (section < 0) throw new Error(`the response has no pack: ${head.toString("latin1", 0, 200)}`);
  let pack = Buffer.alloc(0);
  for (let at = section + "packfile\n".length; pack.length < 12; ) {
    const length = Number.parseInt(head.toString("latin1", at, at + 4), 16);
    if (!(length > 4)) throw new Error("the response has no pack header");
    if (head[at + 4] === 1) pack = Buffer.concat([pack, head.subarray(at + 5, at + length)]);
    at += length;
  }
  return pack.readUInt32BE(8);
}
