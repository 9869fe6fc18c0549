import type { Sink } from "../../backup/index.ts";
import type { Clock, CodedError, MemoryBudget, Placement, RepositoryName } from "../../base/index.ts";
import type { Git, Signer } from "../../git/index.ts";
import type { Logger } from "../../observability/index.ts";
import type { LfsObject } from "../../operations/read/index.ts";
import type { LfsWriter } from "../../operations/write/index.ts";
import type { AuditLog } from "../../policy/audit/index.ts";
import type { RepositoryTokens } from "../../policy/auth/index.ts";
import type { BootstrapResponse } from "../../proto/gen/gitaly_gossip/v1/BootstrapResponse.ts";
import type { DialBackRequest__Output } from "../../proto/gen/gitaly_gossip/v1/DialBackRequest.ts";
import type { DialBackResponse } from "../../proto/gen/gitaly_gossip/v1/DialBackResponse.ts";
import type { DigestSettingsResponse } from "../../proto/gen/gitaly_gossip/v1/DigestSettingsResponse.ts";
import type { ProbeRequest__Output } from "../../proto/gen/gitaly_gossip/v1/ProbeRequest.ts";
import type { ProbeResponse } from "../../proto/gen/gitaly_gossip/v1/ProbeResponse.ts";
import type { GitSessions, Repositories, SmartHttp } from "../../repository/index.ts";
import type { MemberView } from "../../routing/index.ts";
import type { RemoteName, RemoteRepository } from "./other-storage.ts";

/** One health check of a node. */
export interface NodeCheck {
  readonly name: string;
  readonly ok: boolean;
  /** The problem and its remedy; if the check is ok, empty or what it found. */
  readonly message: string;
  /** The check is ok, but its message needs an operator's attention. */
  readonly note?: boolean;
}

/** The free space of a disk that the node writes to. */
export interface DiskSpace {
  /** `data`, `cache`, `store`, or `storage` and the storage's name. */
  readonly name: string;
  /** Free bytes, plus those that the cache can evict there. */
  readonly roomBytes: number;
  readonly sizeBytes: number;
}

/** A node's identity and status. */
export interface NodeFacts {
  readonly name: string;
  /** Version of this software. */
  readonly version: string;
  readonly gitVersion: string;
  /** The start time on the monotonic clock. */
  readonly startedAtMs: number;
  /** Empty until the node knows its cluster. */
  clusterId(): string;
  /** The locations of the object store and the database, for display, without user info. */
  locations(): { readonly objectStorage: string; readonly database: string };
  /** The git HTTP URL of each storage, the default storage first. */
  storages(): readonly { readonly name: string; readonly httpUrl: string }[];
  /** Empty until the node has found its store. */
  storageStatuses(): Repositories["storages"];
  /** Bytes of cached repositories on the local disk. */
  cacheBytes(): number;
  /** The latest measurements. */
  disks(): readonly DiskSpace[];
  /** Undefined unless the node is draining. */
  drainProgress(): DrainProgress | undefined;
  /** `fenced`: the node's store was moved, so it takes no writes and its reads may be stale. */
  state(): { readonly state: "warming" | "ready" | "fenced" | "draining"; readonly checks: readonly NodeCheck[] };
  /** Further checks for operators, which do not decide whether the node is ready. */
  diagnostics(): readonly NodeCheck[];
  /** Repeats the checks now, for a bounded time. Errors: the signal's reason. */
  refreshChecks?(signal: AbortSignal): Promise<void>;
}

/** One of the database's servers. */
export interface DatabaseServerView {
  /** HOST:PORT. */
  readonly host: string;
  readonly role: "primary" | "replica" | "none";
  readonly usable: boolean;
  readonly reason: string;
  readonly lagBytes: number | null;
  readonly lagSeconds: number | null;
  readonly position: string | null;
  readonly inRecovery: boolean | null;
  readonly readOnly: boolean | null;
}

/** This node's view of the database's servers. */
interface DatabaseView {
  readonly status: readonly DatabaseServerView[];
  /** Undefined without discovery. */
  readonly discoveryAgeMs: number | undefined;
  /** True if discovery fails and its last list is too old. */
  readonly discoveryStale: boolean;
}

/** The result of prefetching a repository. */
interface WarmedRepository {
  readonly relativePath: string;
  readonly fetchedBytes: number;
  /** Why prefetching failed; otherwise "". */
  readonly problem: string;
}

export interface DrainProgress {
  readonly step: "hand_over" | "leave_ring" | "finish_calls" | "done";
  /** Calls and requests in flight. */
  readonly runningCalls: number;
  /** Live members that have not acknowledged the drain. Default: none. */
  readonly unconfirmedPeers?: readonly string[];
}

