import { CodedError } from "../../base/index.ts";

const lengthBytes = 4;
/** The longest frame of git's format, which the client uses. */
const maxFrameBytes = 65_520;

/** What a client sends after its last frame. */
export const endFrame: Buffer = Buffer.from("0000");

/** The frame for a piece that `unframe` has yielded. */
export function frame(piece: Uint8Array): Buffer {
  return Buffer.concat([Buffer.from((lengthBytes + piece.length).toString(16).padStart(lengthBytes, "0")), piece]);
}

/**
 * Takes the frames off what a client sends: each begins with its own length in four hexadecimal digits, and `0000` is the end. Errors:
 * `protocol_error`; `cancelled` if the stream ends before that.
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
      left = payloadOf(header);
      header = "";
    }
  }
  throw new CodedError("cancelled", "the client closed the sidechannel in the middle of its request");
}

function payloadOf(header: string): number {
  const length = /^[0-9a-f]{4}$/i.test(header) ? Number.parseInt(header, 16) : 0;
  if (length < lengthBytes || length > maxFrameBytes) throw new CodedError("protocol_error", "bad frame length in a sidechannel");
  return length - lengthBytes;
}
