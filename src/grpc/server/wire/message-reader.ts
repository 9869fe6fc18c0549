import { CodedError } from "../../../base/index.ts";

/** A flag for compression, and the length of the message. */
const prefixBytes = 5;
/** The buffer for a partial message is at most this multiple of the bytes received so far. */
const growthFactor = 16;

export interface EncodedMessage {
  readonly isCompressed: boolean;
  readonly bytes: Buffer;
}

/** Prepends gRPC's length prefix to an encoded message. */
export function frameOf(message: Uint8Array): Buffer {
  const frame = Buffer.allocUnsafe(prefixBytes + message.length);
  frame[0] = 0;
  frame.writeUInt32BE(message.length, 1);
  frame.set(message, prefixBytes);
  return frame;
}

/** Splits a byte stream into gRPC messages. Partial messages are copied, because even a one-byte chunk retains Node's whole read buffer. */
export class MessageReader {
  readonly #maxBytes: number;
  /** The bytes received since the last message that `next` returned. */
  #bytes: Buffer = Buffer.alloc(0);
  /** Backing buffer of `#bytes`, with spare capacity. Undefined while `#bytes` is a slice of a chunk. */
  #buffer: Buffer | undefined;

  constructor(maxBytes: number) {
    this.#maxBytes = maxBytes;
  }

  /** Whether unconsumed bytes remain. */
  get hasRemainder(): boolean {
    return this.#bytes.length > 0;
  }

  /** How many such bytes there are. */
  get restBytes(): number {
    return this.#bytes.length;
  }

  /** Appends a chunk. Before the next `push`, call `next` until it returns undefined. */
  push(chunk: Buffer): void {
    const at = this.#bytes.length;
    if (at === 0) {
      this.#bytes = chunk;
      return;
    }
    const length = at + chunk.length;
    const buffer = this.#buffer && length <= this.#buffer.length ? this.#buffer : this.#grow(length);
    buffer.set(chunk, at);
    this.#bytes = buffer.subarray(0, length);
  }

  /** The next message, or undefined if it is incomplete. Errors: `limit_exceeded` as soon as its prefix declares too large a size. */
  next(): EncodedMessage | undefined {
    const end = this.#end();
    if (end === undefined || this.#bytes.length < end) {
      if (this.hasRemainder && !this.#buffer) this.#bytes = this.#grow(this.#bytes.length).subarray(0, this.#bytes.length);
      return undefined;
    }
    const message = { isCompressed: this.#bytes[0] !== 0, bytes: this.#bytes.subarray(prefixBytes, end) };
    this.#bytes = this.#bytes.subarray(end);
    this.#buffer = undefined;
    return message;
  }

  /** The end offset of the message, once its prefix has arrived. */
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

  /**
   * Copies the bytes to a buffer of at least `length`, sized for the whole message once enough of it has arrived: a prefix alone reserves
   * no memory.
   */
  #grow(length: number): Buffer {
    const buffer = Buffer.allocUnsafeSlow(Math.max(length, Math.min(this.#end() ?? prefixBytes, growthFactor * length)));
    buffer.set(this.#bytes);
    this.#buffer = buffer;
    return buffer;
  }
}
