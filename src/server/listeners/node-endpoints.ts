import { hostPort } from "../../base/index.ts";
import type { Endpoints, OwnEndpoints } from "../../cluster/index.ts";
import type { Advertisement } from "./advertisement.ts";

export interface NodeEndpointsOptions {
  readonly name: string;
  /** False for `gitaly check`, whose listeners only accept connections. */
  readonly supportsProbe: boolean;
  /** The advertised port. */
  readonly gossipPort: number;
  /** The advertised IP address of gossip if the node prefers the address `chosen`. */
  readonly gossipHost: (chosen: string | undefined) => string;
}

const maxAlternatives = 8;

/** The addresses that this node advertises to its peers. */
export class NodeEndpoints implements OwnEndpoints {
  readonly #options: NodeEndpointsOptions;
  readonly #advertisement: Advertisement;
  readonly #onChange: (endpoints: Endpoints) => void;
  #current: Endpoints;

  constructor(options: NodeEndpointsOptions, advertisement: Advertisement, onChange: (endpoints: Endpoints) => void) {
    this.#options = options;
    this.#advertisement = advertisement;
    this.#onChange = onChange;
    this.#current = this.#endpointsWith(advertisement.host.chosen);
  }

  get current(): Endpoints {
    return this.#current;
  }

  alternatives(): ReturnType<OwnEndpoints["alternatives"]> {
    const all = this.#advertisement.host.candidates.map((address) => {
      const endpoints = this.#endpointsWith(address);
      const advertise = () => {
        this.#advertisement.choose(address);
        this.#current = endpoints;
        this.#onChange(endpoints);
      };
      return { endpoints, advertise };
    });
    return all.filter(({ endpoints }) => JSON.stringify(endpoints) !== JSON.stringify(this.#current)).slice(0, maxAlternatives);
  }

  isLocal(host: string): boolean {
    return this.#advertisement.host.isLocal(host);
  }

  #endpointsWith(chosen: string | undefined): Endpoints {
    const { name, supportsProbe, gossipHost, gossipPort } = this.#options;
    const { grpcAddress, grpcsAddress, httpUrl } = this.#advertisement.addressesWith(chosen);
    return {
      name,
      grpcAddress: grpcsAddress ?? grpcAddress,
      grpcTls: grpcsAddress !== undefined,
      httpUrl: this.#advertisement.httpOnLoopback ? "" : httpUrl,
      gossipAddress: hostPort(gossipHost(chosen), gossipPort),
      supportsProbe,
    };
  }
}
