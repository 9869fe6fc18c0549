import { LRUCache } from "lru-cache";
import { CodedError, type Random, sharedAbortController } from "../../base/index.ts";
import type { Metrics } from "../../observability/index.ts";
import type { RepositoryCheck, RepositoryHousekeeping, StoredVersion } from "../../repository/index.ts";
import { type TaskDeps, TaskTracker } from "../../tasks/index.ts";
import { type CompactionMetrics, compactionMetrics } from "./compaction-metrics.ts";
import { delayMs, retryDelayMs } from "./delay.ts";
import { type CompactionPlan, planCompaction, readsHistory } from "./plan.ts";

export interface CompactorOptions {
  /** Maximum concurrent compactions. 0 disables compaction on this node. */
  readonly maxRunning: number;
  /** Maximum queued repositories. Further ones are considered again at their next change. Default 10,000. */
  readonly maxWaiting?: number;
}

const defaultMaxWaiting = 10_000;

export interface CompactorDeps extends TaskDeps {
  readonly housekeeping: RepositoryHousekeeping;
  readonly metrics: Metrics;
  /** This node's rank among the owners of a repository, from 0; undefined if it does not own it. */
  readonly rankOf: (relativePath: string) => number | undefined;
  /** Whether calls are keeping the CPUs busy. */
  readonly isBusy: () => boolean;
  /** Whether compactions may be scheduled now. Default: always. */
  readonly isAllowed?: () => boolean;
}

/** A compaction yields to calls at most this long, and only while the repository has fewer packs than this. */
const maxPauseMs = 10_000;
const maxPausedPacks = 20;
const pauseMs = 100;

/** How long a postponed repack waits. A push may remove the reason for it at any time. */
const postponedMs = 10 * 60_000;

/**
 * If pushes arrive during a full repack, the next one waits this many times as long as it took, up to a limit. A stream of pushes would
 * otherwise keep a small repository in one repack after the other.
 */
const restFactor = 20;
const maxRestMs = 30_000;

/** After this many steps, a compaction yields to other repositories. */
const maxSteps = 10;

interface Task {
  /** The newest version that a call has used. */
  version: StoredVersion;
  dueMs: number;
  /** Consecutive failures. */
  failures: number;
  /** The last failure. */
  lastError: string;
  /** After a failure, the earliest time for a step that reads the whole history. */
  repackAtMs: number;
  /** Whether a call has used a version since the compaction began. */
  changed: boolean;
}

interface Run {
  readonly task: Task;
  /** Human-readable status. */
  doing: string;
  /** The packs that are being repacked; none during a commit-graph update. */
  repacked: ReadonlySet<string> | undefined;
  /** A concurrent merge of packs that were added since. */
  beside: Promise<void> | undefined;
}

/** With more consecutive failures than this, the health check fails. */
const maxHiddenFailures = 3;

/**
 * Compacts repositories that this node's calls use. The first owner does so immediately. Other nodes follow only if it is long overdue, and
 * it is safe if two nodes compact one repository.
 */
export class Compactor implements AsyncDisposable {
  readonly #options: CompactorOptions;
  readonly #deps: CompactorDeps;
  readonly #metrics: CompactionMetrics;
  readonly #waiting = new Map<string, Task>();
  readonly #running = new Map<string, Run>();
  /** Repositories that this node compacts without delay although it is not their first owner, which does not seem to see their calls. */
  readonly #takenOver = new Set<string>();
  /** The earliest time for the next full repack of repositories that are being pushed to. */
  readonly #restsUntilMs = new LRUCache<string, number>({ max: 1000 });
  /** The last result, human-readable. */
  #last = "";
  readonly #subscription: Disposable;
  readonly #stop = sharedAbortController();
  #timer: Disposable | undefined;
  readonly #compactions: TaskTracker;

