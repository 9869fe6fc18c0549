import type { DiscoveryOptions, GivenLoadBalancerOptions, RoleEndpointOptions, SwitchSettings } from "../db/index.ts";
import type { CgroupsOptions, SignerOptions } from "../git/index.ts";
import type { TlsOptions } from "../network/index.ts";
import type { TracingOptions } from "../observability/index.ts";
import type { HttpAuth } from "../policy/auth/index.ts";
import type { CallLimitsOptions } from "../policy/limits/index.ts";
import type { GitSettings } from "./git-settings.ts";

/** The address of a listener. */
export interface ListenAddress {
  readonly host: string;
  /** 0 picks a free port. */
  readonly port: number;
  /** Whether a flag, the environment or the file sets the address. If so, a port in use is an error. */
  readonly explicit: boolean;
}

/** A peer to join through. */
export interface JoinAddress {
  readonly scheme: "grpc" | "grpcs" | "gossip";
  readonly host: string;
  readonly port: number;
  /** As the operator wrote it. */
  readonly text: string;
}

/** A directory of plain bare repositories. */
export interface StorageDirectory {
  readonly name: string;
  readonly path: string;
}

/** The load balancer's options, without the servers and the facts about other nodes. */
type BalancerOptions = Omit<GivenLoadBalancerOptions, "primary" | "replicas" | "discovery" | "name" | "processRole" | "switches"> & {
  readonly switches: SwitchSettings;
};

/** Where GitLab's internal API is, and how to call it. */
interface GitlabConfig {
  /** The version that `ServerInfo` reports. Default: this software's. */
  readonly gitalyVersion?: string | undefined;
  readonly url: string;
  readonly relativeUrlRoot: string;
  /** At least one of these two is set. */
  readonly secret: string | undefined;
  readonly secretFile: string | undefined;
  /** Tried when GitLab refuses the first secret. For rotations. */
  readonly secondSecret?: string | undefined;
  readonly secondSecretFile?: string | undefined;
  readonly readTimeoutMs: number;
  readonly user: string | undefined;
  readonly password: string | undefined;
  readonly caFile: string | undefined;
  readonly caPath: string | undefined;
}

