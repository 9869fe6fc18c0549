import { CodedError } from "../../base/index.ts";

/** A flag for compression, and the length of the message. */
const prefixBytes = 5;
/** An unfinished message gets room for so many times what has come of it. */
const growth = 16;

export interface EncodedMessage {
  readonly isCompressed: boolean;
  readonly bytes: Buffer;
}

/** Puts gRPC's prefix before an encoded message. */
export function frameOf(message: Uint8Array): Buffer {
  const frame = Buffer.allocUnsafe(prefixBytes + message.length);
  frame[0] = 0;
  frame.writeUInt32BE(message.length, 1);
  frame.set(message, prefixBytes);
  return frame;
}

/**
 * Finds the messages in the bytes of a request. It copies what it must keep: even a chunk of one byte holds all that the platform has read from
 * the connection with it.
 */
export class MessageReader {
  readonly #maxBytes: number;
  /** What has come since the last message that `next` has returned. */
  #bytes: Buffer = Buffer.alloc(0);
  /** Begins with `#bytes` and has room for more. Undefined while `#bytes` is a part of a chunk. */
  #kept: Buffer | undefined;

  constructor(maxBytes: number) {
    this.#maxBytes = maxBytes;
  }

  /** Whether bytes are left that belong to no message that `next` has returned. */
  get hasRest(): boolean {
    return this.#bytes.length > 0;
  }

  /** How many such bytes there are. */
  get restBytes(): number {
    return this.#bytes.length;
  }

  /** Takes the next bytes. Call `next` before the next `push`, until it returns undefined. */
  push(chunk: Buffer): void {
    const at = this.#bytes.length;
    if (at === 0) {
      this.#bytes = chunk;
      return;
    }
    const length = at + chunk.length;
    const kept = this.#kept && length <= this.#kept.length ? this.#kept : this.#keep(length);
    kept.set(chunk, at);
    this.#bytes = kept.subarray(0, length);
  }

  /** The next message, or undefined if it is not whole yet. Errors: `limit_exceeded` as soon as its prefix says that it is too long. */
  next(): EncodedMessage | undefined {
    const end = this.#end();
    if (end === undefined || this.#bytes.length < end) {
      if (this.hasRest && !this.#kept) this.#bytes = this.#keep(this.#bytes.length).subarray(0, this.#bytes.length);
      return undefined;
    }
    const message = { isCompressed: this.#bytes[0] !== 0, bytes: this.#bytes.subarray(prefixBytes, end) };
    this.#bytes = this.#bytes.subarray(end);
    this.#kept = undefined;
    return message;
  }

  /** Where the message ends, once its prefix is there. */
  #end(): number | undefined {
    if (this.#bytes.length < prefixBytes) return undefined;
    const bytes = this.#bytes.readUInt32BE(1);
    if (bytes > this.#maxBytes) {
      throw new CodedError("limit_exceeded", `the request message is too long: it may have at most ${this.#maxBytes} bytes`, {
        bytes,
        maxBytes: this.#maxBytes,
      });
    }
    return prefixBytes + bytes;
  }

  /** Copies the bytes to where `length` have room, and the whole message if much of it is there: a prefix alone reserves no memory. */
  #keep(length: number): Buffer {
    const kept = Buffer.allocUnsafeSlow(Math.max(length, Math.min(this.#end() ?? prefixBytes, growth * length)));
    kept.set(this.#bytes);
    this.#kept = kept;
    return kept;
  }
}
