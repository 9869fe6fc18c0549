import type { Placement } from "../base/index.ts";
import type { NodeState } from "../cluster/index.ts";
import type { BootstrapResponse } from "../proto/gen/gitaly_gossip/v1/BootstrapResponse.ts";
import type { RepositoryCheck } from "../repository/index.ts";

/** The part of a started node that differs between clustered and standalone mode. */
export interface NodePresence {
  /** "" for a node that is not in a cluster. */
  readonly clusterId: string;
  /** HOST:PORT; "" for a node that does not gossip. */
  readonly gossipAddress: string;
  /** The bound port. */
  readonly gossipPort: number | undefined;
  /** What is wrong with the node's membership, each with its remedy. */
  readonly membershipProblems: readonly string[];
  /** Where the repositories and the database are, for display. */
  readonly locations: { readonly objectStorage: string; readonly database: string };
  /** Whether no other live node is known. */
  readonly alone: boolean;
  /** Bytes of repositories on local disk that can be fetched again. */
  readonly cacheBytes: number;
  /** The status checks of the node's background work. */
  readonly checks: readonly RepositoryCheck[];
  /** Tasks that run until the start signal aborts. If one rejects, the node cannot continue. */
  readonly background: readonly Promise<unknown>[];
  /** The placement of a repository, as far as this node knows. */
  placementOf(relativePath: string): Placement;
  /** What a joining node needs to know. */
  bootstrap(storeProbe: string, signal: AbortSignal): Promise<BootstrapResponse> | undefined;
  /** Resolves when the node has prefetched what it needs to enter the ring. */
  whenWarm(signal: AbortSignal): Promise<void>;
  /** Resolves when the others have fetched what they take over from this node, or when `signal` aborts. Never rejects. */
  handOver(signal: AbortSignal): Promise<void>;
  /** Announces this node's state to the other nodes. */
  announce(state: NodeState): void;
  /** Waits until the live peers know that this node is draining, or until `signal` aborts. Returns those that do not. Never rejects. */
  confirmDrain(signal: AbortSignal): Promise<readonly string[]>;
  leave(signal: AbortSignal): Promise<void>;
  /** Stops at once; to the other nodes it looks like a crash. */
  destroy(): Promise<void>;
}
