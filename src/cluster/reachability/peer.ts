import { splitHostPort } from "../../base/index.ts";
import type { ProbeResponse__Output } from "../../proto/gen/gitaly_gossip/v1/ProbeResponse.ts";
import type { MemberStatus } from "../../routing/index.ts";
import type { GrpcPeer } from "../peer-client.ts";
import { PathHealth } from "./path-health.ts";
import type { Endpoints } from "./paths.ts";

/**
 * Why a node is watched. Besides members there are nodes that gossip does not list as live: one that `failed` in the view, one that
 * probed this node (`caller`), and one behind a join address (`seed`).
 */
export type PeerRole = "member" | "failed" | "caller" | "seed";

/** What this node knows about the paths to and from one other node. */
export class Peer {
  readonly endpoints: Endpoints;
  readonly outbound = new PathHealth();
  /** Undefined until the peer has tested the paths to this node. */
  inbound: PathHealth | undefined;
  /** The addresses of this node that `inbound` is about. */
  inboundTo: Endpoints | undefined;
  role: PeerRole;
  roleSinceMs: number;
  /** Undefined unless it is a member. */
  status: MemberStatus | undefined;
  /** The join address at which it responded, which may work although its advertised address does not. */
  via: GrpcPeer | undefined;
  /** Its response to the last probe. */
  report: ProbeResponse__Output | undefined;
  /** When that probe began. */
  reportAtMs = Number.NEGATIVE_INFINITY;
  /** When it was last known to run, while it was not a member. */
  lastSeenAtMs = Number.NEGATIVE_INFINITY;
  checkedAtMs = Number.NEGATIVE_INFINITY;
  /** It is due for one check, although it is not a neighbour. */
  isCheckRequested = false;
  /** Another node suspects it, and this one has not tested it since. */
  isRumored = false;
  rumoredAtMs = Number.NEGATIVE_INFINITY;
  /** The running check. */
  checking: Promise<void> | undefined;

  constructor(endpoints: Endpoints, role: PeerRole, nowMs: number) {
    this.endpoints = endpoints;
    this.role = role;
    this.roleSinceMs = nowMs;
  }

  get name(): string {
    return this.endpoints.name;
  }

  /** The IP address that it gossips on. */
  get host(): string {
    return splitHostPort(this.endpoints.gossipAddress)?.host ?? "";
  }

  setRole(role: PeerRole, nowMs: number): void {
    if (role === this.role) return;
    if (role === "member" || this.role === "member") this.roleSinceMs = nowMs;
    this.role = role;
    this.lastSeenAtMs = Number.NEGATIVE_INFINITY;
  }

  hasAddressesOf({ grpcAddress, httpUrl, gossipAddress }: Endpoints): boolean {
    const own = this.endpoints;
    return own.grpcAddress === grpcAddress && own.httpUrl === httpUrl && own.gossipAddress === gossipAddress;
  }
}
