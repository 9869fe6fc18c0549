import { startDeadline } from "../../base/index.ts";
import type { Logger } from "../../observability/index.ts";
import type { GrpcPeer } from "../peer-client.ts";
import { addressText, type Endpoints, failuresOf, type PathResults, pathTimeoutMs } from "./paths.ts";
import type { TestPathsDeps } from "./test-paths.ts";

/** This node's addresses, and those that it could advertise instead. */
export interface OwnEndpoints {
  readonly current: Endpoints;
  /** One for each other address of this machine that would change an advertised address. */
  alternatives(): readonly { readonly endpoints: Endpoints; readonly advertise: () => void }[];
  /** Whether an IP address is one of this machine's. */
  isLocal(host: string): boolean;
}

export interface InboundTestDeps extends TestPathsDeps {
  readonly own: OwnEndpoints;
  readonly logger: Logger;
}

/** The duration of the peer's test, plus the request's overhead. */
const dialBackTimeoutMs = pathTimeoutMs + 1500;

/** Has peers test the paths to this node, and advertises another of the machine's addresses if only that one is reachable. */
export class InboundTest {
  readonly #deps: InboundTestDeps;
  #verified: Endpoints | undefined;

  constructor(deps: InboundTestDeps) {
    this.#deps = deps;
  }

  /** Another host has reached the advertised address, so a failure is an outage and not a wrong address. */
  get isVerified(): boolean {
    return this.#verified === this.#deps.own.current;
  }

  /** Returns the peer's results; undefined if the peer did not respond. `peerHost` is the IP address that it gossips on. */
  async run(peer: GrpcPeer, peerHost: string, signal: AbortSignal): Promise<PathResults | undefined> {
    const { own } = this.#deps;
    const tested = own.current;
    let results = await this.#dialBack(peer, tested, signal);
    if (tested !== own.current) return undefined;
    if (results && !this.isVerified && failuresOf(results).length > 0) {
      const found = await this.#findAddress(peer, results, signal);
      if (!found && tested !== own.current) return undefined;
      results = found ?? results;
    }
    if (results && isReached(results) && !own.isLocal(peerHost)) this.#verified = own.current;
    return results;
  }

  async #findAddress(peer: GrpcPeer, before: PathResults, signal: AbortSignal): Promise<PathResults | undefined> {
    const { own, logger } = this.#deps;
    const { current } = own;
    const failed = failuresOf(before).filter(({ path }) => path !== "gossip_udp");
    const candidates = own
      .alternatives()
      .filter(({ endpoints }) => failed.some(({ path }) => addressText(endpoints, path) !== addressText(current, path)));
    const tests = await Promise.all(candidates.map(({ endpoints }) => this.#dialBack(peer, endpoints, signal)));
    const index = tests.findIndex((results) => results && isReached(results) && failuresOf(results).length < failuresOf(before).length);
    const found = candidates[index];
    // A test with another peer may have decided the address meanwhile.
    if (!found || this.isVerified || current !== own.current) return undefined;
    found.advertise();
    const { grpcAddress: grpc, gossipAddress: gossip } = found.endpoints;
    logger.info("advertising another address, because a peer cannot reach the first", { grpc, gossip, unreachable: current.gossipAddress });
    return tests[index];
  }

  async #dialBack(peer: GrpcPeer, endpoints: Endpoints, signal: AbortSignal): Promise<PathResults | undefined> {
    using deadline = startDeadline(this.#deps.clock, dialBackTimeoutMs, signal);
    return await this.#deps.network.dialBack(peer, endpoints, deadline.signal).catch(() => {
      signal.throwIfAborted();
      return undefined;
    });
  }
}

/** Only a gossip ping is proof: it is acknowledged by name, while another host may accept connections at the same address. */
function isReached(results: PathResults): boolean {
  return results.gossip_tcp === "ok" || results.gossip_udp === "ok";
}
