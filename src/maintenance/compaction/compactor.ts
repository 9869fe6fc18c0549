import { type Clock, CodedError, type Random, sharedAbortController } from "../../base/index.ts";
import type { Logger, Metrics } from "../../observability/index.ts";
import type { RepositoryCheck, RepositoryUpkeep, StoredVersion } from "../../repository/index.ts";
import { type CompactionMetrics, compactionMetrics } from "./compaction-metrics.ts";
import { delayMs, retryDelayMs } from "./delay.ts";
import { type CompactionPlan, planCompaction } from "./plan.ts";

export interface CompactorOptions {
  /** Repositories that are compacted at once. 0: this node compacts none. */
  readonly maxRunning: number;
  /** Repositories that may wait. Further ones are noticed again at their next change. Default 10,000. */
  readonly maxWaiting?: number;
}

const defaultMaxWaiting = 10_000;

export interface CompactorDeps {
  readonly upkeep: RepositoryUpkeep;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly metrics: Metrics;
  /** This node's place among the owners of a repository, from 0; undefined if it does not own it. */
  readonly rankOf: (relativePath: string) => number | undefined;
  /** Whether calls keep the processors busy now. */
  readonly isBusy: () => boolean;
}

/** A compaction waits for calls at most this long, and only while the repository has fewer packs than this. */
const maxPauseMs = 10_000;
const maxPausedPacks = 20;
const pauseMs = 100;

/** How long a postponed repack waits. A push may end the reason for it at any time. */
const postponedMs = 10 * 60_000;

/** After this many steps other repositories get their turn. */
const maxSteps = 10;

interface Task {
  /** The newest version that a call has used. */
  version: StoredVersion;
  dueMs: number;
  /** Failures in a row. */
  failures: number;
  /** The last failure. */
  problem: string;
  /** After a failure, everything is packed anew only from this time on. */
  repackAtMs: number;
  /** Whether a call has used a version since the compaction began. */
  changed: boolean;
}

interface Run {
  readonly task: Task;
  readonly done: Promise<void>;
  /** For people. */
  doing: string;
  /** The packs that are packed anew now. */
  repacked: ReadonlySet<string> | undefined;
  /** A merge of packs that came later. */
  beside: Promise<void> | undefined;
}

/** With this many failures in a row, an operator should look. */
const maxHiddenFailures = 3;

/**
 * Compacts repositories that this node's calls use. The first owner does so at once. Other nodes follow only if it is long overdue, and it
 * does no harm if two nodes compact one repository.
 */
export class Compactor implements AsyncDisposable {
  readonly #options: CompactorOptions;
  readonly #deps: CompactorDeps;
  readonly #metrics: CompactionMetrics;
  readonly #waiting = new Map<string, Task>();
  readonly #running = new Map<string, Run>();
  /** Repositories that this node compacts at once although another one is their first owner, which does not seem to see their calls. */
  readonly #steppedIn = new Set<string>();
  /** What was done last, for people. */
  #last = "";
  readonly #subscription: Disposable;
  readonly #stop = sharedAbortController();
  #timer: Disposable | undefined;

  constructor(options: CompactorOptions, deps: CompactorDeps) {
    this.#options = options;
    this.#deps = { ...deps, logger: deps.logger.child({ part: "compaction" }) };
    this.#metrics = compactionMetrics(deps.metrics, () => ({ running: this.#running.size, waiting: this.#waiting.size }));
    this.#subscription = options.maxRunning > 0 ? deps.upkeep.onUse((version) => this.#notice(version)) : { [Symbol.dispose]: () => {} };
  }

