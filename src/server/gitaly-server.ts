/** Where a node can be reached. */
export interface NodeAddresses {
  readonly node: string;
  /** HOST:PORT for clients and peers; without a plaintext port `grpcs://HOST:PORT`, or `unix:PATH` if gRPC listens only on a socket. */
  readonly grpc: string;
  readonly http: string;
  /** HOST:PORT of the listeners over TLS. Absent if there are none. */
  readonly grpcs?: string;
  readonly https?: string;
  /** "" until the node has joined gossip, and always on a standalone node. */
  readonly gossip: string;
}

/** A running node. */
export interface GitalyServer extends AsyncDisposable {
  readonly info: NodeAddresses & {
    readonly pid: number;
    readonly version: string;
    readonly dataDir: string;
    /** "" as long as `gossip` is. */
    readonly clusterId: string;
    /** The directories of a standalone node; else empty. */
    readonly storages: readonly { readonly name: string; readonly path: string }[];
    /** What is wrong with the node's membership now, each with its remedy. Absent if nothing is. */
    readonly membershipProblems?: readonly string[];
    /** The additional server processes on this machine that are ready. */
    readonly processes: readonly NodeAddresses[];
  };
  /** Resolves once the node can serve. */
  whenReady(signal: AbortSignal): Promise<void>;
  /** What a node that is not ready waits for, in a few words; "" when ready. */
  waitingFor(): string;
  /** Reopens the audit log file after rotation. Without this call the node notices the rotation within a second. */
  reopenLogs(): void;
  /** Leaves the ring, finishes the running calls, leaves the cluster and closes everything. Idempotent. */
  drain(): Promise<void>;
  /** Closes everything immediately, without notifying the cluster: the other members see a crash. Idempotent. */
  destroy(): Promise<void>;
  /** Resolves when the node has closed. Rejects with the error that ended the node, if one did. */
  readonly closed: Promise<void>;
}
