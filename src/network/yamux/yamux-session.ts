import type { Duplex } from "node:stream";
import { type Clock, CodedError } from "../../base/index.ts";
import { decodeFrameHeader, encodeFrameHeader, type FrameHeader, frameFlag, frameHeaderBytes, frameType } from "./frame.ts";
import { initialWindowBytes, type StreamSession, YamuxStream } from "./yamux-stream.ts";

export interface YamuxOptions {
  /** The side that opened the connection is the client. */
  readonly side: "client" | "server";
  /** The receive window of each stream that the peer opens. Default: 256 KiB, which is also the minimum. */
  readonly windowBytes: number;
  /** Maximum number of open streams initiated by the peer. Further ones are refused. Default: 1. */
  readonly maxPeerStreams: number;
  /** Maximum number of open streams initiated by this side. Default: 1,000. */
  readonly maxOwnStreams: number;
  /** After this side half-closes a stream, how long the peer may take to read the rest and close its side. Default: 5 min. */
  readonly closeTimeoutMs: number;
  /** After the session is closed, how long the peer may take to read the rest. Default: 5 s. */
  readonly lingerMs: number;
}

const defaultYamuxOptions = {
  windowBytes: initialWindowBytes,
  maxPeerStreams: 1,
  maxOwnStreams: 1000,
  closeTimeoutMs: 300_000,
  lingerMs: 5000,
};

/** Bounds the responses that a peer triggers but does not read. They are 12 bytes each. */
const maxUnreadBytes = 1024 * 1024;

/**
 * Multiplexes streams over one connection with [yamux](https://github.com/hashicorp/yamux/blob/master/spec.md). It responds to pings but
 * sends none: the protocols on the streams have their own keepalive. A protocol violation closes the connection.
 */
export class YamuxSession implements StreamSession {
  readonly clock: Clock;
  readonly #options: YamuxOptions;
  readonly #connection: Duplex;
  readonly #onStream: (stream: YamuxStream) => void;
  readonly #streams = new Map<number, YamuxStream>();
  /** Streams with data to send, in round-robin order. */
  readonly #sendQueue = new Set<YamuxStream>();
  readonly #header = Buffer.alloc(frameHeaderBytes);
  #headerLength = 0;
  #payload: { stream: YamuxStream | undefined; left: number; isLast: boolean } = { stream: undefined, left: 0, isLast: false };
  #nextId: number;
  #ownStreams = 0;
  #isClosing = false;
  #goAwayReceived = false;