/** The configuration of `gitaly serve`, merged from file, environment and flags. Frozen. */
export interface Config {
  readonly nodeName: string | undefined;
  /** Undefined means the default directory of the node's mode. */
  readonly dataDir: string | undefined;
  /** Undefined if gRPC listens only on the socket or over TLS. */
  readonly grpc: ListenAddress | undefined;
  readonly grpcOverTls: ListenAddress | undefined;
  /** Unix socket on which gRPC listens as well. */
  readonly socketPath: string | undefined;
  readonly http: ListenAddress;
  readonly https: ListenAddress | undefined;
  readonly gossip: ListenAddress;
  readonly prometheus: ListenAddress | undefined;
  /** The host in the addresses that the node advertises. Undefined means the host of the listener. */
  readonly advertiseHost: string | undefined;
  /** The URL to which other nodes redirect stock git. Undefined means the address of the HTTP listener. */
  readonly advertiseHttp: string | undefined;
  /** Advertised ports behind port mapping. Undefined means the port that the listener is bound to. */
  readonly advertisePorts?: {
    readonly grpc?: number | undefined;
    readonly http?: number | undefined;
    readonly gossip?: number | undefined;
  };
  /** The directories that the node serves in standalone mode, the default one first. Empty if the node is part of a cluster. */
  readonly storages: readonly StorageDirectory[];
  readonly joinAddrs: readonly JoinAddress[];
  readonly readyFile: string | undefined;
  /** Number of server processes on this machine, including the first one. */
  readonly processes: number;
  readonly insecure: boolean;
  readonly auth: {
    /** The shared secret for gRPC authentication. Undefined disables authentication. */
    readonly token: string | undefined;
    /** Accepted wherever `token` is, but never sent. For rotations. */
    readonly secondToken?: string | undefined;
    /** Requests that fail authentication are counted but allowed. */
    readonly transitioning: boolean;
  };
  readonly tls: TlsOptions;
  readonly cluster: {
    /** Undefined means the value of the cluster; 1 for its first node. */
    readonly replicas: number | undefined;
    readonly weight: number;
    /** Whether the weight adapts to the load. */
    readonly adaptWeight: boolean;
    readonly zone: string;
    /** Undefined means the value of the cluster; 0 for its first node. */
    readonly hashSeed: bigint | undefined;
    readonly storageName: string;
    readonly label: string;
    /** Keys in base64. The first one encrypts gossip, and each of them can decrypt it. Without keys, gossip is plaintext. */
    readonly encryptionKeys: readonly string[];
    readonly encryption: "required" | "preferred" | "accepted";
    readonly requireId: boolean;
    readonly gossipPreset: "lan" | "wan" | "local";
    readonly suspicionMultiplier: number | undefined;
    readonly suspicionMaxMultiplier: number | undefined;
    readonly probeIntervalMs: number | undefined;
    readonly probeTimeoutMs: number | undefined;
    /** Limits on what a node prefetches before it takes over repositories. */
    readonly warmUp: {
      /** 0 means that it enters the ring immediately. */
      readonly timeoutMs: number;
      /** Undefined means half of the cache. */
      readonly maxBytes: number | undefined;
      /** Average rate; 0 means no limit. */
      readonly bytesPerSecond: number;
      readonly maxParallel: number;
    };
    /** A hot repository, one with many concurrent reads, gets more owners. */
    readonly heat: {
      /** 0 means never. */
      readonly hotReads: number;
      readonly maxReplicas: number;
    };
  };
  readonly objectStorage: {
    /** A `file://`, `s3://`, `gs://` or `azblob://` URL. Undefined means the embedded store in the data directory. */
    readonly url: string | undefined;
    readonly onOutage: "fail" | "stale";
    /** The public URL of the bucket, or of a node if the store is a directory. Undefined means that clients get packs from the node. */
    readonly publicUrl: string | undefined;
  };
  /** Garbage collection intervals and expiry times, in milliseconds; see the configuration reference. */
  readonly storage: {
    readonly retentionMs: number;
    readonly epochIntervalMs: number;
    readonly pendingTimeoutMs: number;
    readonly gcIntervalMs: number;
    /** Default 30 days. */
    readonly fullPassIntervalMs?: number | undefined;
    /** Maximum concurrent compactions on this node. Undefined means a quarter of the CPU cores. */
    readonly compactions: number | undefined;
    /** Whether the node takes a read lease if the store is a bucket. Default true. */
    readonly readLeases?: boolean | undefined;
    /** The newest record format that any member writes while this node is live. Undefined means the newest that every member reads. */
    readonly maxRecordFormat?: number | undefined;
  };
  readonly database: {
    /** The primary. Undefined means the embedded database. */
    readonly url: string | undefined;
    readonly replicas: readonly string[];
    /** Service discovery for additional servers. Undefined if all servers are listed above. */
    readonly discovery: DiscoveryOptions | undefined;
    /** The settings of the load balancer, without the servers. */
    readonly balancer: BalancerOptions;
    readonly sticking: {
      readonly store: "memory" | "redis" | "token";
      readonly redisUrl: string | undefined;
      /** The first secret signs position tokens, and each of them can verify one. Undefined means a secret derived from the cluster's id. */
      readonly secrets: readonly string[] | undefined;
    };
    /** Whether all nodes share the limits on reads that fall back to the primary. */
    readonly fleetWide: boolean;
    readonly roleEndpoints: RoleEndpointOptions;
  };
  /** 0 means that the catalog is never reconciled with the store. */
  readonly catalog: { readonly reconcileIntervalMs: number };
  readonly cache: {
    /** Undefined means `<data dir>/cache`. */
    readonly dir: string | undefined;
    readonly maxBytes: number;
    readonly minFreeBytes: number;
    /** Disk space for cached fetch responses, in addition to the repository cache. 0 disables it. */
    readonly maxAnswerBytes: number;
  };
  readonly lfs: {
    /** Whether clients transfer LFS objects directly to and from the bucket. */
    readonly signedUrls: boolean;
    /** Undefined means no limit. */
    readonly maxFileBytes: number | undefined;
  };
  readonly git: SignerOptions & {
    readonly binPath: string;
    /** Maximum size of a pushed pack. */
    readonly maxPackBytes: number;
    /** Maximum uncompressed size of a pushed object. Undefined means no limit. */
    readonly maxNewObjectBytes: number | undefined;
    readonly fsck: Pick<GitSettings, "pushedObjects" | "storedObjects">;
    /** Git's `receive.denyDeletes` and `receive.denyNonFastForwards`. Default: neither. */
    readonly pushRestrictions?: GitSettings["pushRestrictions"] | undefined;
    /** Concurrent git processes for requests. Default: 64. */
    readonly maxChildren?: number | undefined;
    /** How long a request may wait for a git process. Default: 1 minute. */
    readonly maxWaitMs?: number | undefined;
    /** The memory limit of one git process. Default: half of the machine's memory. */
    readonly maxProcessBytes?: number | undefined;
    readonly cgroups?: CgroupsOptions | undefined;
  };
  readonly hooks: {
    readonly customHooksDir: string | undefined;
    /** Whether it derives from `gitlab-shell.dir`, and so need not exist. Default false. */
    readonly customHooksDirIsDefault?: boolean | undefined;
    /** Whether a cluster runs the hooks that `SetCustomHooks` stored. Default false. */
    readonly runStored?: boolean | undefined;
    readonly timeoutMs: number;
    /** The webhook URLs by hook phase. */
    readonly urls: Readonly<Record<"pre-receive" | "update" | "post-receive", string | undefined>>;
    readonly webhookSecret: string | undefined;
  };
  /** Undefined if GitLab does not authorize pushes. */
  readonly gitlab: GitlabConfig | undefined;
  readonly httpAccess: {
    /** Undefined disables authentication and authorization. */
    readonly auth: HttpAuth | undefined;
    /** Whether `auth` is undefined only because of `auth.transitioning`. Derived. */
    readonly isSuspended?: boolean | undefined;
    /** The first one signs tokens, and each of them can verify one. */
    readonly tokenKeys: readonly string[];
    /** Host names of the HTTP listener besides the advertised ones. */
    readonly names: readonly string[];
    /** The networks of the proxies whose `X-Forwarded-*` headers apply, such as `10.0.0.0/8`. Default: none. */
    readonly trustedProxies?: readonly string[] | undefined;
    /** The base URL that clients use for all nodes. Default: the node's own. */
    readonly publicUrl?: string | undefined;
  };
  readonly limits: CallLimitsOptions;
  /** The audit log. */
  readonly audit: { readonly file: string | undefined; readonly log: boolean };
  readonly routing: { readonly unawareClients: "serve" | "refuse" | "relay"; readonly http: "redirect" | "relay" };
  readonly logging: { readonly level: "debug" | "info" | "warn" | "error"; readonly dir: string | undefined };
  /** Undefined if tracing is disabled. */
  readonly tracing: TracingOptions | undefined;
  /** Where server-side backups are stored. Default: disabled. */
  readonly backup?: { readonly goCloudUrl: string } | undefined;
  readonly drainLingerMs: number;
  readonly gracefulRestartTimeoutMs: number;
}
