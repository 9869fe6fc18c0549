import type { Socket } from "node:net";
import { type Clock, CodedError, Semaphore } from "../../../base/index.ts";
import { YamuxSession, type YamuxStream } from "../../../network/index.ts";
import { peerOf } from "../peer.ts";
import { Sidechannel } from "./sidechannel.ts";

export interface BackchannelOptions {
  /** Bytes that a client may upload in all calls of the connection before the server has read them. */
  readonly windowBytes: number;
  /** How long the client may take to open its gRPC stream. */
  readonly timeoutMs: number;
}

/** Clients accept a limited number of new streams at once. */
const maxOpening = 64;

/** A yamux connection: the client's gRPC calls use one stream, and the node can open further streams to the client. */
export class Backchannel {
  /** HOST:PORT of the client. */
  readonly peer: string;
  readonly #socket: Socket;
  readonly #session: YamuxSession;
  readonly #opening = new Semaphore(maxOpening);

  /** `serve` receives the gRPC stream. The connection closes with that stream. */
  constructor(
    options: BackchannelOptions,
    deps: { readonly clock: Clock; readonly socket: Socket; readonly serve: (calls: YamuxStream) => void },
  ) {
    const { clock, socket, serve } = deps;
    this.#socket = socket;
    this.peer = peerOf(socket);
    const timer = clock.timer(options.timeoutMs, () => socket.destroy());
    socket.once("close", () => timer[Symbol.dispose]());
    this.#session = new YamuxSession(
      { side: "server", windowBytes: options.windowBytes },
      {
        connection: socket,
        clock,
        onStream: (calls) => {
          timer[Symbol.dispose]();
          calls.once("close", () => this.#session.close());
          serve(calls);
        },
      },
    );
  }

  /** Calls `fn` once the connection is closed. */
  onClose(fn: () => void): void {
    if (this.#socket.destroyed) fn();
    else this.#socket.once("close", fn);
  }

  /**
   * Opens the sidechannel that the client expects for one of its calls. `id` is assigned by the client. Errors: `invalid_argument`,
   * `node_unavailable`, `limit_exceeded`, the signal's reason.
   */
  async openSidechannel(id: string, signal: AbortSignal): Promise<Sidechannel> {
    if (!/^-?\d{1,18}$/.test(id)) throw new CodedError("invalid_argument", "gitaly-sidechannel-id is not a number");
    using _permit = await this.#opening.acquire(signal);
    return await Sidechannel.open(this.#session.open(), BigInt(id), signal);
  }
}
