import { abortable, CodedError, sharedAbortController, startDeadline, writeMessage } from "../../base/index.ts";
import type { YamuxStream } from "../../network/index.ts";
import { unframe } from "./frames.ts";

const magic = "sidechannel";
/** A node begins a sidechannel with the magic word and the id of the call. */
export const greetingBytes = magic.length + 8;
/** The client's response to that. */
export const confirmation = "ok";
const handshakeMs = 5000;

/** A stream beside a call, for what would be slow as messages. Disposing it ends it without what is not sent yet, unless it was ended. */
export class Sidechannel implements Disposable {
  /** What the client sends, until it closes its side. Errors: `protocol_error`, `cancelled`. */
  readonly requests: AsyncIterable<Uint8Array>;
  readonly #stream: YamuxStream;
  readonly #left = sharedAbortController();

  private constructor(stream: YamuxStream, received: AsyncIterable<Buffer>) {
    this.#stream = stream;
    this.requests = unframe(received);
    const leave = () => this.#left.abort(new CodedError("cancelled", "the client closed the sidechannel"));
    if (stream.peerHasEnded || stream.destroyed) leave();
    stream.once("peerEnd", leave).once("close", leave);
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
      return new Sidechannel(stream, joined(received, chunks));
    } catch (error) {
      stream.abandon();
      signal.throwIfAborted();
      throw new CodedError("node_unavailable", "the client did not take the sidechannel of its call", {}, { cause: error });
    }
  }

  /** Aborts when the client closes the stream. Nothing that is written afterwards reaches it. */
  get signal(): AbortSignal {
    return this.#left.signal;
  }

  /** Resolves when the client may get more. Errors: the reason of `signal`. */
  write(bytes: Uint8Array): Promise<void> {
    return writeMessage(this.#stream, bytes, this.signal);
  }

  /** Resolves when everything is on its way to the client. Errors: the reason of `signal`. */
  async end(): Promise<void> {
    this.signal.throwIfAborted();
    const ended = new Promise<void>((resolve) => this.#stream.end(resolve));
    // What the client still sends would keep its own end from being seen.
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

async function* joined(first: Buffer, rest: AsyncIterable<Buffer>): AsyncGenerator<Buffer, void, undefined> {
  yield first;
  yield* rest;
}
