import type { RepositoryName } from "../../../base/index.ts";

/** A node's status report. */
export interface NodeReport {
  /** The same on all nodes that see the same ring. "" outside of a cluster. */
  readonly ringFingerprint: string;
  readonly uptimeSeconds: number;
  /** Bytes of cached repositories, which it can fetch again. */
  readonly cacheBytes: number;
  readonly disks: readonly { readonly name: string; readonly roomBytes: number; readonly sizeBytes: number }[];
  readonly checks: readonly { readonly name: string; readonly ok: boolean; readonly message: string; readonly note?: boolean }[];
  /** Whether it takes no writes because its store was moved. */
  readonly isFenced?: boolean;
  /** The progress of its drain. Undefined if it is not draining. */
  readonly drain: { readonly step: string; readonly runningCalls: number } | undefined;
}

/** One node of the cluster. */
export interface ClusterNode {
  readonly name: string;
  /** `warming`, `ready`, `draining`, `alive`, `suspect`, `failed` or `left`. */
  readonly status: string;
  /** "" if it is not known. */
  readonly httpUrl: string;
  readonly zone: string;
  readonly version: string;
  readonly weight: number;
  /** Undefined if its version does not report load. */
  readonly loadPercent: number | undefined;
  /** Why it owns no repositories, or fewer than its weight implies; else "". */
  readonly note: string;
  /** The fraction of all repositories that it owns, from 0 to 1. */
  readonly share: number;
  /** The fraction that it will own once it is ready. Undefined unless it is starting. */
  readonly nextShare: number | undefined;
  /** Whether it responded to the last status request. Undefined if none was sent. */
  readonly isResponding: boolean | undefined;
  /** Its last report. */
  readonly report: NodeReport | undefined;
}

/** One of the database's servers. */
export interface DatabaseServer {
  /** HOST:PORT. */
  readonly host: string;
  readonly role: "primary" | "replica" | "none";
  readonly usable: boolean;
  readonly reason: string;
  readonly lagBytes: number | null;
  readonly lagSeconds: number | null;
}

/** The cluster as one node sees it. */
export interface ClusterSnapshot {
  /** The name of that node. */
  readonly self: string;
  /** "" in standalone mode. */
  readonly clusterId: string;
  /** The default number of owners per repository. */
  readonly replicas: number;
  /** Sorted by name. */
  readonly nodes: readonly ClusterNode[];
  /** Undefined while the node knows no database. */
  readonly database: readonly DatabaseServer[] | undefined;
  /** Membership events, newest first. */
  readonly events: readonly { readonly atMs: number; readonly node: string; readonly what: string }[];
}

/** Where a repository is served, and why. */
export interface RepositoryOwners {
  /** The first one handles writes. */
  readonly owners: readonly {
    readonly name: string;
    readonly httpUrl: string;
    readonly zone: string;
    readonly status: string;
    readonly weight: number;
    /** Lower is better. Derived from the repository name, the node name and the weight. */
    readonly cost: number;
    /** The node that takes over if this one leaves; "" if there is none. */
    readonly successor: string;
  }[];
  /** The target number of owners. */
  readonly replicas: number;
  /** The number of owners while the repository is not hot. */
  readonly usualReplicas: number;
  /** The zone that it prefers; "" for none. */
  readonly zone: string;
  /** Whether it stays in that zone. */
  readonly pinned: boolean;
}

/** The data source of the cluster pages. All results come from memory. */
export interface ClusterStatusSource {
  /** While it is being called, the other nodes are polled for their reports in the background. */
  read(): Promise<ClusterSnapshot>;
  ownersOf(name: RepositoryName): RepositoryOwners;
}
