import type { OutgoingHttpHeaders, ServerHttp2Stream } from "node:http2";
import { abortable } from "../../base/index.ts";
import { acceptedEncodings } from "./wire/decode-request.ts";
import { frameOf } from "./wire/message-reader.ts";

/** A literal and one spread cost a fraction of two spreads. */
function withFixedHeader(header: OutgoingHttpHeaders): OutgoingHttpHeaders {
  return { ":status": 200, "content-type": "application/grpc+proto", "grpc-accept-encoding": acceptedEncodings, ...header };
}

/** A call's response: a header, messages, and the status in the trailers. Does nothing once the client has disconnected. */
export class Response {
  readonly #stream: ServerHttp2Stream;
  #hasHeader = false;
  /** Resolves when the last message has been written to the connection. */
  #written = Promise.resolve();

  constructor(stream: ServerHttp2Stream) {
    this.#stream = stream;
  }

  get #isClosed(): boolean {
    return this.#stream.destroyed || this.#stream.closed;
  }

  /** Sends the header, unless it was sent already. */
  begin(header: OutgoingHttpHeaders): void {
    if (this.#hasHeader || this.#isClosed) return;
    this.#hasHeader = true;
    this.#stream.respond(withFixedHeader(header), { waitForTrailers: true });
  }

  /**
   * Sends an encoded message. Resolves when the next one may be sent: a large one may be in flight while the caller prepares another.
   * Errors: the signal's reason.
   */
  async send(message: Uint8Array, signal: AbortSignal): Promise<void> {
    signal.throwIfAborted();
    if (this.#isClosed) return;
    const previousWrite = this.#written;
    let canWriteMore = false;
    this.#written = new Promise((resolve) => {
      canWriteMore = this.#stream.write(frameOf(message), () => resolve());
    });
    if (!canWriteMore) await abortable(previousWrite, signal);
  }

  /** Ends a successful call. `last` is a final message, which is cheaper to send together with the end of the stream. */
  end(trailer: OutgoingHttpHeaders, last?: Uint8Array): void {
    this.#finish({ "grpc-status": 0, ...trailer }, last && frameOf(last));
  }

  /** Ends a call with the status in `trailer`. */
  fail(trailer: OutgoingHttpHeaders): void {
    if (this.#hasHeader) this.#finish(trailer);
    else if (!this.#isClosed) this.#stream.respond(withFixedHeader(trailer), { endStream: true });
    // Discard the rest of the request. A reset would reach some clients before the status.
    this.#stream.resume();
  }

  #finish(trailer: OutgoingHttpHeaders, last?: Buffer): void {
    if (this.#isClosed) return;
    this.#stream.once("wantTrailers", () => this.#stream.sendTrailers(trailer));
    this.#stream.end(last);
  }
}
