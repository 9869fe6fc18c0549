import type { GossipAddress, GossipStream, Transport, TransportHandlers } from "../../../src/gossip/index.ts";

/** The part of a network that a memory transport uses. */
export interface MemoryLink {
  /**
   * Delivers a datagram to {@link MemoryTransport.receivePacket} of the other side, some time later or never. Nobody
   * changes its bytes any more.
   */
  packet(from: MemoryTransport, to: GossipAddress, bytes: Uint8Array): void;
  /**
   * Connects, and returns the transport at `to`. Rejects if it refuses the connection. If nothing answers, waits until
   * the signal aborts.
   */
  connect(from: MemoryTransport, to: GossipAddress, signal: AbortSignal): Promise<MemoryTransport>;
  /** Calls `deliver` once the bytes of a stream have arrived. Calls for one `lane` keep their order. */
  stream(from: GossipAddress, to: GossipAddress, lane: { freeAtMs: number }, deliver: () => void): void;
  resolve(host: string): readonly string[];
  /** Calls `fn` when the process of `host` runs, at once if it is not paused. */
  whenRunning(host: string, fn: () => void): void;
  afterPoll(host: string, fn: () => void): void;
  removed(transport: MemoryTransport): void;
}

/** A network transport in memory. */
export class MemoryTransport implements Transport {
  readonly address: GossipAddress;
  readonly advertiseHost: string;
  /** The number of datagrams sent, including lost ones. */
  packetsOut = 0;
  packetBytesOut = 0;
  /** The number of connections opened from this transport. */
  dials = 0;
  readonly #link: MemoryLink;
  readonly #streams = new Set<MemoryStream>();
  #handlers: TransportHandlers | undefined;
  #closed = false;

  constructor(address: GossipAddress, link: MemoryLink) {
    this.address = address;
    this.advertiseHost = address.host;
    this.#link = link;
  }

  /** The number of streams that this side has not closed. */
  get openStreams(): number {
    return this.#streams.size;
  }

  start(handlers: TransportHandlers): void {
    this.#handlers = handlers;
  }

  sendPacket(bytes: Uint8Array, to: GossipAddress): void {
    if (this.#closed) return;
    this.packetsOut++;
    this.packetBytesOut += bytes.length;
    this.#link.packet(this, to, new Uint8Array(bytes));
  }

  /** Delivers a datagram with `from` as its source. */
  receivePacket(bytes: Uint8Array, from: GossipAddress): void {
    if (!this.#closed) this.#handlers?.onPacket(bytes, from);
  }

  async dial(to: GossipAddress, signal: AbortSignal): Promise<GossipStream> {
    this.dials++;
    const target = await this.#link.connect(this, to, signal);
    const near = new MemoryStream(this.address, to, this.#link);
    const far = new MemoryStream(to, this.address, this.#link);
    near.peer = far;
    far.peer = near;
    this.#track(near);
    target.#accept(far);
    return near;
  }

  async resolve(host: string): Promise<readonly string[]> {
    const found = this.#link.resolve(host);
    if (found.length === 0) throw Object.assign(new Error("no such host"), { code: "ENOTFOUND" });
    return found;
  }

  afterPoll(fn: () => void): void {
    this.#link.afterPoll(this.address.host, fn);
  }

  async close(): Promise<void> {
    this.#closed = true;
    for (const stream of this.#streams) stream.reset();
    this.#link.removed(this);
  }

  #accept(stream: MemoryStream): void {
    if (this.#closed) stream.reset();
    else this.#serve(stream);
  }

  #serve(stream: MemoryStream): void {
    this.#track(stream);
    this.#link.whenRunning(this.address.host, () => {
      if (this.#handlers) void this.#handlers.onStream(stream);
      else stream.reset();
    });
  }

  #track(stream: MemoryStream): void {
    this.#streams.add(stream);
    stream.onClosed = () => this.#streams.delete(stream);
  }
}

/** A part of a stream: bytes, its end, or a broken connection. */
type Chunk = Uint8Array | "end" | "reset";

class MemoryStream implements GossipStream {
  readonly remote: GossipAddress;
  readonly #local: GossipAddress;
  readonly #link: MemoryLink;
  readonly #lane = { freeAtMs: 0 };
  readonly #received: Chunk[] = [];
  #wake: (() => void) | undefined;
  #broken = false;
  peer: MemoryStream | undefined;
  onClosed: () => void = () => {};

  constructor(local: GossipAddress, remote: GossipAddress, link: MemoryLink) {
    this.#local = local;
    this.remote = remote;
    this.#link = link;
  }

  async write(bytes: Uint8Array, signal: AbortSignal): Promise<void> {
    signal.throwIfAborted();
    if (this.#broken) throw brokenPipe();
    this.#deliver(new Uint8Array(bytes));
  }

  async read(signal: AbortSignal): Promise<Uint8Array | undefined> {
    for (;;) {
      signal.throwIfAborted();
      const chunk = this.#received.shift();
      if (chunk === "end") return undefined;
      if (chunk === "reset") this.#break();
      else if (chunk) return chunk;
      if (this.#broken) throw brokenPipe();
      await this.#arrival(signal);
    }
  }

  /** Resolves when the next chunk arrives, the stream breaks, or the signal aborts. */
  #arrival(signal: AbortSignal): Promise<void> {
    return new Promise((resolve) => {
      const wake = () => {
        signal.removeEventListener("abort", wake);
        resolve();
      };
      this.#wake = wake;
      signal.addEventListener("abort", wake, { once: true });
    });
  }

  close(): void {
    if (!this.#broken) this.#deliver("end");
    this.#break();
  }

  /** Breaks the stream, as the end of the process would. The other side notices. */
  reset(): void {
    if (!this.#broken) this.#deliver("reset");
    this.#break();
  }

  #break(): void {
    this.#broken = true;
    this.#wake?.();
    this.onClosed();
  }

  #deliver(chunk: Chunk): void {
    const { peer } = this;
    if (!peer) return;
    this.#link.stream(this.#local, this.remote, this.#lane, () => {
      this.#link.whenRunning(this.remote.host, () => {
        peer.#received.push(chunk);
        peer.#wake?.();
      });
    });
  }
}

function brokenPipe(): Error {
  return Object.assign(new Error("the stream is broken"), { code: "EPIPE" });
}
