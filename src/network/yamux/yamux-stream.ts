import { Duplex } from "node:stream";
import { type Clock, CodedError } from "../../base/index.ts";
import { ByteQueue } from "./byte-queue.ts";
import { type FrameHeader, frameFlag, frameType } from "./frame.ts";

/** The window of each new stream, which the protocol fixes. */
export const initialWindowBytes = 256 * 1024;

/** What a stream needs of its session. */
export interface StreamSession {
  readonly clock: Clock;
  /** The payload length must match `header.length`. */
  send(header: FrameHeader, payload?: readonly Uint8Array[]): void;
  /** Calls the stream's `sendNext` when the connection is writable. */
  scheduleSend(stream: YamuxStream): void;
  /** Removes a finished stream. Frames that still arrive for it are dropped. */
  removeStream(stream: YamuxStream): void;
}

export interface StreamOptions {
  readonly id: number;
  /** The receive window. At least `initialWindowBytes`. */
  readonly windowBytes: number;
  /** `syn` if this side opens the stream, `ack` if the peer has. */
  readonly firstFlag: number;
  /** After this side half-closes, how long the peer may take to close its side. */
  readonly closeTimeoutMs: number;
}

/** One frame should not keep other streams waiting for long. */
const maxFrameBytes = 128 * 1024;
const maxSendWindowBytes = 2 ** 32;

/**
 * One stream of a session. If the reader stalls, the peer can send at most one window. `end()` only half-closes. An error is the reason for
 * the "close" event; no "error" listener is required.
 */
export class YamuxStream extends Duplex {
  readonly id: number;
  readonly #options: StreamOptions;
  readonly #session: StreamSession;
  readonly #receiveBuffer = new ByteQueue();
  #wantsData = false;
  #receiveWindow: number;
  /** Bytes consumed but not yet returned to the peer in a window update. */
  #credit = 0;
  #sendWindow = initialWindowBytes;
  #unsent: Uint8Array[] = [];
  #onSent: ((error?: Error) => void) | undefined;
  #isAbandoned = false;
  #finSent = false;
  #finReceived = false;
  #closeTimer: Disposable | undefined;

  constructor(options: StreamOptions, session: StreamSession) {
    super({ allowHalfOpen: true });
    this.id = options.id;
    this.#options = options;
    this.#session = session;
    this.#receiveWindow = options.windowBytes;
    this.on("error", () => {});
    this.#sendControl(options.firstFlag, options.windowBytes - initialWindowBytes);
  }

  get clock(): Clock {
    return this.#session.clock;
  }

  /** Whether the peer has sent FIN. The "peerEnd" event reports it, even while received data is unread. */
  get peerHasEnded(): boolean {
    return this.#finReceived;
  }

  /** Charges a data frame to the receive window. Errors: `protocol_error` if the peer exceeds the window. */
  consumeReceiveWindow(bytes: number): void {
    if (this.#finReceived) throw new CodedError("protocol_error", "data after the end of a stream", { streamId: this.id });
    if (bytes > this.#receiveWindow) throw new CodedError("protocol_error", "more data than the window allows", { streamId: this.id });
    this.#receiveWindow -= bytes;
  }

  receive(chunk: Buffer): void {
    if (this.destroyed) return;
    if (this.#wantsData) this.#deliver(chunk);
    else this.#receiveBuffer.add(chunk);
  }

  /** Handles the peer's FIN. */
  endReceiving(): void {
    if (this.#finReceived || this.destroyed) return;
    this.#finReceived = true;
    this.emit("peerEnd");
    if (this.#wantsData) this.push(null);
    this.#closeIfFinished();
  }

  widenSendWindow(bytes: number): void {
    this.#sendWindow = Math.min(this.#sendWindow + bytes, maxSendWindowBytes);
    if (this.#unsent.length > 0) this.#session.scheduleSend(this);
  }

  /** Half-closes, discarding unsent data and any data that still arrives. What the peer has received remains valid. */
  abandon(): void {
    this.#isAbandoned = true;
    this.#unsent = [];
    this.#sent();
    this.resume();
    this.end();
  }

  /** Sends one frame of the pending data. */
  sendNext(): void {
    const payload: Uint8Array[] = [];
    let budget = Math.min(this.#sendWindow, maxFrameBytes);
    const allowed = budget;
    while (budget > 0) {
      const chunk = this.#unsent.shift();
      if (!chunk) break;
      payload.push(chunk.subarray(0, budget));
      if (chunk.length > budget) this.#unsent.unshift(chunk.subarray(budget));
      budget -= Math.min(chunk.length, budget);
    }
    const length = allowed - budget;
    if (length > 0) this.#session.send({ type: frameType.data, flags: 0, streamId: this.id, length }, payload);
    this.#sendWindow -= length;
    if (this.#unsent.length === 0) this.#sent();
    else if (this.#sendWindow > 0) this.#session.scheduleSend(this);
  }

  override _read(): void {
    this.#wantsData = true;
    while (this.#wantsData) {
      const chunk = this.#receiveBuffer.take();
      if (!chunk) break;
      this.#deliver(chunk);
    }
    if (this.#wantsData && this.#finReceived) this.push(null);
  }

  override _write(chunk: Buffer, _encoding: BufferEncoding, done: (error?: Error) => void): void {
    this.#startSending([chunk], done);
  }

  override _writev(chunks: { readonly chunk: Buffer }[], done: (error?: Error) => void): void {
    this.#startSending(
      chunks.map(({ chunk }) => chunk),
      done,
    );
  }

  override _final(done: () => void): void {
    this.#finSent = true;
    this.#sendControl(frameFlag.fin, 0);
    const { closeTimeoutMs } = this.#options;
    if (!this.#finReceived) this.#closeTimer = this.#session.clock.timer(closeTimeoutMs, () => this.destroy());
    done();
    this.#closeIfFinished();
  }

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    this.#closeTimer?.[Symbol.dispose]();
    this.#receiveBuffer.clear();
    if (!this.#finSent || !this.#finReceived) this.#sendControl(frameFlag.rst, 0);
    this.#session.removeStream(this);
    this.#unsent = [];
    const onSent = this.#onSent;
    this.#onSent = undefined;
    onSent?.(error ?? new CodedError("cancelled", "the stream was closed"));
    done(error);
  }

  #startSending(chunks: Uint8Array[], done: (error?: Error) => void): void {
    this.#unsent = this.#isAbandoned ? [] : chunks.filter(({ length }) => length > 0);
    this.#onSent = done;
    if (this.#unsent.length === 0) this.#sent();
    else if (this.#sendWindow > 0) this.#session.scheduleSend(this);
  }

  #sent(): void {
    const onSent = this.#onSent;
    this.#onSent = undefined;
    onSent?.();
  }

  #deliver(chunk: Buffer): void {
    this.#credit += chunk.length;
    this.#wantsData = this.push(chunk);
    if (this.#credit < this.#options.windowBytes / 2 || this.#finReceived) return;
    const credit = this.#credit;
    this.#credit = 0;
    this.#receiveWindow += credit;
    this.#sendControl(0, credit);
  }

  #sendControl(flags: number, length: number): void {
    this.#session.send({ type: frameType.windowUpdate, flags, streamId: this.id, length });
  }

  /** Once both sides have sent FIN, the stream no longer counts towards the session's limits. Received data can still be read. */
  #closeIfFinished(): void {
    if (!this.#finSent || !this.#finReceived) return;
    this.#closeTimer?.[Symbol.dispose]();
    this.#session.removeStream(this);
  }
}
