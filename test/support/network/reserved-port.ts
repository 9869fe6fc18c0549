import { createSocket } from "node:dgram";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer, type Server } from "node:net";

/** Above the default ports of nodes and of the servers that tests start. */
const firstPort = 10_000;

/** By reserved port. */
const locks = new Map<number, Server>();
/** Processes start at different ports, and none returns to a port soon after its release. */
let cursor = process.pid * 101;

/**
 * Reserves a TCP and UDP port on all loopback addresses, until {@link releasePort} or the end of this process. Use it where port 0 cannot
 * work: for a server that does not report its port, an address that is named before its node starts or that a node restarts on, and an
 * address that must refuse connections.
 *
 * The port is below the kernel's ephemeral range, so neither port 0 nor an outgoing connection gets it. Other test processes skip it,
 * because this one listens on its lock: a second port at a fixed distance.
 */
export async function reservePort(): Promise<number> {
  const firstEphemeral = Number.parseInt(readFileSync("/proc/sys/net/ipv4/ip_local_port_range", "latin1"), 10);
  const count = Math.floor((firstEphemeral - firstPort) / 2);
  for (let tried = 0; tried < count; tried++) {
    const port = firstPort + (cursor++ % count);
    const lock = await listen(port + count);
    if (lock === undefined) continue;
    if (await isUnused(port)) {
      locks.set(port, lock.unref());
      return port;
    }
    lock.close();
  }
  throw new Error(`no port can be reserved between ${firstPort} and net.ipv4.ip_local_port_range, which starts at ${firstEphemeral}`);
}

/** For callers that would otherwise reserve thousands of ports in one process. */
export function releasePort(port: number): void {
  locks.get(port)?.close();
  locks.delete(port);
}

/** HOST:PORT with a reserved port. */
export async function reserveAddress(): Promise<string> {
  return `127.0.0.1:${await reservePort()}`;
}

/** Whether this process has reserved the port of HOST:PORT. */
export function isReserved(address: string): boolean {
  return locks.has(Number(address.split(":").at(-1)));
}

/** A loopback address that no other test uses, for code that searches for a free port by itself. */
export async function reserveHost(): Promise<string> {
  const port = await reservePort();
  return `127.1.${port >> 8}.${port & 255}`;
}

/** The arguments of `gitaly serve` for a node that will restart on the same addresses. */
export async function reserveListeners(): Promise<string[]> {
  return ["--listen-addr", await reserveAddress(), "--http-addr", await reserveAddress(), "--gossip-addr", await reserveAddress()];
}

/** False if a program that takes no locks has the port, or a server that has outlived its test. */
async function isUnused(port: number): Promise<boolean> {
  const tcp = await listen(port);
  if (tcp === undefined) return false;
  await once(tcp.close(), "close");
  const udp = createSocket("udp4");
  const isBound = await binds(once(udp.bind(port, "127.0.0.1"), "listening"));
  await once(udp.close(), "close");
  return isBound;
}

async function listen(port: number): Promise<Server | undefined> {
  const server = createServer((socket) => socket.destroy());
  return (await binds(once(server.listen(port, "127.0.0.1"), "listening"))) ? server : undefined;
}

async function binds(listening: Promise<unknown>): Promise<boolean> {
  try {
    await listening;
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "EADDRINUSE") return false;
    throw error;
  }
}
