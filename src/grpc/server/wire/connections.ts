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
import type { Clock } from "../../../base/index.ts";
import { peerOf } from "../peer.ts";
import type { RpcOptions } from "../rpc-options.ts";
import type { Backchannel } from "../sidechannel/backchannel.ts";

type ConnectionsOptions = Pick<RpcOptions, "maxStreamsPerConnection" | "windowBytes" | "keepaliveMs">;

/** What all calls of a connection have in common. */
export interface Connection {
  /** HOST:PORT of the client. */
  readonly peer: string;
  /** Undefined unless the client has opened a multiplexed connection. */
  readonly backchannel: Backchannel | undefined;
}

/** Called when the headers of a call have arrived. */
export type OnCall = (stream: ServerHttp2Stream, headers: IncomingHttpHeaders, connection: Connection) => void;

const keepaliveTimeoutMs = 20_000;
/**
 * Burst and per-second limits on a client's stream resets. Node closes the connection of a client that exceeds them, with all its other
 * calls. Node's defaults, which Node 20 always uses, are 1000 and 33: fewer than a busy proxy needs.
 */
const resetLimits = { streamResetBurst: 10_000, streamResetRate: 1000 };
const unknownClient: Connection = { peer: peerOf({}), backchannel: undefined };
const ignore = () => {};

/** Serves HTTP/2 on connections that were accepted elsewhere. */
export class Connections {
  readonly #options: ConnectionsOptions;
  readonly #clock: Clock;
  readonly #server: Http2Server;
  readonly #open = new Map<Http2Session, Connection>();
  #accepted: { readonly calls: Duplex; readonly connection: Connection } | undefined;
  #onAllClosed = ignore;
  #calls = 0;
  #isClosing = false;

  constructor(options: ConnectionsOptions, clock: Clock, onCall: OnCall) {
    this.#options = options;
    this.#clock = clock;
    const { maxStreamsPerConnection: maxConcurrentStreams, windowBytes: initialWindowSize } = options;
    this.#server = createServer({
      // Windows and back-pressure bound what a connection holds. Where Node's own limit is reached, it refuses calls at random.
      maxSessionMemory: Number.MAX_SAFE_INTEGER,
      ...resetLimits,
      settings: { maxConcurrentStreams, initialWindowSize },
    });
    this.#server.on("session", (session) => {
      if (this.#accepted) this.#begin(session, this.#accepted.calls, this.#accepted.connection);
    });
    this.#server.on("stream", (stream, headers) => {
      // Without a listener, a stream error would crash the process. The "close" event is enough to handle it.
      stream.on("error", ignore);
      this.#calls++;
      stream.once("close", () => this.#calls--);
      onCall(stream, headers, (stream.session && this.#open.get(stream.session)) ?? unknownClient);
    });
  }

  /** Whether a response is still being delivered. */
  get isBusy(): boolean {
    return this.#calls > 0;
  }

  /** Serves a stream that carries gRPC calls: a connection, or one yamux stream of a backchannel. */
  accept(calls: Duplex, backchannel?: Backchannel): void {
    // The event "session" comes before `emit` returns.
    this.#accepted = { calls, connection: { peer: backchannel?.peer ?? peerOf(calls as Socket), backchannel } };
    this.#server.emit("connection", calls);
    this.#accepted = undefined;
  }

  /** Sends GOAWAY to all clients. Resolves when the last connection has closed, which some clients leave to the server. */
  async close(): Promise<void> {
    this.#isClosing = true;
    for (const session of this.#open.keys()) session.close();
    if (this.#open.size === 0) return;
    await new Promise<void>((resolve) => {
      this.#onAllClosed = resolve;
    });
  }

  /** Ends all connections now. */
  destroy(): void {
    for (const session of this.#open.keys()) session.destroy();
  }

  #begin(session: ServerHttp2Session, calls: Duplex, connection: Connection): void {
    this.#open.set(session, connection);
    // Node 20 closes a session while nghttp2 is still reading the client's GOAWAY. Some frames that follow would then abort the process
    // (https://github.com/nghttp2/nghttp2/pull/2509).
    const close = session.close.bind(session);
    session.close = (callback) => void setImmediate(close, callback);
    // The connection was accepted before the drain, and its first bytes came after.
    if (this.#isClosing) session.close();
    session.setLocalWindowSize(this.#options.windowBytes);
    const probe = () => {
      // The client has sent GOAWAY but left the connection open.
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
      if (this.#open.size === 0) this.#onAllClosed();
    });
  }
}
