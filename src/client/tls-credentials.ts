import { once } from "node:events";
import { isIP, type Socket } from "node:net";
import { connect } from "node:tls";
import { CallCredentials, ChannelCredentials } from "@grpc/grpc-js";
import { type ClientTls, clientCertificateRefused, secureContextOf } from "../network/index.ts";

type Connector = ReturnType<ChannelCredentials["_createSecureConnector"]>;

const handshakeTimeoutMs = 10_000;

/**
 * TLS for grpc-js channels. Its own credentials cannot reload certificates, and cannot connect to an IP address on Node 26 ([ADR
 * 14](../../docs/adr/0014-grpc-over-nodes-http2.md)).
 */
export class TlsCredentials extends ChannelCredentials {
  readonly #host: string;
  readonly #tls: () => ClientTls;
  #handshakeError: string | undefined;
  /** Whether the server has asked for a client certificate on a connection that has not worked yet. */
  #awaitsVerdict = false;

  /** `host` is the host of the node's address. `tls` is called for each new connection. */
  constructor(host: string, tls: () => ClientTls) {
    super();
    this.#host = host;
    this.#tls = tls;
  }

  /** Why the last handshake failed; undefined if it did not. `wasClosed`: the attempt to connect has ended before its timeout. */
  handshakeError(wasClosed: boolean): string | undefined {
    return this.#handshakeError ?? (wasClosed && this.#awaitsVerdict ? clientCertificateRefused : undefined);
  }

  /** Call this when the channel is ready. */
  noteConnected(): void {
    this.#awaitsVerdict = false;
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
      // SNI does not allow IP addresses. The certificate is verified against `host` in any case.
      const name = isIP(host) === 0 ? { servername: host } : {};
      const secure = connect({ socket, host, ...name, secureContext: secureContextOf(tls), ALPNProtocols: ["h2"] });
      secure.on("error", () => {});
      // Otherwise the channel would wait forever for an unresponsive peer, even after it is closed.
      const onTimeout = () => void secure.destroy(new Error("the TLS handshake timed out"));
      secure.setTimeout(handshakeTimeoutMs, onTimeout);
      await once(secure, "secureConnect");
      secure.setTimeout(0, onTimeout);
      this.#handshakeError = undefined;
      // A client learns the server's signature algorithms only from a certificate request.
      this.#awaitsVerdict = secure.getSharedSigalgs().length > 0;
      return secure;
    } catch (error) {
      this.#handshakeError = error instanceof Error ? error.message : String(error);
      throw error;
    }
  }
}
