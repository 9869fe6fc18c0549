import { once } from "node:events";
import { isIP, type Socket } from "node:net";
import { connect } from "node:tls";
import { CallCredentials, ChannelCredentials } from "@grpc/grpc-js";
import { type ClientTls, secureContextOf } from "../network/index.ts";

type Connector = ReturnType<ChannelCredentials["_createSecureConnector"]>;

const handshakeTimeoutMs = 10_000;

/**
 * TLS for the channels of grpc-js. Its own credentials keep the certificates that they were made with, and cannot connect to an IP address on
 * Node 26 ([ADR 14](../../docs/adr/0014-grpc-over-nodes-http2.md)).
 */
export class TlsCredentials extends ChannelCredentials {
  readonly #host: string;
  readonly #tls: () => ClientTls;
  #trouble: string | undefined;

  /** `host` is the one in the node's address. `tls` is asked at each new connection. */
  constructor(host: string, tls: () => ClientTls) {
    super();
    this.#host = host;
    this.#tls = tls;
  }

  /** Why the last handshake failed; undefined if it did not. */
  get trouble(): string | undefined {
    return this.#trouble;
  }

  override _isSecure(): boolean {
    return true;
  }

  override _equals(other: ChannelCredentials): boolean {
    return this === other;
  }

  override _createSecureConnector(_target: unknown, _options: unknown, callCredentials = CallCredentials.createEmpty()): Connector {
    return {
      connect: async (socket) => ({ socket: await this.#connect(socket), secure: true }),
      waitForReady: async () => {},
      getCallCredentials: () => callCredentials,
      destroy: () => {},
    };
  }

  async #connect(socket: Socket): Promise<Socket> {
    try {
      const tls = this.#tls();
      const host = tls.servername ?? this.#host;
      // The extension for names takes no addresses. The certificate is compared with `host` in any case.
      const name = isIP(host) === 0 ? { servername: host } : {};
      const secure = connect({ socket, host, ...name, secureContext: secureContextOf(tls), ALPNProtocols: ["h2"] });
      secure.on("error", () => {});
      // The channel would wait for a silent peer for ever, also after it is closed.
      const onTimeout = () => void secure.destroy(new Error("the TLS handshake timed out"));
      secure.setTimeout(handshakeTimeoutMs, onTimeout);
      await once(secure, "secureConnect");
      secure.setTimeout(0, onTimeout);
      this.#trouble = undefined;
      return secure;
    } catch (error) {
      this.#trouble = error instanceof Error ? error.message : String(error);
      throw error;
    }
  }
}
