import type { Clock } from "../../../src/base/index.ts";
import { noMetrics } from "../../../src/observability/index.ts";
import { TaskMonitor } from "../../../src/tasks/index.ts";
import { settle } from "../base/settle.ts";
import { SimClock } from "../base/sim-clock.ts";
import { until } from "../base/until.ts";

/** Names the work that is in progress. */
export type RunningWork = () => readonly string[];

/** The monitor for components that a test builds by hand, with the steps of a fixture's node. */
export class SteppedTasks extends TaskMonitor {
  readonly #clock: Clock;
  readonly #running = () => runningIn(this);

  constructor(clock: Clock) {
    super({ clock, metrics: noMetrics });
    this.#clock = clock;
  }

  idle(): Promise<void> {
    return whenIdle(this.#running);
  }

  runTask(name: string): Promise<void> {
    return runTask(this, name, this.#running);
  }

  advance(ms: number): Promise<void> {
    return advance(this.#clock, ms, this.#running);
  }
}

export function runningIn(tasks: TaskMonitor): readonly string[] {
  return tasks.all.filter(({ isRunning }) => isRunning).map(({ name }) => name);
}

/** Resolves when no work is in progress. A failure names the work that did not end. */
export async function whenIdle(running: RunningWork): Promise<void> {
  // One task often starts the next only in a promise reaction.
  const isIdle = () => settle().then(() => running().length === 0);
  await until("no work is in progress", isIdle, undefined, running);
}

/** Runs a periodic task once, and waits for the work that it starts. */
export async function runTask(tasks: TaskMonitor, name: string, running: RunningWork): Promise<void> {
  const find = () => tasks.periodic.find((task) => task.name === name);
  const names = () => tasks.periodic.map((task) => task.name);
  // Some tasks start only when the database is open.
  await until(`the task ${name} has started`, () => find() !== undefined, undefined, names);
  await find()?.runOnce();
  await whenIdle(running);
}

/** Advances virtual time by `ms`. Time stands still while work is in progress, so no deadline passes because the machine is busy. */
export async function advance(clock: Clock | undefined, ms: number, running: RunningWork): Promise<void> {
  if (!(clock instanceof SimClock)) throw new Error("only a SimClock can be advanced");
  const endMs = clock.monotonic() + ms;
  await whenIdle(running);
  while (clock.monotonic() < endMs) {
    await clock.advance(Math.min(clock.nextDueMs ?? endMs, endMs) - clock.monotonic());
    await whenIdle(running);
  }
}
