import { isIPv4, isIPv6 } from "node:net";

/** Converts an IP address to its 4 or 16 bytes. Returns undefined for other text. */
export function ipToBytes(host: string): Uint8Array | undefined {
  if (isIPv4(host)) return Uint8Array.from(host.split("."), Number);
  if (!isIPv6(host)) return undefined;
  // The URL parser normalizes every notation to hexadecimal groups.
  const [head = "", tail] = new URL(`http://[${host.replace(/%.*$/, "")}]`).hostname.slice(1, -1).split("::");
  const groups = (text: string) => (text === "" ? [] : text.split(":").map((group) => Number.parseInt(group, 16)));
  const left = groups(head);
  const right = groups(tail ?? "");
  const all = tail === undefined ? left : [...left, ...new Array<number>(8 - left.length - right.length).fill(0), ...right];
  return Uint8Array.from(all.flatMap((group) => [group >> 8, group & 0xff]));
}

const mappedPrefix = Uint8Array.of(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0xff, 0xff);

/** The 4 bytes of an IPv4-mapped IPv6 address. Others stay as they are. */
export function unmapIpv4Bytes(bytes: Uint8Array): Uint8Array {
  return bytes.length === 16 && mappedPrefix.every((byte, index) => bytes[index] === byte) ? bytes.subarray(12) : bytes;
}

/** Converts an IPv4-mapped IPv6 address to IPv4. Other hosts stay as they are. */
export function unmapIpv4Host(host: string): string {
  return host.startsWith("::ffff:") && isIPv4(host.slice(7)) ? host.slice(7) : host;
}

/**
 * The key by which limits identify a client: its IPv4 address, or the /64 prefix of its IPv6 address, since a host can use any address in
 * that prefix. In hexadecimal; undefined if `address` is not an IP address.
 */
export function networkOf(address: string): string | undefined {
  const bytes = ipToBytes(address);
  return bytes && Buffer.from(unmapIpv4Bytes(bytes).subarray(0, 8)).toString("hex");
}
