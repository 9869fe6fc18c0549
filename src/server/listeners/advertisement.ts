import { type Config, isLoopback } from "../../config/index.ts";
import { type AdvertisedAddresses, advertisedAddresses, type BoundListeners } from "./advertised-addresses.ts";
import type { OwnHost } from "./own-host.ts";

/** What a node advertises for its listeners. It changes only if the node chooses another of its machine's addresses. */
export class Advertisement {
  readonly host: OwnHost;
  readonly bound: BoundListeners;
  readonly #config: Config;
  #current: AdvertisedAddresses;

  constructor(config: Config, bound: BoundListeners, host: OwnHost) {
    this.host = host;
    this.bound = bound;
    this.#config = config;
    this.#current = this.addressesWith(host.chosen);
  }

  get current(): AdvertisedAddresses {
    return this.#current;
  }

  /** Whether gRPC is open to other hosts and HTTP is not, as in a cluster that serves only gRPC clients. */
  get httpOnLoopback(): boolean {
    const { grpc, grpcs, http, https } = this.bound;
    return isLoopback((https ?? http).host) && !isLoopback((grpcs ?? grpc ?? http).host);
  }

  /** What the node would advertise if it preferred the address `chosen`. */
  addressesWith(chosen: string | undefined): AdvertisedAddresses {
    return advertisedAddresses(this.#config, this.bound, (bound) => this.host.hostFor(bound, chosen));
  }

  choose(address: string): void {
    this.host.choose(address);
    this.#current = this.addressesWith(address);
  }
}
