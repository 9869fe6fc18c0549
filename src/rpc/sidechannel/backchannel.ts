import type { Socket } from "node:net";
import { type Clock, CodedError, Semaphore } from "../../base/index.ts";
import { YamuxSession, type YamuxStream } from "../../network/index.ts";
import { peerOf } from "../peer.ts";
import { Sidechannel } from "./sidechannel.ts";

export interface BackchannelOptions {
  /** Bytes that a client may upload in all calls of the connection before the server has read them. */
  readonly windowBytes: number;
  /** The client must begin with its calls so soon. */
  readonly timeoutMs: number;
}

/** Clients accept a limited number of new streams at once. */
const maxOpening = 64;

/** A connection on which the client's calls are one stream among others, so that the node can open more to the client. */
export class Backchannel {
  /** HOST:PORT of the client. */
  readonly peer: string;
  readonly #socket: Socket;
  readonly #session: YamuxSession;
  readonly #opening = new Semaphore(maxOpening);

  /** `serve` gets the stream with the calls. The connection ends with it. */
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

  /** Calls `fn` once the connection is gone. */
  onClose(fn: () => void): void {
    if (this.#socket.destroyed) fn();
    else this.#socket.once("close", fn);
  }

  /**
   * Opens the sidechannel that the client expects for one of its calls. `id` is the client's own name for it. Errors: `invalid_argument`,
   * `node_unavailable`, `limit_exceeded`, the signal's reason.
   */
  async openSidechannel(id: string, signal: AbortSignal): Promise<Sidechannel> {
    if (!/^-?\d{1,18}$/.test(id)) throw new CodedError("invalid_argument", "gitaly-sidechannel-id is not a number");
    using _turn = await this.#opening.acquire(signal);
    return await Sidechannel.open(this.#session.open(), BigInt(id), signal);
  }
}
