import { Backoff, CodedError, Semaphore, sharedAbortController, startDeadline } from "../../base/index.ts";
import type { Counter, Metrics } from "../../observability/index.ts";
import { type TaskDeps, TaskTracker } from "../../tasks/index.ts";

export interface StandbyNotifierDeps extends TaskDeps {
  /** The names of the other nodes that should have a repository cached. */
  readonly standbysOf: (relativePath: string) => readonly string[];
  /** Has another node fetch repositories. Yields once for each; `problem` is "" if the node has it. */
  readonly warmOn: (
    node: string,
    relativePaths: readonly string[],
    signal: AbortSignal,
  ) => AsyncIterable<{ readonly relativePath: string; readonly problem: string }>;
  readonly metrics: Metrics;
}

/** What one standby has yet to fetch. */
interface Backlog {
  /** Not sent yet, oldest first. */
  readonly queue: Set<string>;
  /** Being sent or retried, each with its batch. */
  readonly inFlight: Map<string, Set<string>>;
  /** One for each request. A batch holds none during its backoff. */
  readonly permits: Semaphore;
}

/** The writes of this long share one request to a standby. */
const coalesceMs = 1000;
/** Small, because the standby queues a joining or leaving node's repositories behind these. */
const maxBatchSize = 100;
/** Per standby. */
const maxQueued = 10_000;
/** Per standby. Several, so that a slow repository does not delay all others. */
const maxRequests = 4;
/** A download that takes longer goes on without the request. */
const requestTimeoutMs = 600_000;
/** Together the attempts last longer than a restart of the standby, or than gossip needs to remove it from the ring. */
const retries = { maxAttempts: 6, firstMs: 2000, maxMs: 30_000 };

/** Has the other owners of a repository fetch the files that this node adds to it, so that none is cold when it takes over. */
export class StandbyNotifier implements AsyncDisposable {
  readonly #deps: StandbyNotifierDeps;
  readonly #notifications: Counter;
  /** A standby has a backlog exactly while its sender runs. */
  readonly #backlogs = new Map<string, Backlog>();
  readonly #senders: TaskTracker;
  readonly #stop = sharedAbortController();

  constructor(deps: StandbyNotifierDeps) {
    this.#deps = { ...deps, logger: deps.logger.child({ part: "standby" }) };
    this.#senders = new TaskTracker("standby_notification", deps);
    this.#notifications = deps.metrics.counter(
      "gitaly_cluster_standby_notifications_total",
      "Prefetch requests for changed repositories to other owners, by result (delivered, dropped)",
      ["result"],
    );
  }

  /** Call this when this node has added files to a repository. */
  noteChange(path: string): void {
    if (this.#stop.signal.aborted) return;
    for (const node of this.#deps.standbysOf(path)) {
      const { queue, inFlight } = this.#backlogs.get(node) ?? this.#startSender(node);
      if (queue.size + inFlight.size < maxQueued || queue.has(path)) queue.add(path);
      else this.#notifications.add(1, { result: "dropped" });
    }
  }

  /** Call this when this node has removed a repository. */
  noteRemoval(path: string): void {
    for (const { queue, inFlight } of this.#backlogs.values()) {
      queue.delete(path);
      inFlight.get(path)?.delete(path);
      inFlight.delete(path);
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#stop.abort(new CodedError("node_unavailable", "the node is shutting down"));
    await this.#senders.settled();
  }

  #startSender(node: string): Backlog {
    const backlog: Backlog = { queue: new Set(), inFlight: new Map(), permits: new Semaphore(maxRequests) };
    this.#backlogs.set(node, backlog);
    this.#senders.spawn(this.#sendAll(node, backlog));
    return backlog;
  }

  /** Sends the queue in batches, until the backlog is empty. */
  async #sendAll(node: string, backlog: Backlog): Promise<void> {
    const { queue, inFlight } = backlog;
    do {
      await this.#senders.pause(this.#deps.clock.sleep(coalesceMs, this.#stop.signal));
      // A repository that changes while it is in flight waits for a later round.
      const round = [...queue].filter((path) => !inFlight.has(path));
      for (let at = 0; at < round.length; at += maxBatchSize) {
        const batch = new Set(round.slice(at, at + maxBatchSize));
        for (const path of batch) {
          queue.delete(path);
          inFlight.set(path, batch);
        }
        this.#senders.spawn(this.#send(node, backlog, batch));
      }
    } while (queue.size + inFlight.size > 0);
    this.#backlogs.delete(node);
  }

  /** Retries until the standby has the whole batch, and drops what is left after the last attempt. */
  async #send(node: string, backlog: Backlog, batch: Set<string>): Promise<void> {
    const backoff = new Backoff(retries, this.#deps);
    for (let attempt = 1; ; attempt++) {
      let error: unknown;
      try {
        await this.#request(node, backlog, batch);
      } catch (failure) {
        this.#stop.signal.throwIfAborted();
        error = failure;
      }
      if (batch.size === 0) return;
      // A node of an older version may not implement the RPC. It fetches on demand.
      const isRetryable = error === undefined || CodedError.is(error, "node_unavailable");
      if (attempt === retries.maxAttempts || !isRetryable) {
        for (const path of batch) backlog.inFlight.delete(path);
        this.#notifications.add(batch.size, { result: "dropped" });
        const fields = { member: node, repositories: batch.size, error };
        return this.#deps.logger.debug("another owner does not prefetch changed repositories", fields);
      }
      await this.#senders.pause(backoff.wait(this.#stop.signal));
    }
  }

  /** Sends one request. Removes from the batch what the standby has fetched or no longer owns. */
  async #request(node: string, { inFlight, permits }: Backlog, batch: Set<string>): Promise<void> {
    const { clock, standbysOf, warmOn } = this.#deps;
    const remove = (path: string) => batch.delete(path) && inFlight.delete(path);
    using _permit = await permits.acquire(this.#stop.signal);
    for (const path of batch) if (!standbysOf(path).includes(node)) remove(path);
    if (batch.size === 0) return;
    using deadline = startDeadline(clock, requestTimeoutMs, this.#stop.signal);
    for await (const { relativePath, problem } of warmOn(node, [...batch], deadline.signal))
      if (problem === "" && remove(relativePath)) this.#notifications.add(1, { result: "delivered" });
  }
}