/** Responds to other nodes' probes. */
export interface PeerProbes {
  probe(request: ProbeRequest__Output): Omit<ProbeResponse, "node">;
  /** Errors: `invalid_argument`, `limit_exceeded`. */
  dialBack(request: DialBackRequest__Output, signal: AbortSignal): Promise<DialBackResponse>;
}

/** The settings that decide access and acceptance, which all nodes must share. */
interface ComparedSettings {
  /** Errors: `node_unavailable` until the node has found its store, `store_unavailable`. */
  digest(signal: AbortSignal): Promise<DigestSettingsResponse>;
  /** Compares them with those of the other members. Empty if there are none. */
  compare(signal: AbortSignal): Promise<readonly NodeCheck[]>;
}

/** The holder of this node's read lease. */
export interface LeaseHolder {
  /** Notes that the generations up to `n` are recalled. Returns false if the lease is not this process's. */
  confirmRecall(recall: { readonly leaseId: string; readonly path: string; readonly n: number }): boolean;
}

/** Everything that the services may use. Each handler names the parts that it needs. */
export interface ServicesDeps {
  /** What handlers draw on that gather the messages of a stream. Default: no limit. */
  readonly memory?: MemoryBudget | undefined;
  /** Errors: `node_unavailable` until the node has found its store. */
  readonly repositories: () => Repositories;
  /** Errors: those of `repositories`. */
  readonly lfs: () => LfsWriter;
  /** Opens a repository's LFS object by its SHA-256. Undefined if there is none. */
  openLfsObject(
    name: RepositoryName & { readonly glRepository: string },
    sha256: string,
    signal: AbortSignal,
  ): Promise<LfsObject | undefined>;
  /** Connects to a repository in another storage. Errors: `invalid_argument`. */
  openStorage(name: RemoteName): RemoteRepository;
  readonly openRemote: Git["openRemote"];
  readonly filterHistory: Git["filterHistory"];
  /** Where server-side backups are stored, or why the configured location is unusable. Default: none is configured. */
  readonly backupSink?: Sink | CodedError | undefined;
  /** The same service that the HTTP gateway uses. */
  readonly smartHttp: SmartHttp;
  /** Git sessions over stateful connections, such as SSH. */
  readonly sessions: GitSessions;
  /** Whether git over HTTP needs a password or token. */
  requiresHttpAuth(): boolean;
  /** Repository-scoped tokens for git over HTTP. */
  readonly tokens: RepositoryTokens;
  /** Default: auditing is disabled. */
  readonly audit?: AuditLog | undefined;
  /** Default: the node signs no commits. */
  readonly signer?: Signer | undefined;
  /** The version of Gitaly that GitLab expects. Default: the node reports its own. */
  readonly gitalyVersion?: string | undefined;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly node: NodeFacts;
  readonly settings: ComparedSettings;
  /** Whether the node serves directories on its own disks and is not part of a cluster. */
  readonly standalone: boolean;
  /** The storages that requests may name, the default one first. */
  readonly storageNames: readonly string[];
  /** The cluster's members as this node sees them now. */
  view(): MemberView;
  /** Like `view`, but its ring omits the members that this node cannot reach over `protocol`. Used for routing. */
  routingView(protocol: "grpc" | "http"): MemberView;
  /** Undefined until the node gossips. */
  readonly probes: () => PeerProbes | undefined;
  /** Undefined until the node has found its store. */
  readonly leases: () => LeaseHolder | undefined;
  /** Calls `listener` after each change of a view, until disposed. */
  onViewChange(listener: () => void): Disposable;
  /** Where the repository is served, as far as this node knows. */
  placementOf(relativePath: string): Placement;
  /** The current view of the database's servers; undefined while this node has no database. */
  database(): DatabaseView | undefined;
  /** Fetches repositories into this node's cache and yields the results in the same order. Errors: `node_unavailable`. */
  warm(relativePaths: readonly string[], signal: AbortSignal, options: { readonly strictBudget: boolean }): AsyncIterable<WarmedRepository>;
  /** Has the nodes that own a repository under `placement` fetch it, until `signal` aborts. `problem` is "" for each one that has it. */
  readonly warmOwners: (
    relativePath: string,
    placement: Placement,
    signal: AbortSignal,
  ) => Promise<readonly { readonly node: string; readonly problem: string }[]>;
  /** Starts draining the node, unless it is draining already. Returns a function that reports the progress. */
  drain(): () => DrainProgress;
  /** The settings for a joining node; undefined while this node has no store itself. */
  bootstrap(storeProbe: string, signal: AbortSignal): Promise<BootstrapResponse> | BootstrapResponse | undefined;
}