  constructor(options: CompactorOptions, deps: CompactorDeps) {
    this.#options = options;
    this.#deps = { ...deps, logger: deps.logger.child({ part: "compaction" }) };
    this.#compactions = new TaskTracker("compaction", deps);
    this.#metrics = compactionMetrics(deps.metrics, () => ({ running: this.#running.size, waiting: this.#waiting.size }));
    this.#subscription =
      options.maxRunning > 0 ? deps.housekeeping.onUse((version) => this.#onUse(version)) : { [Symbol.dispose]: () => {} };
  }

  /** The compactor's status, or the error that blocks it. */
  get check(): RepositoryCheck {
    const name = "compaction";
    const stuck = [...this.#waiting].find(([, { failures }]) => failures > maxHiddenFailures);
    if (stuck) return { name, ok: false, message: `${stuck[0]} cannot be compacted: ${stuck[1].lastError}` };
    const now = [...this.#running].map(([path, { doing }]) => `${doing} ${path}`);
    const waiting = this.#waiting.size > 0 ? [`${this.#waiting.size} repositories queued`] : [];
    return { name, ok: true, message: [...now, ...waiting, ...(this.#last === "" ? [] : [`last: ${this.#last}`])].join("; ") };
  }

  /** Stops what runs. Other nodes, or this one after its next start, take over. */
  async [Symbol.asyncDispose](): Promise<void> {
    this.#subscription[Symbol.dispose]();
    this.#stop.abort(new CodedError("node_unavailable", "the node is shutting down"));
    this.#timer?.[Symbol.dispose]();
    await this.#compactions.settled();
  }

  #onUse(version: StoredVersion): void {
    const path = version.relativePath;
    const running = this.#running.get(path);
    if (running) {
      running.task.version = version;
      running.task.changed = true;
      this.#mergeDuringRepack(running, version);
      return;
    }
    const task = this.#waiting.get(path);
    if (!needsWork(version)) {
      // Another node has done it.
      if (task && task.version.generation < version.generation) this.#waiting.delete(path);
      return;
    }
    const { clock, random, rankOf, isAllowed } = this.#deps;
    if (isAllowed?.() === false) return;
    const rank = this.#takenOver.has(path) ? 0 : rankOf(path);
    const canMerge = version.manyRefTables || planCompaction(version, { mayRepack: false }) !== undefined;
    const fromMs = Math.max(clock.monotonic(), canMerge ? 0 : (this.#restsUntilMs.get(path) ?? 0));
    const dueMs = fromMs + delayMs(rank, version, readsHistory(planCompaction(version)), random);
    if (task) {
      task.version = version;
      // After a failure, only work that needs no full repack is moved up.
      const soon = task.failures === 0 || (task.repackAtMs > 0 && planCompaction(version, { mayRepack: false }) !== undefined);
      if (soon) task.dueMs = Math.min(task.dueMs, dueMs);
    } else if (this.#waiting.size < (this.#options.maxWaiting ?? defaultMaxWaiting)) {
      this.#waiting.set(path, { ...newTask(version), dueMs });
    }
    this.#startDue();
  }

  /** Merges packs that are pushed during a full repack, which takes long in a large repository. */
  #mergeDuringRepack(run: Run, version: StoredVersion): void {
    const { repacked } = run;
    if (!repacked || run.beside) return;
    const plan = planCompaction({ packs: version.packs.filter(({ id }) => !repacked.has(id)) }, { mayRepack: false });
    if (!plan) return;
    const merge = async () => {
      try {
        await this.#step(version, plan, this.#stop.signal);
      } catch (error) {
        this.#deps.logger.debug("packs were not merged during a full repack", { relativePath: version.relativePath, error });
      } finally {
        run.beside = undefined;
      }
    };
    run.beside = merge();
  }

  /** Starts what is due, and sets a timer for what is due next. */
  #startDue(): void {
    this.#timer?.[Symbol.dispose]();
    const { clock } = this.#deps;
    while (!this.#stop.signal.aborted && this.#running.size < this.#options.maxRunning) {
      const next = this.#next();
      if (!next) return;
      const [path, task] = next;
      const waitMs = task.dueMs - clock.monotonic();
      if (waitMs > 0) {
        this.#timer = clock.timer(waitMs, () => this.#startDue());
        return;
      }
      this.#waiting.delete(path);
      this.#running.set(path, { task, ...idle });
      this.#compactions.spawn(this.#run(path, task));
    }
  }

  #next(): [string, Task] | undefined {
    let first: [string, Task] | undefined;
    for (const entry of this.#waiting) if (!first || entry[1].dueMs < first[1].dueMs) first = entry;
    return first;
  }

  async #run(path: string, task: Task): Promise<void> {
    const { clock, logger, random } = this.#deps;
    const { signal } = this.#stop;
    try {
      await this.#yieldToCalls(task, signal);
      task.changed = false;
      const againAtMs = await this.#compact(path, task, signal);
      if (againAtMs !== undefined) this.#waiting.set(path, { ...task, dueMs: againAtMs });
      else if (task.changed && needsWork(task.version)) this.#waiting.set(path, { ...newTask(task.version), dueMs: clock.monotonic() });
    } catch (error) {
      if (signal.aborted || CodedError.is(error, "repository_not_found")) return;
      const waitMs = noteFailure(task, error, random);
      logger.warn("a repository was not compacted; will retry", { relativePath: path, error, failures: task.failures, waitMs });
      this.#waiting.set(path, { ...task, dueMs: clock.monotonic() + waitMs });
    } finally {
      await this.#running.get(path)?.beside;
      this.#running.delete(path);
      this.#startDue();
    }
  }

  /** Yields while calls need the CPUs, but never for long. */
  async #yieldToCalls(task: Task, signal: AbortSignal): Promise<void> {
    // The call that made the compaction due goes on first.
    await Promise.resolve();
    const { clock, isBusy } = this.#deps;
    const untilMs = clock.monotonic() + maxPauseMs;
    while (isBusy() && clock.monotonic() < untilMs && task.version.packs.length < maxPausedPacks)
      await this.#compactions.pause(clock.sleep(pauseMs, signal));
  }

  /** Compacts until nothing is left to do now. Returns when to resume if work is deferred. */
  async #compact(path: string, task: Task, signal: AbortSignal): Promise<number | undefined> {
    const { clock, logger, random, housekeeping } = this.#deps;
    for (let step = 0; step < maxSteps; step++) {
      // A step that began during that merge would lose its packs to it.
      await this.#running.get(path)?.beside;
      const version = await housekeeping.look(path, signal);
      if (!version || !needsWork(version)) {
        // Another node has done it, so this node need not hurry the next time.
        if (step === 0) this.#takenOver.delete(path);
        return undefined;
      }
      const startedMs = clock.monotonic();
      const repackAtMs = Math.max(task.repackAtMs, this.#restsUntilMs.get(path) ?? 0);
      const plan = planCompaction(version, { mayRepack: startedMs >= repackAtMs });
      if (!plan && !version.manyRefTables) return repackAtMs;
      try {
        const result = await this.#step(version, plan, signal);
        if (!readsHistory(plan) || !result) continue;
        if (result.isRepackPostponed) task.repackAtMs = clock.monotonic() + postponedMs;
        else if (result.packs.length > 0 && !result.packs.some(({ hasBitmap }) => hasBitmap))
          throw new CodedError("git_failed", "git made no pack with a bitmap");
        task.failures = 0;
        const restMs = Math.min(maxRestMs, restFactor * (clock.monotonic() - startedMs));
        if (plan?.kind === "repack" && result.packs.at(-1)?.hasBitmap === false) this.#restsUntilMs.set(path, clock.monotonic() + restMs);
      } catch (error) {
        if (!readsHistory(plan) || signal.aborted || CodedError.is(error, "repository_not_found")) throw error;
        // Small packs are still merged: a damaged object or a small disk must not make a repository unusable.
        const waitMs = noteFailure(task, error, random);
        task.repackAtMs = clock.monotonic() + waitMs;
        logger.warn("a repository was not repacked; will retry", { relativePath: path, error, failures: task.failures, waitMs });
      }
    }
    return clock.monotonic() + pauseMs;
  }

  #takeOver(path: string): void {
    if (this.#deps.rankOf(path) === 0) return;
    if (this.#takenOver.size >= defaultMaxWaiting) this.#takenOver.clear();
    this.#takenOver.add(path);
  }

  /** Returns the new version; undefined if a concurrent change conflicted, or only refs were merged. */
  async #step(version: StoredVersion, plan: CompactionPlan | undefined, signal: AbortSignal): Promise<StoredVersion | undefined> {
    const { clock, logger } = this.#deps;
    const { relativePath, packs } = version;
    const kind = plan?.kind ?? "refs";
    const startedMs = clock.monotonic();
    let outcome = "failed";
    const run = this.#running.get(relativePath);
    if (run && !run.repacked)
      run.doing = { merge: "merges packs of", repack: "packs", graph: "writes the commit-graph of", refs: "merges refs of" }[kind];
    const onStart = ({ packs: chosen }: Pick<StoredVersion, "packs">) => {
      if (run) run.repacked = new Set(chosen.map(({ id }) => id));
    };
    try {
      const done = await this.#execute(version, plan, onStart, signal);
      outcome = done ? "done" : "overtaken";
      const result = typeof done === "object" ? done : undefined;
      if (result && !result.isRepackPostponed) {
        this.#takeOver(relativePath);
        this.#last = `${relativePath} from ${packs.length} to ${result.packs.length} packs`;
      }
      logger.debug("compaction step", { relativePath, kind, outcome, packs: packs.length, left: result?.packs.length });
      return result;
    } finally {
      if (run && readsHistory(plan)) run.repacked = undefined;
      this.#metrics.steps.add(1, { kind, outcome });
      this.#metrics.seconds.observe((clock.monotonic() - startedMs) / 1000, { kind });
    }
  }

  /** `onStart` gets the packs that a long step replaces. The others may be merged meanwhile. */
  #execute(
    { relativePath }: StoredVersion,
    plan: CompactionPlan | undefined,
    onStart: (replaced: Pick<StoredVersion, "packs">) => void,
    signal: AbortSignal,
  ): Promise<StoredVersion | boolean | undefined> {
    const { housekeeping } = this.#deps;
    if (!plan) return housekeeping.mergeRefTables(relativePath, signal);
    if (plan.kind === "merge") return housekeeping.mergePacks(relativePath, plan.packIds, signal);
    if (plan.kind === "repack") return housekeeping.repack(relativePath, { prune: "large", onStart }, signal);
    onStart({ packs: [] });
    return housekeeping.updateCommitGraph(relativePath, signal);
  }
}

const idle = { doing: "waits for calls to end before it packs", repacked: undefined, beside: undefined };

function newTask(version: StoredVersion): Task {
  return { version, dueMs: 0, failures: 0, lastError: "", repackAtMs: 0, changed: false };
}

/** Returns how long to wait before the next attempt. */
function noteFailure(task: Task, error: unknown, random: Random): number {
  task.failures++;
  task.lastError = error instanceof Error ? error.message : String(error);
  return retryDelayMs(task.failures, random);
}

function needsWork(version: StoredVersion): boolean {
  return version.manyRefTables || planCompaction(version) !== undefined;
}
