import { isIP } from "node:net";
import { Client, connectivityState, credentials } from "@grpc/grpc-js";
import { LRUCache } from "lru-cache";
import { abortable, type Clock, CodedError, platformDelay } from "../base/index.ts";
import type { ClientTls } from "../network/index.ts";
import type { Address } from "./address.ts";
import type { ClientOptions } from "./client-options.ts";
import { TlsCredentials } from "./tls-credentials.ts";

type PoolOptions = Pick<ClientOptions, "tls" | "maxConnections" | "connectTimeoutMs" | "windowBytes" | "maxReceiveBytes" | "keepaliveMs">;

/** After a failed attempt, the client does not reconnect to an address for this long. Concurrent calls fail over immediately. */
const reconnectBackoffMs = 100;
/** After a failed attempt, calls try other addresses first for this long. */
const avoidMs = 5000;

interface PoolDeps {
  readonly clock: Clock;
  readonly connect?: ((url: string) => Client) | undefined;
}

interface Connection {
  readonly client: Client;
  /** Undefined for a connection without TLS. */
  readonly tls: TlsCredentials | undefined;
}

/** Keeps one connection per node. If there are too many, it closes the least recently used one. */
export class ChannelPool {
  readonly #options: PoolOptions;
  readonly #clock: Clock;
  readonly #connect: PoolDeps["connect"];
  readonly #connections: LRUCache<string, Connection>;
  readonly #tls: () => ClientTls;
  /** The monotonic time at which each node was last found unresponsive. */
  readonly #failedAt: LRUCache<string, number>;

  constructor(options: PoolOptions, deps: PoolDeps) {
    this.#options = options;
    this.#clock = deps.clock;
    this.#connect = deps.connect;
    const { tls = {} } = options;
    this.#tls = typeof tls === "function" ? tls : () => tls;
    // `close` lets the connection's running calls finish.
    this.#connections = new LRUCache({ max: options.maxConnections, dispose: ({ client }) => client.close() });
    this.#failedAt = new LRUCache({ max: options.maxConnections });
  }

  /**
   * Returns a client with a live connection. If it rejects, nothing was sent, so the call may go to another node.
   *
   * Errors: `node_unavailable`, or the signal's reason.
   */
  async connect(address: Address, signal: AbortSignal): Promise<Client> {
    const isKnown = this.#connections.has(address.url);
    const deadline = this.#clock.now() + platformDelay(this.#options.connectTimeoutMs);
    const { client, tls } = this.#connection(address);
    const channel = client.getChannel();
    let state = channel.getConnectivityState(true);
    if (state === connectivityState.TRANSIENT_FAILURE) return this.#redial(address, signal);
    while (state !== connectivityState.READY) {
      const seen = state;
      const changed = new Promise<Error | undefined>((resolve) => channel.watchConnectivityState(seen, deadline, resolve));
      const timedOut = await abortable(changed, signal);
      state = channel.getConnectivityState(true);
      if (timedOut || state === connectivityState.TRANSIENT_FAILURE || state === connectivityState.SHUTDOWN) {
        if (isKnown && address.host !== "" && isIP(address.host) === 0) {
          // The name may resolve to another address by now. Only a new client re-resolves it immediately.
          this.dropConnection(address);
          return this.connect(address, signal);
        }
        this.#failedAt.set(address.url, this.#clock.monotonic());
        if (timedOut) this.dropConnection(address);
        const handshakeError = tls?.handshakeError(!timedOut && state === connectivityState.TRANSIENT_FAILURE);
        throw new CodedError("node_unavailable", timedOut ? "timed out connecting to the node" : "cannot connect to the node", {
          address: address.url,
          ...(handshakeError === undefined ? {} : { tls: handshakeError }),
        });
      }
    }
    tls?.noteConnected();
    this.#failedAt.delete(address.url);
    return this.#connection(address).client;
  }

  /** True if the node was unresponsive recently, so that calls should try others first. */
  recentlyFailed(address: Address): boolean {
    const failedAt = this.#failedAt.get(address.url);
    return failedAt !== undefined && this.#clock.monotonic() - failedAt < avoidMs;
  }

  /**
   * Connects with a new client. The old one would first wait out grpc-js's back-off, although the node may be up again.
   */
  #redial(address: Address, signal: AbortSignal): Promise<Client> {
    const failedAt = this.#failedAt.get(address.url);
    if (failedAt !== undefined && this.#clock.monotonic() - failedAt < reconnectBackoffMs) {
      return Promise.reject(new CodedError("node_unavailable", "cannot connect to the node", { address: address.url }));
    }
    this.dropConnection(address);
    this.#failedAt.set(address.url, this.#clock.monotonic());
    return this.connect(address, signal);
  }

  /**
   * Records that the node received a call but did not respond. Calls try others first, and a new connection shows whether it has recovered.
   */
  markUnresponsive(address: Address): void {
    this.dropConnection(address);
    this.#failedAt.set(address.url, this.#clock.monotonic());
  }

  /** The next call opens a new connection. */
  dropConnection(address: Address): void {
    this.#connections.delete(address.url);
  }

  close(): void {
    this.#connections.clear();
  }

  #connection(address: Address): Connection {
    const known = this.#connections.get(address.url);
    if (known) return known;
    const tls = address.tls ? new TlsCredentials(address.host, this.#tls) : undefined;
    const connection = { client: this.#connect?.(address.url) ?? this.#open(address, tls), tls };
    this.#connections.set(address.url, connection);
    return connection;
  }

  #open(address: Address, tls: TlsCredentials | undefined): Client {
    const options = this.#options;
    return new Client(address.target, tls ?? credentials.createInsecure(), {
      "grpc.enable_channelz": 0,
      "grpc.enable_retries": 0,
      "grpc.use_local_subchannel_pool": 1,
      "grpc.initial_reconnect_backoff_ms": 100,
      "grpc.min_reconnect_backoff_ms": 100,
      "grpc.max_reconnect_backoff_ms": 1000,
      "grpc.keepalive_time_ms": platformDelay(options.keepaliveMs),
      "grpc.keepalive_timeout_ms": platformDelay(options.keepaliveMs),
      "grpc.keepalive_permit_without_calls": 1,
      "grpc.max_receive_message_length": options.maxReceiveBytes,
      "grpc-node.flow_control_window": options.windowBytes,
    });
  }
}
