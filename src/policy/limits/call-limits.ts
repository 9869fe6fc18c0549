import { type Clock, networkOf, Semaphore } from "../../base/index.ts";
import type { Counter, Histogram, Labels, Metrics } from "../../observability/index.ts";
import { ConcurrencyLimiter, type ConcurrencyOptions, type LimitCounts } from "./concurrency-limiter.ts";
import { RateLimiter, type RateOptions } from "./rate-limiter.ts";

export interface CallLimitsOptions {
  /** Concurrency limits per method and repository. `method` is a full name such as `gitaly.SmartHTTPService/PostUploadPack`. */
  readonly concurrency: readonly (ConcurrencyOptions & { readonly method: string })[];
  /** Rate limits per method and repository. */
  readonly rates: readonly (RateOptions & { readonly method: string })[];
  /** Concurrency limit on fetches per client. A `limit` of 0 means unlimited. */
  readonly packObjects: ConcurrencyOptions;
}

/** No limits but those of the node itself. */
export const noCallLimits: CallLimitsOptions = {
  concurrency: [],
  rates: [],
  packObjects: { limit: 0, maxQueueLength: 0, maxQueueWaitMs: 0 },
};

export interface CallLimitsDeps {
  readonly clock: Clock;
  readonly metrics: Metrics;
}

/**
 * GitLab fetches through the sidechannel variants of these RPCs, and its documentation names those for limits. Both variants share one
 * limit.
 */
const baseMethod = (method: string) => method.replace(/(?<=UploadPack)WithSidechannel$/, "");

/** Waits until a call to a repository may run. Errors: `limit_exceeded`, the signal's reason. */
export type AcquirePermit = (relativePath: string, signal: AbortSignal) => Promise<Disposable | undefined>;

/** Maximum number of queued calls across all limits. */
const maxWaiting = 1024;
const buckets = [0.001, 0.005, 0.025, 0.1, 0.5, 1, 10, 30, 60, 300, 1500];
const labelNames = ["system", "grpc_service", "grpc_method"] as const;

/** The limits that an operator has set, shared by all listeners of a node. The metrics have Gitaly's names. */
export class CallLimits {
  readonly #deps: CallLimitsDeps;
  readonly #sharedQueue = new Semaphore(maxWaiting, 0);
  readonly #counts: { readonly labels: Labels; readonly counts: LimitCounts }[] = [];
  readonly #dropped: Counter;
  readonly #seconds: Histogram;
  readonly #limiters = new Map<string, AcquirePermit>();
  readonly #packObjects: ConcurrencyLimiter | undefined;

  constructor({ concurrency, rates, packObjects }: CallLimitsOptions, deps: CallLimitsDeps) {
    const { metrics } = deps;
    this.#deps = deps;
    this.#dropped = metrics.counter("gitaly_requests_dropped_total", "Calls rejected by a limit.", [...labelNames, "reason"]);
    this.#seconds = metrics.histogram(
      "gitaly_concurrency_limiting_acquiring_seconds",
      "Time that calls spend queued by a concurrency limit.",
      labelNames,
      buckets,
    );
    metrics.gauge("gitaly_concurrency_limiting_in_progress", "Calls in flight.", labelNames, (gauge) => {
      for (const { labels, counts } of this.#counts) gauge.set(counts.running, labels);
    });
    metrics.gauge("gitaly_concurrency_limiting_queued", "Calls queued by a concurrency limit.", labelNames, (gauge) => {
      for (const { labels, counts } of this.#counts) gauge.set(counts.queued, labels);
    });
    for (const method of new Set([...concurrency, ...rates].map((limit) => baseMethod(limit.method)))) {
      // As in Gitaly, the last entry for a method applies.
      const isOfMethod = (limit: { readonly method: string }) => baseMethod(limit.method) === method;
      this.#limiters.set(method, this.#limiterOf(method, concurrency.findLast(isOfMethod), rates.findLast(isOfMethod)));
    }
    if (packObjects.limit > 0) this.#packObjects = this.#limitPackObjects(packObjects);
  }

  /** Registers a method's counters for the metrics. `onDropped` counts a rejected call. */
  count(system: string, method: string): { readonly counts: LimitCounts; readonly onDropped: (reason: string) => void } {
    const labels = labelsOf(system, method);
    const counts = { running: 0, queued: 0 };
    this.#counts.push({ labels, counts });
    return { counts, onDropped: (reason) => this.#dropped.add(1, { ...labels, reason }) };
  }

  /** The limits of a method; undefined if it has none. */
  of(method: string): AcquirePermit | undefined {
    return this.#limiters.get(baseMethod(method));
  }

  /**
   * Acquires a pack-objects permit for a fetch by the client at `address`. As in Gitaly, loopback clients are not limited. Errors:
   * `limit_exceeded`, the signal's reason.
   */
  async acquirePackPermit(address: string | undefined, signal: AbortSignal): Promise<Disposable | undefined> {
    const network = address === undefined ? undefined : networkOf(address);
    if (network === undefined || isLoopback(network)) return undefined;
    return await this.#packObjects?.acquire(network, signal);
  }

  #limiterOf(method: string, concurrency: ConcurrencyOptions | undefined, rateLimit: RateOptions | undefined): AcquirePermit {
    const { clock } = this.#deps;
    const { counts, onDropped } = this.count("gitaly", method);
    const labels = labelsOf("gitaly", method);
    const onAcquired = (seconds: number) => this.#seconds.observe(seconds, labels);
    const permits =
      concurrency && new ConcurrencyLimiter(concurrency, { clock, sharedQueue: this.#sharedQueue, counts, onAcquired, onDropped });
    const rate = rateLimit && new RateLimiter(rateLimit, { clock, onDropped: () => onDropped("rate") });
    return async (relativePath, signal) => {
      rate?.take(relativePath);
      return await permits?.acquire(relativePath, signal);
    };
  }

  #limitPackObjects(options: ConcurrencyOptions): ConcurrencyLimiter {
    const { clock, metrics } = this.#deps;
    const counts = { running: 0, queued: 0 };
    const dropped = metrics.counter("gitaly_pack_objects_dropped_total", "Fetches rejected by the per-client limit.", ["reason"]);
    const seconds = metrics.histogram(
      "gitaly_pack_objects_acquiring_seconds",
      "Time that fetches spend queued by the per-client limit.",
      [],
      buckets,
    );
    metrics.gauge("gitaly_pack_objects_in_progress", "Fetches in flight.", [], (gauge) => gauge.set(counts.running));
    metrics.gauge("gitaly_pack_objects_queued", "Fetches queued by the per-client limit.", [], (gauge) => gauge.set(counts.queued));
    return new ConcurrencyLimiter(options, {
      clock,
      sharedQueue: this.#sharedQueue,
      counts,
      onDropped: (reason) => dropped.add(1, { reason }),
      onAcquired: (waited) => seconds.observe(waited),
    });
  }
}

/** Whether the network is 127.0.0.0/8 or that of `::1`. */
function isLoopback(network: string): boolean {
  return network === "0000000000000000" || (network.length === 8 && network.startsWith("7f"));
}

function labelsOf(system: string, method: string): Labels {
  const [service = "", name = ""] = method.split("/");
  return { system, grpc_service: service, grpc_method: name };
}
