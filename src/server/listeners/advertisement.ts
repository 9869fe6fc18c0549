import { hostPort } from "../../base/index.ts";
import { type Config, isLoopback } from "../../config/index.ts";
import type { ListenerAddress } from "../../network/index.ts";
import type { OwnHost } from "./own-host.ts";

/** Where the listeners are bound. */
interface BoundListeners {
  readonly grpc: ListenerAddress | undefined;
  readonly grpcs: ListenerAddress | undefined;
  readonly http: ListenerAddress;
  readonly https: ListenerAddress | undefined;
}

/** The addresses by which others know the listeners. */
interface AdvertisedAddresses {
  /** HOST:PORT for clients; without a plaintext port `grpcs://HOST:PORT`, or `unix:PATH` if gRPC listens only on a socket. */
  readonly grpcAddress: string;
  readonly httpAddress: string;
  /** HOST:PORT of the listeners over TLS; undefined if there are none. */
  readonly grpcsAddress: string | undefined;
  readonly httpsAddress: string | undefined;
  /** Where other nodes send clients: over TLS if the node has it. */
  readonly httpUrl: string;
}

/** What a node advertises for its listeners. It changes if the node chooses another of its machine's addresses, or these change. */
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
    this.refresh();
  }

  /** Follows the addresses that the machine has now. */
  refresh(): void {
    this.#current = this.addressesWith(this.host.chosen);
  }
}

/** `hostFor` returns the host at which others reach a listener that is bound to the given one. */
function advertisedAddresses(
  config: Config,
  { grpc, grpcs, http, https }: BoundListeners,
  hostFor: (bound: string) => string,
): AdvertisedAddresses {
  const { advertiseHost, advertiseHttp, advertisePorts = {}, socketPath } = config;
  const advertised = ({ host, port }: ListenerAddress, mappedPort = port) => hostPort(advertiseHost ?? hostFor(host), mappedPort);
  // If there is a TLS listener, only that one uses the advertised name, not the plaintext one.
  const local = ({ host, port }: ListenerAddress) => hostPort(hostFor(host), port);
  const grpcsAddress = grpcs && advertised(grpcs, advertisePorts.grpc);
  const httpsAddress = https && advertised(https, advertisePorts.http);
  const plainGrpc = grpc && (grpcs ? local(grpc) : advertised(grpc, advertisePorts.grpc));
  const httpAddress = https ? local(http) : advertised(http, advertisePorts.http);
  return {
    grpcAddress: plainGrpc ?? (grpcsAddress === undefined ? `unix:${socketPath}` : `grpcs://${grpcsAddress}`),
    httpAddress,
    grpcsAddress,
    httpsAddress,
    httpUrl: advertiseHttp?.replace(/\/+$/, "") ?? (httpsAddress === undefined ? `http://${httpAddress}` : `https://${httpsAddress}`),
  };
}
