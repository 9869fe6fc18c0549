import { formatAddress, type GossipAddress, type GossipStream, type Transport, type TransportHandlers } from "../../../src/gossip/index.ts";
import { simRandom } from "../base/sim-random.ts";
import { testSeed } from "../project/soak.ts";

const random = simRandom(testSeed());

/** Wraps a transport. Packets and streams to some addresses are lost, as in a partitioned or unreliable network. */
export class BlockableTransport implements Transport {
  readonly #inner: Transport;
  #blocked: ReadonlySet<string> = new Set();
  /** The share of lost packets. Streams are not affected. */
  lossShare = 0;
  /** The size of the largest datagram sent. */
  largestPacketBytes = 0;

  constructor(inner: Transport) {
    this.#inner = inner;
  }

  get address(): GossipAddress {
    return this.#inner.address;
  }

  get advertiseHost(): string {
    return this.#inner.advertiseHost;
  }

  /** Blocks exactly these addresses, each HOST:PORT. */
  block(addresses: readonly string[]): void {
    this.#blocked = new Set(addresses);
  }

  start(handlers: TransportHandlers): void {
    this.#inner.start(handlers);
  }

  sendPacket(bytes: Uint8Array, to: GossipAddress): void {
    this.largestPacketBytes = Math.max(this.largestPacketBytes, bytes.length);
    if (!this.#blocked.has(formatAddress(to)) && random.float() >= this.lossShare) this.#inner.sendPacket(bytes, to);
  }

  async dial(to: GossipAddress, signal: AbortSignal): Promise<GossipStream> {
    if (!this.#blocked.has(formatAddress(to))) return await this.#inner.dial(to, signal);
    // A cut network refuses nothing: the connection attempt waits until the signal aborts.
    return await new Promise((_, reject) => {
      signal.throwIfAborted();
      signal.addEventListener("abort", () => reject(signal.reason), { once: true });
    });
  }

  resolve(host: string, signal: AbortSignal): Promise<readonly string[]> {
    return this.#inner.resolve(host, signal);
  }

  afterPoll(fn: () => void): void {
    this.#inner.afterPoll(fn);
  }

  close(): Promise<void> {
    return this.#inner.close();
  }
}
