import { once } from "node:events";
import { type ClientHttp2Session, connect as connectHttp2 } from "node:http2";
import { connect, isIP, type Socket } from "node:net";
import type { Duplex } from "node:stream";
import { connect as connectTls } from "node:tls";
import { type Clock, splitHostPort, startDeadline } from "../../../base/index.ts";
import { type ClientTls, secureContextOf } from "../../../network/index.ts";
import type { GrpcAccess } from "../../../policy/auth/index.ts";
import type { MemberInfo } from "../../../routing/index.ts";

export interface RelayDeps {
  readonly clock: Clock;
  /** Undefined if authentication is disabled. */
  readonly access?: Pick<GrpcAccess, "tokenToRelay"> | undefined;
  /** This node's certificates for calls to other nodes. Default: the system's CAs. */
  readonly tls?: (() => ClientTls) | undefined;
}

export type Peer = Pick<MemberInfo, "name" | "grpcAddress" | "grpcTls"> & Partial<Pick<MemberInfo, "gossipAddress">>;

/** Flow-control window of one relayed call or sidechannel. */
export const relayWindowBytes = 1024 * 1024;

const connectTimeoutMs = 5000;
const pingIntervalMs = 2000;
const pingTimeoutMs = 10_000;

/** Connects to a member's gRPC port. Errors: those of the platform, also after the timeout or if `signal` aborts. */
export async function dial({ grpcAddress, grpcTls }: Peer, deps: RelayDeps, signal: AbortSignal): Promise<Socket> {
  const { host = "", port } = splitHostPort(grpcAddress) ?? {};
  const address = { host, port: Number(port) };
  // Server Name Indication takes no IP address.
  const servername = isIP(host) === 0 ? host : "";
  const socket = grpcTls
    ? connectTls({ ...address, servername, secureContext: secureContextOf(deps.tls?.() ?? {}), ALPNProtocols: ["h2"] })
    : connect(address);
  // TCP keepalive, because a session sends no pings after a GOAWAY.
  socket
    .setNoDelay()
    .setKeepAlive(true, pingTimeoutMs)
    .on("error", () => {});
  using deadline = startDeadline(deps.clock, connectTimeoutMs, signal);
  try {
    await once(socket, grpcTls ? "secureConnect" : "connect", { signal: deadline.signal });
    return socket;
  } catch (error) {
    socket.destroy();
    throw error;
  }
}

/** Opens an HTTP/2 session on a connection to a member. The session ends, with its calls, if the member stops responding to pings. */
export function openSession({ grpcAddress, grpcTls }: Peer, connection: Duplex, clock: Clock): ClientHttp2Session {
  const session = connectHttp2(`${grpcTls ? "https" : "http"}://${grpcAddress}`, {
    createConnection: () => connection,
    settings: { initialWindowSize: relayWindowBytes },
    // The windows of the calls and their number bound the memory. Node's own limit would refuse responses at random.
    maxSessionMemory: 1_000_000,
  });
  const ping = () => {
    if (session.destroyed) return;
    timer = clock.timer(pingTimeoutMs, () => session.destroy());
    session.ping((error) => {
      timer[Symbol.dispose]();
      if (!error) timer = clock.timer(pingIntervalMs, ping);
    });
  };
  let timer = clock.timer(pingIntervalMs, ping);
  session.once("connect", () => session.setLocalWindowSize(8 * relayWindowBytes));
  session.once("close", () => timer[Symbol.dispose]());
  // Each of its calls gets the error too.
  return session.on("error", () => {});
}
