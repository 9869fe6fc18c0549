import { Backoff, type Clock, CodedError, type Random, sharedAbortController, startDeadline, TaskTracker } from "../../base/index.ts";
import type { Counter, Logger, Metrics } from "../../observability/index.ts";

export interface StandbyNotifierDeps {
  /** The names of the other nodes that should have a repository cached. */
  readonly standbysOf: (relativePath: string) => readonly string[];
  /** Has another node fetch repositories. Yields once for each. */
  readonly warmOn: (
    node: string,
    relativePaths: readonly string[],
    signal: AbortSignal,
  ) => AsyncIterable<{ readonly relativePath: string }>;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly metrics: Metrics;
}

/** The writes of this long share one request to a standby. */
const coalesceMs = 1000;
/** Small, because the standby queues a joining or leaving node's repositories behind these. */
const maxBatchSize = 100;
/** Per standby. */
const maxQueued = 10_000;
/** A download that takes longer goes on without the request. */
const requestTimeoutMs = 600_000;
/** Together the attempts last longer than a restart of the standby, or than gossip needs to remove it from the ring. */
const retries = { maxAttempts: 6, firstMs: 2000, maxMs: 30_000 };

/** Has the other owners of a repository fetch the files that this node adds to it, so that none is cold when it takes over. */
export class StandbyNotifier implements AsyncDisposable {
  readonly #deps: StandbyNotifierDeps;
  readonly #notifications: Counter;
  /** The repositories that each standby has yet to fetch, oldest first. A standby has a queue exactly while its sender runs. */
  readonly #queues = new Map<string, Set<string>>();
  readonly #senders = new TaskTracker();
  readonly #stop = sharedAbortController();

  constructor(deps: StandbyNotifierDeps) {
    this.#deps = { ...deps, logger: deps.logger.child({ part: "standby" }) };
    this.#notifications = deps.metrics.counter(
      "gitaly_cluster_standby_notifications_total",
      "Changed repositories that another owner was asked to prefetch, by result (delivered, dropped)",
      ["result"],
    );
  }

  /** Call this when this node has added files to a repository. */
  noteChange(path: string): void {
    if (this.#stop.signal.aborted) return;
    for (const node of this.#deps.standbysOf(path)) {
      const queue = this.#queues.get(node) ?? this.#startSender(node);
      if (queue.size < maxQueued || queue.has(path)) queue.add(path);
      else this.#notifications.add(1, { result: "dropped" });
    }
  }

  /** Call this when this node has removed a repository. */
  noteRemoval(path: string): void {
    for (const queue of this.#queues.values()) queue.delete(path);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#stop.abort(new CodedError("node_unavailable", "the node is shutting down"));
    await this.#senders.settled();
  }

  #startSender(node: string): Set<string> {
    const queue = new Set<string>();
    this.#queues.set(node, queue);
    // Only a shutdown makes it reject.
    void this.#senders.track(this.#sendAll(node, queue).catch(() => {}));
    return queue;
  }

  /** Sends one request at a time, until the queue is empty. */
  async #sendAll(node: string, queue: Set<string>): Promise<void> {
    do {
      await this.#deps.clock.sleep(coalesceMs, this.#stop.signal);
      // A repository that changes again meanwhile waits for the next round.
      const round = [...queue];
      for (let at = 0; at < round.length; at += maxBatchSize) {
        await this.#send(node, new Set(round.slice(at, at + maxBatchSize).filter((path) => queue.delete(path))));
      }
    } while (queue.size > 0);
    this.#queues.delete(node);
  }

  async #send(node: string, paths: Set<string>): Promise<void> {
    const { clock, logger, standbysOf, warmOn } = this.#deps;
    const backoff = new Backoff(retries, this.#deps);
    for (let attempt = 1; ; attempt++) {
      for (const path of paths) if (!standbysOf(path).includes(node)) paths.delete(path);
      if (paths.size === 0) return;
      try {
        using deadline = startDeadline(clock, requestTimeoutMs, this.#stop.signal);
        for await (const { relativePath } of warmOn(node, [...paths], deadline.signal))
          if (paths.delete(relativePath)) this.#notifications.add(1, { result: "delivered" });
        return;
      } catch (error) {
        this.#stop.signal.throwIfAborted();
        // A node of an older version may not implement the RPC. It fetches on demand.
        if (attempt === retries.maxAttempts || !CodedError.is(error, "node_unavailable")) {
          this.#notifications.add(paths.size, { result: "dropped" });
          return logger.debug("another owner does not prefetch changed repositories", { member: node, repositories: paths.size, error });
        }
      }
      await backoff.wait(this.#stop.signal);
    }
  }
}
