import { CodedError } from "../../base/index.ts";

export const frameType = { data: 0, windowUpdate: 1, ping: 2, goAway: 3 } as const;

/** Flags of a stream's frames. */
export const frameFlag = { syn: 1, ack: 2, fin: 4, rst: 8 } as const;

export const frameHeaderBytes = 12;

/** The header of a frame. Only data frames have a payload after it. */
export interface FrameHeader {
  readonly type: number;
  readonly flags: number;
  /** 0 stands for the whole session. */
  readonly streamId: number;
  /** The payload length, the window delta, the ping value, or the GoAway error code. */
  readonly length: number;
}

export function encodeFrameHeader({ type, flags, streamId, length }: FrameHeader): Buffer {
  const bytes = Buffer.allocUnsafe(frameHeaderBytes);
  bytes[0] = 0;
  bytes[1] = type;
  bytes.writeUInt16BE(flags, 2);
  bytes.writeUInt32BE(streamId, 4);
  bytes.writeUInt32BE(length, 8);
  return bytes;
}

/** Reads the first 12 bytes of `bytes`. Errors: `protocol_error`. */
export function decodeFrameHeader(bytes: Buffer): FrameHeader {
  const [version, type = 0] = bytes;
  if (version !== 0 || type > frameType.goAway) throw new CodedError("protocol_error", "not a frame of yamux", { version, type });
  return { type, flags: bytes.readUInt16BE(2), streamId: bytes.readUInt32BE(4), length: bytes.readUInt32BE(8) };
}
