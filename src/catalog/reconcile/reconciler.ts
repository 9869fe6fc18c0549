import { backoffMs, CodedError, errnoOf, neverAborted, sharedAbortController, startDeadline, withJitter } from "../../base/index.ts";
import type { LoadBalancer } from "../../db/index.ts";
import type { Counter, Metrics } from "../../observability/index.ts";
import { PeriodicTask, type TaskDeps } from "../../tasks/index.ts";
import { beginFullPass, coverChanges, forgetCoverage, readCoverage, saveFullPass } from "./coverage.ts";
import { type Holder, type ReconcileLease, readLease, releaseLease, renewLease, tryAcquireLease } from "./lease.ts";
import { type ReconcileCounts, type ReconcileOptions, reconcile } from "./reconcile.ts";
import type { ChangeSource, RepositorySource } from "./repository-source.ts";

/** Periodic comparison of the catalog with the object store, by one node at a time. */
export interface ReconcilerOptions {
  /** Name of this node. */
  readonly node: string;
  /** Id of the cluster that owns the object store. A catalog of another cluster is left unchanged. */
  readonly clusterId: string;
  /** Time between two comparisons. */
  readonly intervalMs: number;
  /** Time between two comparisons of all repositories. The others cover those that have a change mark. */
  readonly fullPassIntervalMs: number;
  /** Interval at which a node checks whether a comparison is due, varied at random by up to half. Default 30000 ms. */
  readonly lookIntervalMs: number;
  /** Another node may take over after this long without a renewal. Default 60000 ms. */
  readonly leaseMs: number;
  /** Repositories compared per second. An empty catalog, and one that was never compared completely, have no limit. Default 100. */
  readonly maxPerSecond: number;
  /** Concurrent requests to the store. Default 4. */
  readonly concurrency: number;
}

/** The options without a default. */
export type RequiredReconcilerOptions = Pick<ReconcilerOptions, "node" | "clusterId" | "intervalMs" | "fullPassIntervalMs">;

const defaultReconcilerOptions: Omit<ReconcilerOptions, keyof RequiredReconcilerOptions> = {
  lookIntervalMs: 30_000,
  leaseMs: 60_000,
  maxPerSecond: 100,
  concurrency: 4,
};

export interface ReconcilerDeps extends TaskDeps {
  readonly database: LoadBalancer;
  readonly source: RepositorySource;
  readonly changes: ChangeSource;
  readonly metrics: Metrics;
  /** Called at each look with whether the catalog belongs to another cluster. */
  readonly onOwner?: (isForeign: boolean) => void;
  /** Whether the cluster has moved to another store, which this node does not see. Default: never. */
  readonly isReplaced?: () => boolean;
}

/** Delay after a request to compare, so that several requests cause one comparison. */
const gatherMs = 2000;
const firstRetryMs = 500;
const endTimeoutMs = 2000;
/** PostgreSQL's error code for a missing table: the catalog has not created its tables yet. */
const undefinedTable = "42P01";
/** The same for a column that a migration has yet to add. */
const undefinedColumn = "42703";
/** Small, since the lease is renewed after each page. */
const pageSize = 100;
const results = ["added", "noted", "corrected", "removed", "overtaken", "damaged"] as const;

/** Restores catalog changes that were lost, such as those queued in a node that was killed. */
export class Reconciler implements AsyncDisposable {
  readonly #options: ReconcilerOptions;
  readonly #deps: ReconcilerDeps;
  readonly #repairs: Counter;
  readonly #stop = sharedAbortController();
  readonly #task: PeriodicTask;
  readonly #stopped: Promise<void>;
  /** Runs in a row that had to wait for another process. */
  #postponed = 0;
  /** By the monotonic clock. Changes before this time may be missing in the catalog. */
  #requestedAtMs: number;
  #finishedAtMs: number | undefined;
  /** Whether the catalog belonged to another cluster at the last look. */
  #isForeign = false;

  constructor(options: Partial<ReconcilerOptions> & RequiredReconcilerOptions, deps: ReconcilerDeps) {
    this.#options = { ...defaultReconcilerOptions, ...options };
    this.#deps = deps;
    // This node may have lost queued changes when it last stopped.
    this.#requestedAtMs = deps.clock.monotonic();
    this.#repairs = deps.metrics.counter(
      "gitaly_cluster_catalog_reconciled_total",
      "Catalog rows that differed from the object store, by result",
      ["result"],
    );
    deps.metrics.gauge(
      "gitaly_cluster_catalog_reconcile_age_seconds",
      "Time since any node last finished reconciling the catalog with the object store; NaN: unknown",
      [],
      (gauge) => gauge.set(this.#finishedAtMs === undefined ? Number.NaN : (deps.clock.monotonic() - this.#finishedAtMs) / 1000),
    );
    const retry = { firstMs: 2 * firstRetryMs, maxMs: this.#options.lookIntervalMs };
    this.#task = new PeriodicTask(
      {
        name: "catalog_reconciliation",
        work: (signal) => this.#look(signal),
        intervalMs: () => (this.#postponed === 0 ? retry.maxMs : backoffMs(this.#postponed, retry.firstMs, retry.maxMs)),
        firstDelayMs: gatherMs,
        jitter: 0.5,
        retry,
        failureLog: { message: "cannot compare the catalog with the object store; will retry" },
      },
      deps,
    );
    this.#stopped = this.#task.run(this.#stop.signal);
  }

  /** Requests a comparison soon, because changes may be missing in the catalog. */
  ask(): void {
    this.#requestedAtMs = this.#deps.clock.monotonic();
    this.#task.wake(withJitter(gatherMs, "centered", this.#deps.random));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#stop.abort(new CodedError("node_unavailable", "the node is stopping"));
    await this.#stopped;
  }

  async #look(signal: AbortSignal): Promise<void> {
    const { clock, logger } = this.#deps;
    try {
      await this.compareIfDue(signal);
      this.#postponed = 0;
    } catch (error) {
      const isConflict = CodedError.is(error, "conflict");
      // While the database was unavailable, a full queue may have dropped changes.
      if (!isConflict) this.#requestedAtMs = clock.monotonic();
      if (!isConflict && errnoOf(error) !== undefinedTable && errnoOf(error) !== undefinedColumn) throw error;
      logger.debug("catalog reconciliation postponed", { error });
      this.#postponed++;
    }
  }

