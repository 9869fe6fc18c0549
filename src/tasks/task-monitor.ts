import type { Clock } from "../base/index.ts";
import type { Counter, Metrics } from "../observability/index.ts";

/** Background work as its monitor sees it. */
export interface MonitoredWork {
  readonly name: string;
  /** Whether it is at work now. Waiting for its next run does not count. */
  readonly isRunning: boolean;
}

/** A task that runs on a schedule. */
export interface MonitoredTask extends MonitoredWork {
  /** In Unix milliseconds; undefined before the first success. */
  readonly lastSuccessMs: number | undefined;
  /** Undefined unless the last run failed. */
  readonly failure: TaskFailure | undefined;
  runOnce(): Promise<void>;
}

/** The failures of a task since its last success. */
export interface TaskFailure {
  readonly count: number;
  /** When the first one happened, on the monotonic clock. */
  readonly sinceMs: number;
  /** Of the last one. */
  readonly message: string;
}

/** For components with background work. */
export interface MonitorDeps {
  /** Default: the work is not monitored. */
  readonly tasks?: TaskMonitor | undefined;
}

/** A task keeps failing once it has failed this often in a row, for this long. A short outage of a dependency does not count. */
const persistentFailure = { count: 3, durationMs: 10_000 };

/** Knows all background work of one node: what runs now, and what keeps failing. */
export class TaskMonitor {
  readonly #clock: Clock;
  readonly #tasks = new Set<MonitoredTask>();
  readonly #trackers: MonitoredWork[] = [];
  readonly #failures: Counter;

  constructor({ clock, metrics }: { readonly clock: Clock; readonly metrics: Metrics }) {
    this.#clock = clock;
    this.#failures = metrics.counter("gitaly_task_failures_total", "Failed runs of a background task", ["task"]);
    metrics.gauge(
      "gitaly_task_last_success_timestamp_seconds",
      "When a background task last succeeded, in Unix seconds; 0 if it has not since the node started. Some tasks run only on demand",
      ["task"],
      (gauge) => {
        for (const { name, lastSuccessMs = 0 } of this.#tasks) gauge.set(lastSuccessMs / 1000, { task: name });
      },
    );
  }

  /** The periodic tasks that have started and not stopped. */
  get periodic(): readonly MonitoredTask[] {
    return [...this.#tasks];
  }

  /** All work, periodic or not. */
  get all(): readonly MonitoredWork[] {
    return [...this.#tasks, ...this.#trackers];
  }

  /** A sentence for each task that keeps failing. */
  get problems(): readonly string[] {
    return this.periodic.flatMap(({ name, failure }) => {
      if (!failure || failure.count < persistentFailure.count) return [];
      if (this.#clock.monotonic() - failure.sinceMs < persistentFailure.durationMs) return [];
      return [`${name} has failed ${failure.count} times in a row: ${failure.message}`];
    });
  }

  /** Monitors a task until the result is disposed. */
  addTask(task: MonitoredTask): Disposable {
    this.#tasks.add(task);
    this.#failures.add(0, { task: task.name });
    return { [Symbol.dispose]: () => void this.#tasks.delete(task) };
  }

  /** Monitors a tracker for as long as the node runs. */
  addTracker(tracker: MonitoredWork): void {
    this.#trackers.push(tracker);
  }

  countFailure({ name }: MonitoredTask): void {
    this.#failures.add(1, { task: name });
  }
}
