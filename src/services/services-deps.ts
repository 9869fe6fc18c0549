import type { RepositoryTokens } from "../access/index.ts";
import type { AuditLog } from "../audit/index.ts";
import type { Sink } from "../backup/index.ts";
import type { Clock, CodedError, Late, MemoryBudget, Placement, RepositoryName } from "../base/index.ts";
import type { LargeFile } from "../content/index.ts";
import type { Git, Signer } from "../git/index.ts";
import type { Logger } from "../observability/index.ts";
import type { BootstrapResponse } from "../proto/gen/gitaly_gossip/v1/BootstrapResponse.ts";
import type { DialBackRequest__Output } from "../proto/gen/gitaly_gossip/v1/DialBackRequest.ts";
import type { DialBackResponse } from "../proto/gen/gitaly_gossip/v1/DialBackResponse.ts";
import type { ProbeRequest__Output } from "../proto/gen/gitaly_gossip/v1/ProbeRequest.ts";
import type { ProbeResponse } from "../proto/gen/gitaly_gossip/v1/ProbeResponse.ts";
import type { Conversations, Repositories, SmartHttp } from "../repository/index.ts";
import type { MemberView } from "../routing/index.ts";
import type { RemoteName, RemoteRepository } from "./other-storage.ts";

/** One check of a node's condition. */
export interface NodeCheck {
  readonly name: string;
  readonly ok: boolean;
  /** The problem and its remedy; empty if the check is ok. */
  readonly message: string;
}

/** One of the disks that a node writes to. */
export interface DiskRoom {
  /** `data`, `cache`, `store`, or `storage` and the storage's name. */
  readonly name: string;
  /** Free bytes, and those that the cache can free there. */
  readonly roomBytes: number;
  readonly sizeBytes: number;
}

/** The facts that a node knows about itself. */
export interface NodeFacts {
  readonly name: string;
  /** Version of this software. */
  readonly version: string;
  readonly gitVersion: string;
  /** The start time on the monotonic clock. */
  readonly startedAtMs: number;
  /** Empty until the node knows its cluster. */
  clusterId(): string;
  /** The locations of the object store and the database, without user info, for people. */
  places(): { readonly objectStorage: string; readonly database: string };
  /** The URL at which git finds the repositories of each storage, the default storage first. */
  storages(): readonly { readonly name: string; readonly httpUrl: string }[];
  /** Bytes of repositories on the local disk. The node can fetch them again. */
  cacheBytes(): number;
  /** As they were measured last. */
  disks(): readonly DiskRoom[];
  /** How far a drain is. Undefined if the node does not drain. */
  drainProgress(): DrainProgress | undefined;
  state(): { readonly state: "warming" | "ready" | "draining"; readonly checks: readonly NodeCheck[] };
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

/** What became of a repository that was fetched ahead of its calls. */
interface WarmedRepository {
  readonly relativePath: string;
  readonly fetchedBytes: number;
  /** Why the node does not have it; else "". */
  readonly problem: string;
}

/** How far a drain is. */
export interface DrainProgress {
  readonly step: "hand_over" | "leave_ring" | "finish_calls" | "done";
  /** Calls and requests that still run. */
  readonly runningCalls: number;
  /** Live members that have not confirmed that the node drains. Default: none. */
  readonly unconfirmedPeers?: readonly string[];
}

/** Responds to the requests with which nodes test each other. */
export interface PeerProbes {
  probe(request: ProbeRequest__Output): Omit<ProbeResponse, "node">;
  /** Errors: `invalid_argument`, `limit_exceeded`. */
  dialBack(request: DialBackRequest__Output, signal: AbortSignal): Promise<DialBackResponse>;
}

/** Everything that the services may use. Each handler names the parts that it needs. */
export interface ServicesDeps {
  /** What handlers draw on that gather the messages of a stream. Default: no limit. */
  readonly memory?: MemoryBudget | undefined;
  /** Set once the node has found its store. */
  readonly repositories: Late<Repositories>;
  /** Opens a file that a repository keeps with git-lfs, by the SHA-256 of its content. Undefined if there is none. */
  openLargeFile(
    name: RepositoryName & { readonly glRepository: string },
    sha256: string,
    signal: AbortSignal,
  ): Promise<LargeFile | undefined>;
  /** Connects to a repository in another storage. Errors: `invalid_argument`. */
  openStorage(name: RemoteName): RemoteRepository;
  readonly openRemote: Git["openRemote"];
  readonly filterHistory: Git["filterHistory"];
  /** Where server-side backups are kept, or why the configured place is unusable. Default: none is configured. */
  readonly backupSink?: Sink | CodedError | undefined;
  /** The same service that the HTTP gateway uses. */
  readonly smartHttp: SmartHttp;
  /** Git over connections that stay open, such as SSH. */
  readonly conversations: Conversations;
  /** Whether git over HTTP needs a password or token. */
  asksForPasswords(): boolean;
  /** The tokens with which git over HTTP opens single repositories. */
  readonly tokens: RepositoryTokens;
  /** Default: nobody wants to know who did what. */
  readonly audit?: AuditLog | undefined;
  /** Default: the node signs no commits. */
  readonly signer?: Signer | undefined;
  /** The version of Gitaly that GitLab expects. Default: the node reports its own. */
  readonly gitalyVersion?: string | undefined;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly node: NodeFacts;
  /** Whether the node serves directories on its own disks and is not part of a cluster. */
  readonly standalone: boolean;
  /** The storages that requests may name, the default one first. */
  readonly storageNames: readonly string[];
  /** The cluster's members as this node sees them now. */
  view(): MemberView;
  /** The same, but its ring lacks the members that this node cannot reach over `protocol`. Requests are routed by it. */
  routingView(protocol: "grpc" | "http"): MemberView;
  /** Set once the node gossips. */
  readonly probes: Late<PeerProbes>;
  /** Calls `listener` after each change of a view, until disposed. */
  onViewChange(listener: () => void): Disposable;
  /** Where the repository is served, as far as this node knows. */
  placementOf(relativePath: string): Placement;
  /** The current view of the database's servers; undefined while this node has no database. */
  database(): DatabaseView | undefined;
  /** Fetches repositories into this node's cache and yields the results in the same order. Errors: `node_unavailable`. */
  warm(relativePaths: readonly string[], signal: AbortSignal): AsyncIterable<WarmedRepository>;
  /** Begins to drain the node, if it does not drain yet. Returns what says how far it is. */
  drain(): () => DrainProgress;
  /** The settings for a joining node; undefined while this node has no store itself. */
  bootstrap(): BootstrapResponse | undefined;
}
