import { CodedError, hostPort, sameBytes, unmapIpv4Bytes } from "../base/index.ts";

/** Address of a member, for both packets and streams. */
export interface GossipAddress {
  /** An IP address, or a host name if the function resolves names. */
  readonly host: string;
  readonly port: number;
}

/** `HOST:PORT`, with brackets around an IPv6 address. */
export function formatAddress({ host, port }: GossipAddress): string {
  return hostPort(host, port);
}

/** Errors: `invalid_argument` for a port outside of 1 to 65535. */
export function checkPort({ host, port }: GossipAddress): void {
  if (Number.isInteger(port) && port >= 1 && port <= 65_535) return;
  throw new CodedError("invalid_argument", "a gossip port must be a number from 1 to 65535", { host, port });
}

/** Formats the 4 or 16 bytes of an IP address; an IPv4-mapped address becomes IPv4. Returns undefined for other lengths. */
export function bytesToIp(bytes: Uint8Array): string | undefined {
  const plain = unmapIpv4Bytes(bytes);
  if (plain.length === 4) return plain.join(".");
  if (plain.length !== 16) return undefined;
  const groups = Array.from({ length: 8 }, (_, i) => (((plain[2 * i] as number) << 8) | (plain[2 * i + 1] as number)).toString(16));
  return new URL(`http://[${groups.join(":")}]`).hostname.slice(1, -1);
}

/** Orders addresses by their bytes, then by port. An IPv4 address equals its IPv4-mapped form. */
export function compareAddresses(a: { address: Uint8Array; port: number }, b: { address: Uint8Array; port: number }): number {
  if (a.port === b.port && sameBytes(a.address, b.address)) return 0;
  return Buffer.compare(unmapIpv4Bytes(a.address), unmapIpv4Bytes(b.address)) || a.port - b.port;
}