  /** One run of the periodic task. Errors: those of `reconcile`, `conflict`. */
  async compareIfDue(signal: AbortSignal): Promise<void> {
    const { database, clock } = this.#deps;
    const { clusterId, node, leaseMs } = this.#options;
    if (this.#deps.isReplaced?.()) return;
    const lease = await readLease(database, signal);
    const isForeign = lease !== undefined && lease.clusterId !== clusterId;
    this.#deps.onOwner?.(isForeign);
    if (isForeign && !this.#isForeign) {
      const fields = { theirs: lease.clusterId, ours: clusterId };
      this.#deps.logger.warn("the catalog belongs to another cluster and is not compared; see gitaly catalog rebuild", fields);
    }
    this.#isForeign = isForeign;
    if (isForeign) return;
    if (!this.#deps.changes.areComplete()) await forgetCoverage(database, signal);
    const nowMs = clock.monotonic();
    if (lease?.finishedAgeMs !== undefined) this.#finishedAtMs = nowMs - lease.finishedAgeMs;
    if (lease && !isDue(lease, this.#options, nowMs - this.#requestedAtMs)) return;
    const by: Holder = { clusterId, holder: node, leaseMs };
    if (await tryAcquireLease(database, by, signal)) await this.#compare(by, lease?.finishedAgeMs === undefined || lease.empty, signal);
  }

  async #compare(by: Holder, atOnce: boolean, signal: AbortSignal): Promise<void> {
    const { database, clock, logger } = this.#deps;
    const { concurrency, maxPerSecond } = this.#options;
    let counts: ReconcileCounts | undefined;
    let whole = false;
    const onPage = async (sofar: ReconcileCounts) => {
      counts = sofar;
      if (!(await renewLease(database, by, signal))) throw new CodedError("conflict", "another process is reconciling the catalog");
    };
    const pace = atOnce ? {} : { concurrency, maxPerSecond };
    try {
      const onRowsCompared = (path: string) => saveFullPass(database, by.holder, path, signal);
      const scope = await this.#scope(by, signal);
      await reconcile({ thorough: false, pageSize, ...pace, ...scope }, { ...this.#deps, onPage, onRowsCompared }, signal);
      if (scope.after !== undefined) await saveFullPass(database, by.holder, undefined, signal);
      await coverChanges(database, by.holder, signal);
      whole = true;
      this.#finishedAtMs = clock.monotonic();
    } finally {
      const differences = results.flatMap((result) => (counts && counts[result] > 0 ? [{ result, count: counts[result] }] : []));
      for (const { result, count } of differences) this.#repairs.add(count, { result });
      if (differences.some(({ result }) => result !== "overtaken"))
        logger.info("the catalog differed from the object store", { ...counts, whole });
      using deadline = startDeadline(clock, endTimeoutMs, neverAborted);
      await releaseLease(database, by.holder, whole, deadline.signal).catch((error) =>
        logger.debug("cannot release the reconciliation lease", { error }),
      );
    }
  }

  /** What the comparison has to cover: the changes since the last one and the rest of an unfinished full pass, or a new full pass. */
  async #scope({ holder }: Holder, signal: AbortSignal): Promise<Pick<ReconcileOptions, "changed" | "after">> {
    const { database, changes } = this.#deps;
    const { coveredAgeMs, fullPassAgeMs, resumeAfter, hasLostRows } = await readCoverage(database, signal);
    const isFullPassDue = hasLostRows || (resumeAfter === undefined && fullPassAgeMs >= this.#options.fullPassIntervalMs);
    const changed = coveredAgeMs === undefined || isFullPassDue ? undefined : await changes.since(coveredAgeMs, signal);
    if (changed) return { changed, after: resumeAfter };
    await beginFullPass(database, holder, signal);
    if (!changes.areComplete()) await forgetCoverage(database, signal);
    return { changed: [], after: "" };
  }
}

/** Whether a comparison is due. `askedAgeMs`: time since the last request to compare. */
export function isDue(
  lease: ReconcileLease,
  { intervalMs, lookIntervalMs }: Pick<ReconcilerOptions, "intervalMs" | "lookIntervalMs">,
  askedAgeMs: number,
): boolean {
  if (lease.held) return false;
  if (lease.unfinished || lease.finishedAgeMs === undefined || lease.finishedAgeMs >= intervalMs) return true;
  // The rows may have been lost. If there really is no repository, the comparison is cheap.
  if (lease.empty && lease.finishedAgeMs >= lookIntervalMs) return true;
  // The completed comparison started before the request, so it may have missed changes.
  return lease.startedAgeMs > askedAgeMs;
}
