import { abortable, CodedError, sharedAbortController, startDeadline, writeMessage } from "../../../base/index.ts";
import type { YamuxStream } from "../../../network/index.ts";
import { unframe } from "./frames.ts";

const magic = "sidechannel";
/** A node starts a sidechannel with the magic string and the sidechannel's id. */
export const greetingBytes = magic.length + 8;
/** The client's response to the greeting. */
export const confirmation = "ok";
const handshakeMs = 5000;

/** A raw stream beside a call, for data that would be slow as gRPC messages. Disposing it before `end` aborts it and drops unsent data. */
export class Sidechannel implements Disposable {
  /** What the client sends, until it closes its side. Errors: `protocol_error`, `cancelled`. */
  readonly requests: AsyncIterable<Uint8Array>;
  readonly #stream: YamuxStream;
  readonly #closed = sharedAbortController();

  private constructor(stream: YamuxStream, received: AsyncIterable<Buffer>) {
    this.#stream = stream;
    this.requests = unframe(received);
    const onClosed = () => this.#closed.abort(new CodedError("cancelled", "the client closed the sidechannel"));
    if (stream.peerHasEnded || stream.destroyed) onClosed();
    stream.once("peerEnd", onClosed).once("close", onClosed);
  }

  /** Tells the client to which of its calls `stream` belongs. Errors: `node_unavailable` if the client does not confirm that. */
  static async open(stream: YamuxStream, id: bigint, signal: AbortSignal): Promise<Sidechannel> {
    const chunks = stream.iterator({ destroyOnReturn: false }) as AsyncIterableIterator<Buffer>;
    const greeting = Buffer.alloc(greetingBytes);
    greeting.write(magic, "latin1");
    greeting.writeBigInt64BE(id, magic.length);
    stream.write(greeting);
    using deadline = startDeadline(stream.clock, handshakeMs, signal);
    try {
      const received = await abortable(readConfirmation(chunks), deadline.signal);
      return new Sidechannel(stream, prepend(received, chunks));
    } catch (error) {
      stream.abandon();
      signal.throwIfAborted();
      throw new CodedError("node_unavailable", "the client did not take the sidechannel of its call", {}, { cause: error });
    }
  }

  /** Aborts when the client closes the stream. Nothing that is written afterwards reaches it. */
  get signal(): AbortSignal {
    return this.#closed.signal;
  }

  /** Resolves when more may be written. Errors: the reason of `signal`. */
  write(bytes: Uint8Array): Promise<void> {
    return writeMessage(this.#stream, bytes, this.signal);
  }

  /** Resolves when all data is flushed. Errors: the reason of `signal`. */
  async end(): Promise<void> {
    this.signal.throwIfAborted();
    const ended = new Promise<void>((resolve) => this.#stream.end(resolve));
    // Discard the client's remaining data, which would hide the end of its side.
    this.#stream.resume();
    await abortable(ended, this.signal);
  }

  [Symbol.dispose](): void {
    if (!this.#stream.writableEnded && !this.#stream.destroyed) this.#stream.abandon();
  }
}

async function readConfirmation(chunks: AsyncIterator<Buffer>): Promise<Buffer> {
  let received: Buffer = Buffer.alloc(0);
  while (received.length < confirmation.length) {
    const { done, value } = await chunks.next();
    if (done) throw new CodedError("cancelled", "the client closed the sidechannel");
    received = Buffer.concat([received, value]);
  }
  if (received.toString("latin1", 0, confirmation.length) !== confirmation)
    throw new CodedError("protocol_error", "the client sent an unexpected response");
  return received.subarray(confirmation.length);
}

async function* prepend(first: Buffer, rest: AsyncIterable<Buffer>): AsyncGenerator<Buffer, void, undefined> {
  yield first;
  yield* rest;
}
