import { isIP, isIPv4 } from "node:net";
import { hostname, networkInterfaces } from "node:os";
import { isLoopback, isWildcard } from "../../config/index.ts";

/** The IP addresses of this machine's interfaces, in the system's order, but those of the loopback interface last. */
export type InterfaceAddresses = () => readonly string[];

// A load balancer's virtual address is often put on the loopback interface.
const systemAddresses: InterfaceAddresses = () =>
  Object.values(networkInterfaces())
    .flatMap((addresses) => addresses ?? [])
    .sort((a, b) => Number(a.internal) - Number(b.internal))
    .map(({ address }) => address);

const ipv6LinkLocal = /^fe[89ab]/i;

/**
 * Chooses the address of this machine that a listener on every interface advertises: the first external one, IPv4 before IPv6, unless
 * a peer has shown that only another one is reachable.
 */
export class OwnHost {
  readonly #addresses: InterfaceAddresses;
  #chosen: string | undefined;

  /** `chosen` is the choice of an earlier start. */
  constructor(chosen: string | undefined, addresses: InterfaceAddresses = systemAddresses) {
    this.#addresses = addresses;
    this.#chosen = chosen;
  }

  /** The address that a peer has reached after the default one failed, while the machine has it. */
  get chosen(): string | undefined {
    return this.#chosen !== undefined && this.candidates.includes(this.#chosen) ? this.#chosen : undefined;
  }

  /** The addresses at which other hosts may reach this one, in order of preference. */
  get candidates(): readonly string[] {
    const external = this.#addresses().filter((address) => !isLoopback(address) && !ipv6LinkLocal.test(address));
    return [...external.filter((address) => isIPv4(address)), ...external.filter((address) => !isIPv4(address))];
  }

  choose(address: string): void {
    this.#chosen = address;
  }

  /** Whether `host` is loopback or an IP address of this machine. */
  isLocal(host: string): boolean {
    return isLoopback(host) || this.#addresses().includes(host);
  }

  /** The host to advertise for a listener on `bound`, if `chosen` is preferred. A machine without an external address has only its name. */
  hostFor(bound: string, chosen: string | undefined): string {
    if (!isWildcard(bound)) return bound;
    return [...(chosen === undefined ? [] : [chosen]), ...this.candidates].find((address) => accepts(bound, address)) ?? hostname();
  }

  /** The same for gossip, which carries only IP addresses. `resolved` are the addresses of `advertiseHost`. */
  gossipHostFor(bound: string, chosen: string | undefined, advertiseHost: string | undefined, resolved: readonly string[]): string {
    if (advertiseHost !== undefined && isIP(advertiseHost) !== 0) return advertiseHost;
    // Debian maps the machine's own name to 127.0.1.1, which is not what the name means on other hosts.
    const isMeant = (address: string) => !isLoopback(address) || isLoopback(advertiseHost ?? "");
    const named = chosen === undefined ? resolved.find((address) => isMeant(address) && accepts(bound, address)) : undefined;
    const host = named ?? this.hostFor(bound, chosen);
    return isIP(host) === 0 ? "127.0.0.1" : host;
  }
}

/** Whether a socket that is bound to `bound` has the address family of `address`. One on `::` has both. */
function accepts(bound: string, address: string): boolean {
  return bound === "::" || isIPv4(bound) === isIPv4(address);
}
