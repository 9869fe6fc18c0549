import { lookup } from "node:dns/promises";
import { once } from "node:events";
import { type AddressInfo, createServer, isIP, type ListenOptions, type Server, type Socket } from "node:net";
import { createServer as createTlsServer, type Server as TlsServer } from "node:tls";
import { errnoOf } from "../base/index.ts";
import type { NodeTls } from "./node-tls.ts";

/** A host name or IP address, and a port. */
export interface ListenerAddress {
  readonly host: string;
  /** 0 picks a free port. */
  readonly port: number;
}

export interface TlsListenerOptions {
  /** The protocol above TLS, by its ALPN name. */
  readonly protocol: "h2" | "http/1.1";
  /** Whether to require a client certificate, if the node has client CAs. */
  readonly requiresClientCert: boolean;
}

const handshakeTimeoutMs = 10_000;
/** TCP keep-alive detects dead clients on idle connections. */
const socketOptions = { noDelay: true, keepAlive: true, keepAliveInitialDelay: 60_000 };
/** Errors for a resolved address that this machine does not have, such as `::1` without IPv6. */
const addressUnavailableErrnos: readonly (string | undefined)[] = ["EADDRNOTAVAIL", "EAFNOSUPPORT"];

/** Accepts connections at any number of addresses, and hands each one to `serve`: over TLS, after the handshake. */
export class Acceptor {
  readonly #serve: (socket: Socket) => void;
  readonly #servers = new Set<Server>();
  readonly #sockets = new Set<Socket>();
  #stopped: Promise<unknown> | undefined;

  constructor(serve: (socket: Socket) => void) {
    this.#serve = (socket) => {
      // The handshake may end after the acceptor has stopped.
      if (this.#stopped) socket.destroy();
      else serve(socket);
    };
  }

  /** Listens at every address of the host, and returns the port. Errors: those of the platform. */
  listen(at: ListenerAddress): Promise<number> {
    return this.#listenAt(at, () => createServer(socketOptions, this.#serve));
  }

  /** Like `listen`, over TLS. Reloaded certificates apply to new connections. */
  listenForTls(at: ListenerAddress, tls: NodeTls, { protocol, requiresClientCert }: TlsListenerOptions): Promise<number> {
    const requestCert = requiresClientCert && tls.requiresClientCert;
    return this.#listenAt(at, () => {
      const server = createTlsServer(
        {
          ...socketOptions,
          ...tls.forListener(requestCert),
          ALPNProtocols: [protocol],
          handshakeTimeout: handshakeTimeoutMs,
          requestCert,
          rejectUnauthorized: requestCert,
        },
        this.#serve,
      );
      watchHandshakes(server, tls);
      tls.onChange(() => server.setSecureContext(tls.forListener(requestCert)));
      return server;
    });
  }

  /** Listens on a Unix socket. Nothing may exist at `path`. Errors: those of the platform. */
  async listenOnSocket(path: string): Promise<void> {
    await this.#open(createServer(this.#serve), { path });
  }

  /** Stops accepting connections. Resolves when the open ones have closed. */
  async stop(): Promise<void> {
    this.#stopped ??= Promise.all([...this.#servers].map((server) => new Promise((resolve) => server.close(resolve))));
    await this.#stopped;
  }

  /** Stops, and ends every connection. */
  async destroy(): Promise<void> {
    const stopped = this.stop();
    for (const socket of this.#sockets) socket.destroy();
    await stopped;
  }

  async #listenAt({ host, port }: ListenerAddress, create: () => Server): Promise<number> {
    const addresses = isIP(host) === 0 ? (await lookup(host, { all: true })).map(({ address }) => address) : [host];
    let boundPort: number | undefined;
    let failure: unknown;
    for (const address of new Set(addresses)) {
      try {
        boundPort = await this.#open(create(), { host: address, port: boundPort ?? port });
      } catch (error) {
        if (!addressUnavailableErrnos.includes(errnoOf(error))) throw error;
        failure = error;
      }
    }
    if (boundPort === undefined) throw failure;
    return boundPort;
  }

  /** Returns the port, which is 0 for a Unix socket. */
  async #open(server: Server, at: ListenOptions): Promise<number> {
    server.on("connection", (socket: Socket) => {
      this.#sockets.add(socket);
      socket.on("close", () => this.#sockets.delete(socket));
    });
    server.listen(at);
    await once(server, "listening");
    this.#servers.add(server);
    const address = server.address() as AddressInfo | string | null;
    return typeof address === "object" && address ? address.port : 0;
  }
}

/** Reports failed handshakes. A connection that sends nothing has begun none: peers and load balancers test the port that way. */
function watchHandshakes(server: TlsServer, tls: NodeTls): void {
  const unsecured = new Set<string>();
  const keyOf = ({ localAddress, remoteAddress, remotePort }: Socket) => `${localAddress} ${remoteAddress} ${remotePort}`;
  server.on("connection", (socket: Socket) => {
    const key = keyOf(socket);
    unsecured.add(key);
    socket.on("close", () => {
      if (unsecured.delete(key) && socket.bytesRead > 0) tls.countFailedHandshake();
    });
  });
  server.prependListener("secureConnection", (socket) => unsecured.delete(keyOf(socket)));
  server.on("tlsClientError", (error, socket) => {
    tls.logHandshakeError(error, socket.remoteAddress);
    socket.destroy();
  });
}
