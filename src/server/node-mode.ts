import type { Placement } from "../base/index.ts";
import type { NodeState } from "../cluster/index.ts";
import type { LoadBalancer } from "../db/index.ts";
import type { LeaseHolder, PeerProbes, ServicesDeps } from "../grpc/services/index.ts";
import type { LfsService } from "../lfs/index.ts";
import type { Warmer } from "../maintenance/index.ts";
import type { TokenRevocations } from "../policy/auth/index.ts";
import type { BootstrapResponse } from "../proto/gen/gitaly_gossip/v1/BootstrapResponse.ts";
import type { Repositories, RepositoryCheck } from "../repository/index.ts";
import type { PublicObjects } from "../storage/index.ts";
import type { Advertisement } from "./listeners/advertisement.ts";

/** Where a node has its repositories: in a cluster's object store, or on its own disks. The node listens before the mode has started. */
export interface NodeMode {
  /** Undefined until the node gossips. */
  readonly probes?: PeerProbes | undefined;
  /** The result of `start`; undefined until then. */
  readonly presence: NodePresence | undefined;
  start(signal: AbortSignal, advertisement: Advertisement): Promise<NodePresence>;
}

/** The part of a started node that differs between clustered and standalone mode. */
export interface NodePresence {
  readonly repositories: Repositories;
  readonly lfs: LfsService;
  /** Why a standalone node cannot serve anything, or a clustered one must not write to its store; else "". */
  readonly storageError: string;
  /** A standalone node has none of these six. */
  readonly revocations?: TokenRevocations;
  readonly leases?: LeaseHolder;
  readonly warmer?: Warmer;
  readonly warmOwners?: ServicesDeps["warmOwners"];
  readonly publicObjects?: PublicObjects | undefined;
  readonly database?: LoadBalancer | undefined;
  /** Reads the secret that all nodes share through the store. Absent on a standalone node. Errors: `store_unavailable`, `corrupt`. */
  readonly readStoreSecret?: (signal: AbortSignal) => Promise<string>;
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
  /** Further checks, which do not decide whether the node is ready. A standalone node has none. */
  readonly diagnostics?: readonly RepositoryCheck[];
  /** Brings those up to date that do not run on a schedule. */
  refreshDiagnostics?(signal: AbortSignal): Promise<void>;
  /** Runs the background work until `signal` aborts, and resolves when all of it has ended. */
  runTasks(signal: AbortSignal): Promise<void>;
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