  /** `onStream` gets each stream that the peer opens. The session reads the connection from now on. */
  constructor(
    options: Pick<YamuxOptions, "side"> & Partial<YamuxOptions>,
    deps: { readonly connection: Duplex; readonly clock: Clock; readonly onStream: (stream: YamuxStream) => void },
  ) {
    this.#options = { ...defaultYamuxOptions, ...options };
    this.#connection = deps.connection;
    this.clock = deps.clock;
    this.#onStream = deps.onStream;
    this.#nextId = options.side === "client" ? 1 : 2;
    const { connection } = deps;
    connection.on("error", () => {});
    connection.on("drain", () => this.#drainSendQueue());
    connection.on("close", () => this.#onConnectionLost());
    connection.on("data", (chunk: Buffer) => this.#receive(chunk));
  }

  /** Opens a stream. Errors: `limit_exceeded`, `cancelled` if the peer is gone. */
  open(): YamuxStream {
    const { maxOwnStreams, closeTimeoutMs } = this.#options;
    if (this.#isClosing || this.#goAwayReceived) throw new CodedError("cancelled", "the client closes the connection");
    if (this.#ownStreams >= maxOwnStreams || this.#nextId >= 2 ** 32)
      throw new CodedError("limit_exceeded", "too many streams on one connection", { maxOwnStreams });
    const id = this.#nextId;
    this.#nextId += 2;
    this.#ownStreams++;
    return this.#add({ id, windowBytes: initialWindowBytes, firstFlag: frameFlag.syn, closeTimeoutMs });
  }

  /** Ends all streams and the connection. */
  close(): void {
    if (this.#isClosing) return;
    this.send({ type: frameType.goAway, flags: 0, streamId: 0, length: 0 });
    this.#isClosing = true;
    this.#endStreams(undefined);
    this.#connection.end();
    const timer = this.clock.timer(this.#options.lingerMs, () => this.#connection.destroy());
    this.#connection.once("close", () => timer[Symbol.dispose]());
  }

  send(header: FrameHeader, payload: readonly Uint8Array[] = []): void {
    const connection = this.#connection;
    if (this.#isClosing || connection.destroyed || connection.writableEnded) return;
    if (payload.length === 0 && connection.writableLength > maxUnreadBytes) {
      this.#fail("the peer does not read");
      return;
    }
    connection.cork();
    connection.write(encodeFrameHeader(header));
    for (const chunk of payload) connection.write(chunk);
    connection.uncork();
  }

  scheduleSend(stream: YamuxStream): void {
    this.#sendQueue.add(stream);
    this.#drainSendQueue();
  }

  removeStream(stream: YamuxStream): void {
    this.#sendQueue.delete(stream);
    if (this.#streams.get(stream.id) !== stream) return;
    this.#streams.delete(stream.id);
    if (!this.#isPeerInitiated(stream.id)) this.#ownStreams--;
  }

  #drainSendQueue(): void {
    while (!this.#connection.writableNeedDrain && !this.#isClosing) {
      const [next] = this.#sendQueue;
      if (!next) return;
      this.#sendQueue.delete(next);
      next.sendNext();
    }
  }

  #add(options: ConstructorParameters<typeof YamuxStream>[0]): YamuxStream {
    const stream = new YamuxStream(options, this);
    this.#streams.set(stream.id, stream);
    return stream;
  }

  #receive(chunk: Buffer): void {
    try {
      for (let at = 0; at < chunk.length && !this.#isClosing; ) {
        at += this.#payload.left > 0 ? this.#readPayload(chunk, at) : this.#readHeader(chunk, at);
      }
    } catch (error) {
      if (!CodedError.is(error, "protocol_error")) throw error;
      this.#fail(error.message);
    }
  }

  #readPayload(chunk: Buffer, at: number): number {
    const { stream, left, isLast } = this.#payload;
    const piece = chunk.subarray(at, at + left);
    this.#payload.left -= piece.length;
    stream?.receive(piece);
    if (this.#payload.left === 0 && isLast) stream?.endReceiving();
    return piece.length;
  }

  #readHeader(chunk: Buffer, at: number): number {
    const taken = chunk.copy(this.#header, this.#headerLength, at);
    this.#headerLength += taken;
    if (this.#headerLength < frameHeaderBytes) return taken;
    this.#headerLength = 0;
    const header = decodeFrameHeader(this.#header);
    if (header.type === frameType.ping) this.#onPing(header);
    else if (header.type === frameType.goAway) this.#onGoAway(header);
    else this.#onStreamFrame(header);
    return taken;
  }

  #onPing({ flags, length }: FrameHeader): void {
    if (flags & frameFlag.syn) this.send({ type: frameType.ping, flags: frameFlag.ack, streamId: 0, length });
  }

  #onGoAway({ length: reason }: FrameHeader): void {
    if (reason !== 0) throw new CodedError("protocol_error", "the peer reports an error", { reason });
    this.#goAwayReceived = true;
  }

  #onStreamFrame({ type, flags, streamId, length }: FrameHeader): void {
    if (flags & frameFlag.syn) this.#accept(streamId);
    const stream = this.#streams.get(streamId);
    if (stream && flags & frameFlag.rst) stream.destroy(new CodedError("cancelled", "the peer has closed the stream"));
    const isLast = (flags & frameFlag.fin) !== 0;
    if (type === frameType.data && length > 0) {
      const open = stream?.destroyed ? undefined : stream;
      open?.consumeReceiveWindow(length);
      this.#payload = { stream: open, left: length, isLast };
      return;
    }
    if (type === frameType.windowUpdate) stream?.widenSendWindow(length);
    if (isLast) stream?.endReceiving();
  }

  #accept(id: number): void {
    if (!this.#isPeerInitiated(id) || this.#streams.has(id)) throw new CodedError("protocol_error", "a stream cannot have this id", { id });
    if (this.#streams.size - this.#ownStreams >= this.#options.maxPeerStreams) {
      this.send({ type: frameType.windowUpdate, flags: frameFlag.rst, streamId: id, length: 0 });
      return;
    }
    const { windowBytes, closeTimeoutMs } = this.#options;
    this.#onStream(this.#add({ id, windowBytes, firstFlag: frameFlag.ack, closeTimeoutMs }));
  }

  #isPeerInitiated(id: number): boolean {
    return id > 0 && id % 2 !== this.#nextId % 2;
  }

  #fail(message: string): void {
    this.#isClosing = true;
    this.#connection.destroy(new CodedError("protocol_error", message));
  }

  #onConnectionLost(): void {
    this.#isClosing = true;
    this.#endStreams(new CodedError("cancelled", "the connection was lost"));
  }

  #endStreams(error: CodedError | undefined): void {
    for (const stream of this.#streams.values()) stream.destroy(error);
    this.#streams.clear();
  }
}
