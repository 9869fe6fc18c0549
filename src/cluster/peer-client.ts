import { CodedError, grpcUrl, hostPort, splitHostPort } from "../base/index.ts";
import { GitalyClient } from "../client/index.ts";
import type { ClientTls } from "../network/index.ts";
import type { MemberInfo } from "../routing/index.ts";

/** A member's gRPC address. */
export interface GrpcPeer {
  readonly host: string;
  readonly port: number;
  readonly tls: boolean;
  /** The name in the member's certificate, if `host` is only one of its addresses. */
  readonly name?: string;
}

/** How this node authenticates to the others. */
export interface PeerCredentials {
  /** The cluster's token; undefined if it has none. */
  readonly token: string | undefined;
  readonly tls: () => ClientTls;
}

/** Opens a client for one other node. */
export function peerClient({ host, port, tls, name }: GrpcPeer, credentials: PeerCredentials, connectTimeoutMs = 1000): GitalyClient {
  const { token } = credentials;
  return new GitalyClient({
    addresses: grpcUrl(hostPort(host, port), tls),
    connectTimeoutMs,
    tls: () => ({ ...credentials.tls(), ...(name === undefined ? {} : { servername: name }) }),
    ...(token === undefined ? {} : { token }),
  });
}

/** The gRPC address that a member advertises. Errors: `protocol_error`. */
export function grpcPeerOf({ grpcAddress, grpcTls }: Pick<MemberInfo, "grpcAddress" | "grpcTls">): GrpcPeer {
  return { ...parsePeerAddress(grpcAddress), tls: grpcTls };
}

/** Splits an address that a peer sent. Errors: `protocol_error`. */
export function parsePeerAddress(address: string): { host: string; port: number } {
  const parts = splitHostPort(address);
  if (!parts) throw new CodedError("protocol_error", "an address is not HOST:PORT", { address: address.slice(0, 300) });
  return parts;
}

/** Whether a member responded and rejected this node's token. */
export function isAuthError(error: unknown): error is CodedError {
  return CodedError.is(error, "unauthenticated") || CodedError.is(error, "permission_denied");
}
