import { CodedError } from "../../../base/index.ts";

const lengthBytes = 4;
/** The maximum length of a pkt-line, the framing that the client uses. */
const maxFrameBytes = 65_520;

/** The flush packet, which a client sends after its last frame. */
export const endFrame: Buffer = Buffer.from("0000");

/** Frames a chunk that `unframe` has yielded. */
export function frame(payload: Uint8Array): Buffer {
  return Buffer.concat([Buffer.from((lengthBytes + payload.length).toString(16).padStart(lengthBytes, "0")), payload]);
}

/**
 * Strips the pkt-line framing from a client's data: each frame starts with its length in four hex digits, and `0000` ends the stream.
 * Errors: `protocol_error`; `cancelled` if the stream ends before that.
 */
export async function* unframe(source: AsyncIterable<Buffer>): AsyncGenerator<Buffer, void, undefined> {
  let header = "";
  let left = 0;
  for await (const chunk of source) {
    for (let at = 0; at < chunk.length; ) {
      if (left > 0) {
        const piece = chunk.subarray(at, at + left);
        left -= piece.length;
        at += piece.length;
        yield piece;
        continue;
      }
      const taken = chunk.toString("latin1", at, at + lengthBytes - header.length);
      header += taken;
      at += taken.length;
      if (header.length < lengthBytes) break;
      if (header === "0000") return;
      left = payloadLength(header);
      header = "";
    }
  }
  throw new CodedError("cancelled", "the client closed the sidechannel in the middle of its request");
}

function payloadLength(header: string): number {
  const length = /^[0-9a-f]{4}$/i.test(header) ? Number.parseInt(header, 16) : 0;
  if (length < lengthBytes || length > maxFrameBytes) throw new CodedError("protocol_error", "bad frame length in a sidechannel");
  return length - lengthBytes;
}
