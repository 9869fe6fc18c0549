import { isIP } from "node:net";
import { abortable, splitHostPort, startDeadline } from "../../base/index.ts";
import type { Endpoints, NodeStatus } from "../../cluster/index.ts";
import { isLoopback } from "../../config/index.ts";
import { PeriodicTask, type TaskDeps } from "../../tasks/index.ts";
import type { NodeEndpoints } from "./node-endpoints.ts";
import type { OwnHost } from "./own-host.ts";

export interface AddressWatchOptions {
  readonly advertiseHost: string | undefined;
  /** Its addresses at the start. */
  readonly resolved: readonly string[];
  /** The IP addresses that the advertised listeners are bound to, by their configuration key. */
  readonly bound: Readonly<Record<string, string>>;
}

export interface AddressWatchDeps extends TaskDeps {
  readonly host: Pick<OwnHost, "isLocal">;
  readonly own: Pick<NodeEndpoints, "current" | "preferred" | "advertisePreferred">;
  /** Whether another host has reached the advertised addresses. */
  readonly isVerified: () => boolean;
  readonly resolve: (host: string) => Promise<readonly string[]>;
  readonly status: Pick<NodeStatus, "state" | "addressError">;
}

const intervalMs = 1000;
const resolveIntervalMs = 5000;
const resolveTimeoutMs = 2000;

/** Follows the machine's addresses and `advertise_host`: advertises the new address, or makes the node unready if it cannot. */
export class AddressWatch {
  readonly task: PeriodicTask;
  readonly #options: AddressWatchOptions;
  readonly #deps: AddressWatchDeps;
  /** The addresses in use that the machine has had. Any other may be that of a NAT gateway, and cannot be lost. */
  readonly #had = new Set<string>();
  #resolved: readonly string[];
  #resolvedAtMs: number;
  /** Whether `advertise_host` has led to one of the machine's addresses. */
  #wasNamed = false;

  constructor(options: AddressWatchOptions, deps: AddressWatchDeps) {
    this.#options = options;
    this.#deps = deps;
    this.#resolved = options.resolved;
    this.#resolvedAtMs = deps.clock.monotonic();
    this.task = new PeriodicTask({ name: "address_watch", intervalMs, work: (signal) => this.#check(signal) }, deps);
    // Records what the machine has now.
    this.#configurationError();
    this.#lost(hostsOf(deps.own.current));
  }

  async #check(signal: AbortSignal): Promise<void> {
    const { logger, status } = this.#deps;
    await this.#resolve(signal);
    // A member that leaves must not announce itself again.
    if (status.state === "draining") return;
    const error = this.#configurationError() || this.#follow();
    if (error !== "" && error !== status.addressError) logger.error("other hosts cannot reach this node", { reason: error });
    status.addressError = error;
  }

  /** A failed lookup keeps the last result. */
  async #resolve(signal: AbortSignal): Promise<void> {
    const { advertiseHost } = this.#options;
    const { clock, resolve, status } = this.#deps;
    if (advertiseHost === undefined || isIP(advertiseHost) !== 0) return;
    const isInDoubt = status.addressError !== "" || this.#lost(this.#resolved) !== undefined;
    if (!isInDoubt && clock.monotonic() - this.#resolvedAtMs < resolveIntervalMs) return;
    this.#resolvedAtMs = clock.monotonic();
    using deadline = startDeadline(clock, resolveTimeoutMs, signal);
    this.#resolved = await abortable(resolve(advertiseHost), deadline.signal).catch(() => this.#resolved);
    signal.throwIfAborted();
  }

  /** The addresses of `advertise_host` that mean something to other hosts. */
  get #named(): readonly string[] {
    return this.#resolved.filter((address) => !isLoopback(address));
  }

  /** Why the configuration ties the node to an address that the machine does not have; "" if it does not. */
  #configurationError(): string {
    const { advertiseHost = "", bound } = this.#options;
    const named = this.#named;
    const isNamed = named.some((address) => this.#deps.host.isLocal(address));
    this.#wasNamed ||= isNamed;
    const [key, address] = Object.entries(bound).filter(([, each]) => this.#lost([each]) !== undefined)[0] ?? [];
    if (key) return `this host no longer has the address ${address}, to which ${key} is bound; correct ${key} and restart the node`;
    if (isNamed || !this.#wasNamed || named.length === 0) return "";
    return isIP(advertiseHost) === 0
      ? `advertise_host ${advertiseHost} resolves to ${named.toSorted().join(", ")}, which this host does not have; update DNS or the hosts file`
      : `this host no longer has the address ${advertiseHost}; correct advertise_host and restart the node`;
  }

  /** Advertises the preferred addresses, unless the current ones are known to work. Returns why there is none to advertise, or "". */
  #follow(): string {
    const { logger, host, own, isVerified } = this.#deps;
    const { current } = own;
    const lost = this.#lost(hostsOf(current));
    const gossipHost = hostOf(current.gossipAddress);
    const isRenamed = this.#named.length > 0 && !this.#named.includes(gossipHost);
    if (lost === undefined && !isRenamed && isVerified()) return "";
    // A name server may rotate its records.
    const rank = (address: string) => Number(address !== gossipHost) + 2 * Number(!host.isLocal(address));
    const resolved = this.#resolved.toSorted((a, b) => rank(a) - rank(b));
    const next = own.preferred(resolved);
    const hasNoAddress = isLoopback(hostOf(next.gossipAddress)) && !isLoopback(gossipHost);
    if (hasNoAddress) return lost === undefined ? "" : `this host no longer has the address ${lost}, and has no other`;
    if (JSON.stringify(next) === JSON.stringify(current)) return "";
    own.advertisePreferred(resolved);
    this.#lost(hostsOf(next));
    const { grpcAddress: grpc, gossipAddress: gossip } = next;
    logger.info("advertising another address, because the host's has changed", { grpc, gossip, previous: current.gossipAddress });
    return "";
  }

  /** One of these addresses that the machine had at an earlier call and has no longer. */
  #lost(addresses: readonly string[]): string | undefined {
    const present = addresses.filter((address) => isIP(address) !== 0 && this.#deps.host.isLocal(address));
    for (const address of present) this.#had.add(address);
    return addresses.find((address) => this.#had.has(address) && !present.includes(address));
  }
}

function hostOf(address: string): string {
  return splitHostPort(address)?.host ?? "";
}

function hostsOf({ gossipAddress, grpcAddress }: Endpoints): readonly string[] {
  return [...new Set([gossipAddress, grpcAddress].map(hostOf))];
}
