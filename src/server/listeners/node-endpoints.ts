import { hostPort } from "../../base/index.ts";
import type { Endpoints, OwnEndpoints } from "../../cluster/index.ts";
import type { Advertisement } from "./advertisement.ts";

export interface NodeEndpointsOptions {
  readonly name: string;
  /** False for `gitaly check`, whose listeners only accept connections. */
  readonly supportsProbe: boolean;
  /** The advertised port. */
  readonly gossipPort: number;
  /** The advertised IP address of gossip if the node prefers the address `chosen`, and `advertise_host` has the addresses `resolved`. */
  readonly gossipHost: (chosen: string | undefined, resolved: readonly string[]) => string;
  /** The addresses of `advertise_host` at the start. */
  readonly resolved: readonly string[];
}

const maxAlternatives = 8;

/** The addresses that this node advertises to its peers. */
export class NodeEndpoints implements OwnEndpoints {
  readonly #options: NodeEndpointsOptions;
  readonly #advertisement: Advertisement;
  readonly #onChange: (endpoints: Endpoints) => void;
  #resolved: readonly string[];
  #current: Endpoints;

  constructor(options: NodeEndpointsOptions, advertisement: Advertisement, onChange: (endpoints: Endpoints) => void) {
    this.#options = options;
    this.#advertisement = advertisement;
    this.#onChange = onChange;
    this.#resolved = options.resolved;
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

  /** What a start would advertise now, if `advertise_host` had the addresses `resolved`. */
  preferred(resolved: readonly string[]): Endpoints {
    return this.#endpointsWith(this.#advertisement.host.chosen, resolved);
  }

  advertisePreferred(resolved: readonly string[]): void {
    this.#resolved = resolved;
    this.#advertisement.refresh();
    this.#current = this.preferred(resolved);
    this.#onChange(this.#current);
  }

  isLocal(host: string): boolean {
    return this.#advertisement.host.isLocal(host);
  }

  #endpointsWith(chosen: string | undefined, resolved = this.#resolved): Endpoints {
    const { name, supportsProbe, gossipHost, gossipPort } = this.#options;
    const { grpcAddress, grpcsAddress, httpUrl } = this.#advertisement.addressesWith(chosen);
    return {
      name,
      grpcAddress: grpcsAddress ?? grpcAddress,
      grpcTls: grpcsAddress !== undefined,
      httpUrl: this.#advertisement.httpOnLoopback ? "" : httpUrl,
      gossipAddress: hostPort(gossipHost(chosen, resolved), gossipPort),
      supportsProbe,
    };
  }
}
