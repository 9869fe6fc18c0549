import {
  createServer,
  type Http2Server,
  type Http2Session,
  type IncomingHttpHeaders,
  type ServerHttp2Session,
  type ServerHttp2Stream,
} from "node:http2";
import type { Socket } from "node:net";
import type { Duplex } from "node:stream";
import type { Clock } from "../../base/index.ts";
import { peerOf } from "../peer.ts";
import type { Backchannel } from "../sidechannel/backchannel.ts";

export interface ConnectionsOptions {
  /** The most open calls on one connection. */
  readonly maxStreamsPerConnection: number;
  /** Bytes that a client may upload before the server acknowledges them, per connection and per call. */
  readonly windowBytes: number;
  /** The server probes a connection at this interval, and cuts it if it does not answer within 20 seconds. */
  readonly keepaliveMs: number;
}

/** What all calls of a connection have in common. */
export interface Connection {
  /** HOST:PORT of the client. */
  readonly peer: string;
  /** Undefined if the client has opened a plain connection. */
  readonly backchannel: Backchannel | undefined;
}

/** Called when the headers of a call have arrived. */
export type OnCall = (stream: ServerHttp2Stream, headers: IncomingHttpHeaders, connection: Connection) => void;

const keepaliveTimeoutMs = 20_000;
/**
 * The calls that a client may cancel at once and per second. Node ends the connection of a client that cancels more, with all its other calls.
 * Node's own limits, which Node 20 always uses, are 1000 and 33: fewer than a busy proxy needs.
 */
const cancellations = { streamResetBurst: 10_000, streamResetRate: 1000 };
const unknownClient: Connection = { peer: peerOf({}), backchannel: undefined };
const ignore = () => {};

/** Speaks HTTP/2 on connections that were accepted elsewhere. */
export class Connections {
  readonly #options: ConnectionsOptions;
  readonly #clock: Clock;
  readonly #server: Http2Server;
  readonly #open = new Map<Http2Session, Connection>();
  #accepted: { readonly calls: Duplex; readonly connection: Connection } | undefined;
  #emptied = ignore;
  #calls = 0;
  #isClosing = false;

  constructor(options: ConnectionsOptions, clock: Clock, onCall: OnCall) {
    this.#options = options;
    this.#clock = clock;
    const { maxStreamsPerConnection: maxConcurrentStreams, windowBytes: initialWindowSize } = options;
    this.#server = createServer({
      // Windows and back-pressure bound what a connection holds. Where Node's own limit is reached, it refuses calls at random.
      maxSessionMemory: Number.MAX_SAFE_INTEGER,
      ...cancellations,
      settings: { maxConcurrentStreams, initialWindowSize },
    });
    this.#server.on("session", (session) => {
      if (this.#accepted) this.#begin(session, this.#accepted.calls, this.#accepted.connection);
    });
    this.#server.on("stream", (stream, headers) => {
      // Without a listener, a broken stream would end the process. Its event "close" says enough.
      stream.on("error", ignore);
      this.#calls++;
      stream.once("close", () => this.#calls--);
      onCall(stream, headers, (stream.session && this.#open.get(stream.session)) ?? unknownClient);
    });
  }

  /** Whether a client is still to get the end of an answer. */
  get isBusy(): boolean {
    return this.#calls > 0;
  }

  /** Takes a stream on which a client makes calls: a connection, or a part of one that has a backchannel. */
  accept(calls: Duplex, backchannel?: Backchannel): void {
    // The event "session" comes before `emit` returns.
    this.#accepted = { calls, connection: { peer: backchannel?.peer ?? peerOf(calls as Socket), backchannel } };
    this.#server.emit("connection", calls);
    this.#accepted = undefined;
  }

  /** Tells all clients to make no more calls here. Resolves when the last connection has ended, which some clients leave to the server. */
  async close(): Promise<void> {
    this.#isClosing = true;
    for (const session of this.#open.keys()) session.close();
    if (this.#open.size === 0) return;
    await new Promise<void>((resolve) => {
      this.#emptied = resolve;
    });
  }

  /** Ends all connections now. */
  destroy(): void {
    for (const session of this.#open.keys()) session.destroy();
  }

  #begin(session: ServerHttp2Session, calls: Duplex, connection: Connection): void {
    this.#open.set(session, connection);
    // Node 20 closes a session while nghttp2 still reads the client's goodbye. Some frames that follow would then abort the process
    // (https://github.com/nghttp2/nghttp2/pull/2509).
    const close = session.close.bind(session);
    session.close = (callback) => void setImmediate(close, callback);
    // The connection was accepted before the drain, and its first bytes came after.
    if (this.#isClosing) session.close();
    session.setLocalWindowSize(this.#options.windowBytes);
    const probe = () => {
      // The client has said goodbye, and has kept the connection open since.
      if (session.destroyed) return void calls.destroy();
      timer = this.#clock.timer(keepaliveTimeoutMs, () => calls.destroy());
      session.ping(() => {
        timer[Symbol.dispose]();
        if (this.#open.has(session)) timer = this.#clock.timer(this.#options.keepaliveMs, probe);
      });
    };
    let timer = this.#clock.timer(this.#options.keepaliveMs, probe);
    session.once("close", () => {
      timer[Symbol.dispose]();
      this.#open.delete(session);
      if (this.#open.size === 0) this.#emptied();
    });
  }
}
