import type { AddedLater, Clock, Random } from "../base/index.ts";
import type { Logger, Metrics, Tracer } from "../observability/index.ts";
import { type ClassifierOptions, defaultClassifierOptions } from "./classify.ts";
import type { DiscoveryOptions } from "./discovery/discovery-options.ts";
import { defaultExecutorOptions, type ExecutorOptions } from "./executor.ts";
import { defaultHostOptions, type HostOptions } from "./hosts/host.ts";
import { defaultHostMonitorOptions, type HostMonitorOptions } from "./hosts/host-monitor.ts";
import type { QueryObject, QueryResult } from "./hosts/query.ts";
import type { IsolationLevel } from "./isolation-level.ts";
import type { JobCheck } from "./jobs/job-positions.ts";
import { defaultOverloadOptions, type OverloadOptions } from "./overload/overload-options.ts";
import type { PositionTokenOptions } from "./sticking/position-tokens.ts";
import { defaultStickingOptions, type StickingOptions } from "./sticking/sticking.ts";
import type { StickKey } from "./sticking/sticking-key.ts";
import type { StickingStore } from "./sticking/sticking-store.ts";
import type { TokenStickingStore } from "./sticking/token-sticking-store.ts";
import type { ProcessRole, Switches, SwitchName, SwitchSettings } from "./switches.ts";

/** Options of a load balancer. Only `primary` is required. */
export interface LoadBalancerOptions extends HostOptions, Omit<HostMonitorOptions, SwitchName>, ExecutorOptions, ClassifierOptions {
  /** Distinguishes databases in sticking keys, tokens and jobs. Default "main". */
  readonly name: string;
  /**
   * `postgres://USER:PASSWORD@HOST:PORT/DATABASE`. Of several servers, `HOST:PORT,HOST:PORT`, the one that accepts
   * writes is found; `target_session_attrs` decides how the others are used.
   */
  readonly primary: string;
  /** URLs, `HOST` or `HOST:PORT`. Missing parts come from the primary's URL. Default none: everything runs on the primary. */
  readonly replicas: readonly string[];
  /** Finds servers in addition to those listed here. Default: off. */
  readonly discovery?: DiscoveryOptions;
  /** Protects the primary from reads that find no replica. */
  readonly overload: OverloadOptions;
  /** How later sessions see the writes of their keys. */
  readonly sticking: SharedStickingOptions;
  /** Kind of this process, for switches that depend on it. Default "web". */
  readonly processRole: ProcessRole;
  /**
   * Whether work that a session or block leaves running still belongs to it after its end. A program that waits for all such work can turn this
   * off. Before Node 24, all its promises are then faster while no session or block runs. A boolean, default true.
   */
  readonly followsLateWork?: AddedLater;
  /** Initial values of the switches. `switches.set` changes them at run time. Several load balancers may share one `Switches`. */
  readonly switches: SwitchSettings | Switches;
}

/** How sessions see the writes of other sessions. */
export interface SharedStickingOptions extends StickingOptions {
  /** How long the position of a write is stored. A store that is passed in has its own setting. Default 30000 ms. */
  readonly expirationMs: number;
  /** Where positions are stored. Default: in this process. */
  readonly store?: StickingStore;
  /**
   * Signs the tokens that callers carry. At least 16 bytes, and the same in every process that accepts the tokens. Of
   * several secrets the first one signs and all are accepted, so that a secret can be replaced. Default none: no
   * tokens.
   */
  readonly secret?: PositionTokenOptions["secret"];
  /** Purpose of the tokens. Another system with the same secret but another audience rejects them. Default "". */
  readonly audience: string;
}

export const defaultLoadBalancerOptions: Omit<LoadBalancerOptions, "primary"> & {
  readonly followsLateWork: boolean;
  readonly queueTimeoutMs: number;
} = {
  name: "main",
  replicas: [],
  overload: defaultOverloadOptions,
  sticking: { ...defaultStickingOptions, expirationMs: 30_000, audience: "" },
  processRole: "web",
  followsLateWork: true,
  switches: {},
  ...defaultHostOptions,
  queueTimeoutMs: 60_000,
  ...defaultHostMonitorOptions,
  ...defaultExecutorOptions,
  ...defaultClassifierOptions,
};

/** Collaborators; each has a default. */
export interface LoadBalancerDeps {
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly metrics: Metrics;
  /** Follows calls. Undefined while nobody wants traces. */
  readonly tracer?: Tracer | undefined;
}

export interface QueryOptions {
  readonly signal?: AbortSignal;
  /** Declares that an ambiguous statement only reads. Refused for a statement that certainly writes. */
  readonly hint?: "read";
  /** The statement may run twice without harm, so a write is retried after a lost connection. Default false. */
  readonly idempotent?: boolean;
  /** If no replica is usable, a read prefers a replica whose lag is at most this over the primary. Default: none. */
  readonly maxStalenessMs?: number;
}

export interface TransactionOptions {
  /** The transaction does not write, so it may run on a replica. Default false. */
  readonly readOnly?: boolean;
  /** Default: the server's. "serializable" runs on the primary, since standbys do not support it. */
  readonly isolationLevel?: IsolationLevel;
  /** As in {@link QueryOptions}. Applies only with `readOnly`. */
  readonly maxStalenessMs?: number;
  /**
   * Runs the transaction's function again, at most twice, if the server cancels the transaction because of a conflict
   * with another one. Default false.
   */
  readonly retryTransaction?: boolean;
  readonly signal?: AbortSignal;
}

/** Argument of a transaction's function. */
export interface TransactionHandle {
  query<R = Record<string, unknown>>(
    query: string | QueryObject,
    values?: readonly unknown[],
    options?: { signal?: AbortSignal },
  ): Promise<QueryResult<R>>;
}

export interface SessionOptions {
  /** Later sessions with one of these keys see the writes of this one, for as long as `sticking.expirationMs`. */
  readonly stick?: readonly StickKey[];
  /** Result of an earlier `positionToken`. A caller with several requests in flight may pass several. Invalid tokens are ignored. */
  readonly token?: string | readonly string[] | TokenStickingStore;
  /** Result of `checkJob`. It decides where the session reads. */
  readonly job?: JobCheck;
}
