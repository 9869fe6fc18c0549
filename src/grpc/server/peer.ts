import type { Socket } from "node:net";
import { hostPort, unmapIpv4Host } from "../../base/index.ts";

/** A client's address as HOST:PORT. Clients on a Unix socket have none. */
export function peerOf({ remoteAddress, remotePort }: Partial<Pick<Socket, "remoteAddress" | "remotePort">>): string {
  return remoteAddress === undefined ? "unknown" : hostPort(unmapIpv4Host(remoteAddress), remotePort ?? 0);
}
