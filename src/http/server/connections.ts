import type { IncomingMessage, Server, ServerResponse } from "node:http";
import type { Socket } from "node:net";

/**
 * Tracks connections and the requests that run on them. Node does not count a connection as idle before its first request, so such a
 * connection would keep a closing server open.
 */
export class Connections {
  readonly #running = new Map<Socket, Set<ServerResponse>>();
  #closing = false;

  /** Starts to track the connections of `server`. Call it once. */
  watch(server: Server): void {
    server.on("connection", (socket: Socket) => {
      this.#running.set(socket, new Set());
      socket.on("close", () => this.#running.delete(socket));
    });
    server.on("request", ({ socket }: IncomingMessage, response: ServerResponse) => {
      this.#running.get(socket)?.add(response);
      response.on("close", () => {
        this.#running.get(socket)?.delete(response);
        if (this.#closing && this.#running.get(socket)?.size === 0) socket.destroySoon();
      });
    });
  }

  get runningRequests(): number {
    return [...this.#running.values()].reduce((sum, requests) => sum + requests.size, 0);
  }

  /** Closes each connection as soon as no request runs on it. */
  closeIdle(): void {
    this.#closing = true;
    for (const [socket, running] of this.#running) if (running.size === 0) socket.destroySoon();
  }

  /** Whether a response on the connection has started and not finished. */
  isResponding(socket: Socket): boolean {
    return [...(this.#running.get(socket) ?? [])].some((response) => response.headersSent);
  }
}