  /** What the compactor does now, or what keeps it from it. */
  get check(): RepositoryCheck {
    const name = "compaction";
    const stuck = [...this.#waiting].find(([, { failures }]) => failures > maxHiddenFailures);
    if (stuck) return { name, ok: false, message: `${stuck[0]} cannot be compacted: ${stuck[1].problem}` };
    const now = [...this.#running].map(([path, { doing }]) => `${doing} ${path}`);
    const waiting = this.#waiting.size > 0 ? [`${this.#waiting.size} repositories queued`] : [];
    return { name, ok: true, message: [...now, ...waiting, ...(this.#last === "" ? [] : [`last: ${this.#last}`])].join("; ") };
  }

  /** Stops what runs. Other nodes, or this one after its next start, take over. */
  async [Symbol.asyncDispose](): Promise<void> {
    this.#subscription[Symbol.dispose]();
    this.#stop.abort(new CodedError("node_unavailable", "the node is shutting down"));
    this.#timer?.[Symbol.dispose]();
    await Promise.all([...this.#running.values()].map(({ done }) => done));
  }

  #notice(version: StoredVersion): void {
    const path = version.relativePath;
    const running = this.#running.get(path);
    if (running) {
      running.task.version = version;
      running.task.changed = true;
      this.#mergeBeside(running, version);
      return;
    }
    const task = this.#waiting.get(path);
    if (!needsWork(version)) {
      // Another node has done it.
      if (task && task.version.generation < version.generation) this.#waiting.delete(path);
      return;
    }
    const { clock, random, rankOf } = this.#deps;
    const rank = this.#steppedIn.has(path) ? 0 : rankOf(path);
    const dueMs = clock.monotonic() + delayMs(rank, version, planCompaction(version)?.kind === "repack", random);
    if (task) {
      task.version = version;
      // After a failure, only what can be done without packing everything anew comes earlier.
      const soon = task.failures === 0 || (task.repackAtMs > 0 && planCompaction(version, { mayRepack: false }) !== undefined);
      if (soon) task.dueMs = Math.min(task.dueMs, dueMs);
    } else if (this.#waiting.size < (this.#options.maxWaiting ?? defaultMaxWaiting)) {
      this.#waiting.set(path, { ...newTask(version), dueMs });
    }
    this.#startDue();
  }

  /** Merges what is pushed while everything else is packed anew, which takes long in a large repository. */
  #mergeBeside(run: Run, version: StoredVersion): void {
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
      this.#running.set(path, { task, done: this.#run(path, task), ...idle });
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
      await this.#giveWay(task, signal);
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

  /** Waits while calls need the processors, but never for long. */
  async #giveWay(task: Task, signal: AbortSignal): Promise<void> {
    // Lets the caller register the task first.
    await Promise.resolve();
    const { clock, isBusy } = this.#deps;
    const untilMs = clock.monotonic() + maxPauseMs;
    while (isBusy() && clock.monotonic() < untilMs && task.version.packs.length < maxPausedPacks) await clock.sleep(pauseMs, signal);
  }

  /** Compacts until nothing is left to do now. Returns when to go on if something is left for later. */
  async #compact(path: string, task: Task, signal: AbortSignal): Promise<number | undefined> {
    const { clock, logger, random, upkeep } = this.#deps;
    for (let step = 0; step < maxSteps; step++) {
      const version = await upkeep.look(path, signal);
      if (!version || !needsWork(version)) {
        // Somebody else has done it, so this node need not hurry the next time.
        if (step === 0) this.#steppedIn.delete(path);
        return undefined;
      }
      const plan = planCompaction(version, { mayRepack: clock.monotonic() >= task.repackAtMs });
      if (!plan && !version.manyRefTables) return task.repackAtMs;
      try {
        const left = await this.#step(version, plan, signal);
        if (plan?.kind !== "repack" || !left) continue;
        if (left.isRepackPostponed) task.repackAtMs = clock.monotonic() + postponedMs;
        else if (left.packs.length > 0 && !left.packs.some(({ hasBitmap }) => hasBitmap))
          throw new CodedError("git_failed", "git made no pack with a bitmap");
        task.failures = 0;
      } catch (error) {
        if (plan?.kind !== "repack" || signal.aborted || CodedError.is(error, "repository_not_found")) throw error;
        // Small packs are merged all the same: a damaged object or a small disk must not make a repository unusable.
        const waitMs = noteFailure(task, error, random);
        task.repackAtMs = clock.monotonic() + waitMs;
        logger.warn("a repository was not repacked; will retry", { relativePath: path, error, failures: task.failures, waitMs });
      }
    }
    return clock.monotonic() + pauseMs;
  }

  #stepIn(path: string): void {
    if (this.#deps.rankOf(path) === 0) return;
    if (this.#steppedIn.size >= defaultMaxWaiting) this.#steppedIn.clear();
    this.#steppedIn.add(path);
  }

  /** Returns the new version; undefined if another change got in the way, or only refs were merged. */
  async #step(version: StoredVersion, plan: CompactionPlan | undefined, signal: AbortSignal): Promise<StoredVersion | undefined> {
    const { clock, upkeep, logger } = this.#deps;
    const { relativePath, packs } = version;
    const kind = plan?.kind ?? "refs";
    const startedMs = clock.monotonic();
    let outcome = "failed";
    const run = this.#running.get(relativePath);
    if (run && !run.repacked) run.doing = { merge: "merges packs of", repack: "packs", refs: "merges refs of" }[kind];
    const onStart = ({ packs: chosen }: StoredVersion) => {
      if (run) run.repacked = new Set(chosen.map(({ id }) => id));
    };
    try {
      const done = !plan
        ? await upkeep.mergeRefTables(relativePath, signal)
        : plan.kind === "merge"
          ? await upkeep.mergePacks(relativePath, plan.packIds, signal)
          : await upkeep.repack(relativePath, { prune: "large", onStart }, signal);
      outcome = done ? "done" : "overtaken";
      const left = typeof done === "object" ? done : undefined;
      if (left && !left.isRepackPostponed) {
        this.#stepIn(relativePath);
        this.#last = `${relativePath} from ${packs.length} to ${left.packs.length} packs`;
      }
      logger.debug("compaction step", { relativePath, kind, outcome, packs: packs.length, left: left?.packs.length });
      return left;
    } finally {
      if (run && kind === "repack") run.repacked = undefined;
      this.#metrics.steps.add(1, { kind, outcome });
      this.#metrics.seconds.observe((clock.monotonic() - startedMs) / 1000, { kind });
    }
  }
}

const idle = { doing: "waits for calls to end before it packs", repacked: undefined, beside: undefined };

function newTask(version: StoredVersion): Task {
  return { version, dueMs: 0, failures: 0, problem: "", repackAtMs: 0, changed: false };
}

/** Returns how long to wait before the next attempt. */
function noteFailure(task: Task, error: unknown, random: Random): number {
  task.failures++;
  task.problem = error instanceof Error ? error.message : String(error);
  return retryDelayMs(task.failures, random);
}

function needsWork(version: StoredVersion): boolean {
  return version.manyRefTables || planCompaction(version) !== undefined;
}
