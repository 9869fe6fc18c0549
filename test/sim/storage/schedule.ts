import type { Clock, Random } from "../../../src/base/index.ts";
import { settle } from "../../support/base/settle.ts";
import { sleepOnTimer } from "../../support/base/sleep-on-timer.ts";

/** A simulated process. After a crash none of its code runs again, but what it sent may still arrive. */
export interface SimProcess {
  readonly name: string;
  state: "running" | "paused" | "crashed";
}

/** Something that runs in a step of its own. Without a process, it happens in the network or in the store. */
interface Task {
  readonly process: SimProcess | undefined;
  readonly run: () => void;
}

interface Timer extends Task {
  readonly dueMs: number;
}

/** What clients and the store need of a schedule. */
export type Timeline = Pick<Schedule, "steps" | "nowMs" | "add" | "turn" | "addLate">;

const stepMs = 5;
const maxSteps = 50_000;

/**
 * Runs concurrent code one step at a time, in an order that a seed chooses, on virtual time. Timers that are due wait for a step like everything
 * else, so a process that was paused finds its timeouts and the answers to its requests in any order.
 */
export class Schedule {
  #nowMs = 1_700_000_000_000;
  readonly #random: Random;
  #steps = 0;
  readonly #ready: Task[] = [];
  #held: (Task & { readonly untilStep: number })[] = [];
  #late: Task[] = [];
  #parked: Task[] = [];
  readonly #timers = new Set<Timer>();
  #nextDueMs = Number.POSITIVE_INFINITY;

  constructor(random: Random) {
    this.#random = random;
  }

  get steps(): number {
    return this.#steps;
  }

  get nowMs(): number {
    return this.#nowMs;
  }

  /** Lets time pass at once, beyond the timeouts of everything that waits. */
  pass(ms: number): void {
    this.#nowMs += ms;
  }

  /** Runs a task in one of the next steps, or not before `hold` steps have passed if anything else can run. */
  add(process: SimProcess | undefined, run: () => void, hold = 0): void {
    if (hold === 0) this.#ready.push({ process, run });
    else this.#held.push({ process, run, untilStep: this.#steps + hold });
  }

  /** Waits until the schedule chooses this caller. */
  turn(process: SimProcess | undefined, hold = 0): Promise<void> {
    return new Promise((resolve) => this.add(process, resolve, hold));
  }

  /** Runs a task at any later time, or never. */
  addLate(run: () => void): void {
    this.#late.push({ process: undefined, run });
  }

  /** Lets one late task run soon. */
  releaseLate(): void {
    const [task] = this.#late.splice(this.#random.int(Math.max(1, this.#late.length)), 1);
    if (task) this.#ready.push(task);
  }

  /** Lets all late tasks run soon, or drops them. */
  settleLate(runs: boolean): void {
    if (runs) this.#ready.push(...this.#late);
    this.#late = [];
  }

  resume(process: SimProcess): void {
    if (process.state === "paused") process.state = "running";
    this.#ready.push(...this.#parked.filter((task) => task.process === process));
    this.#parked = this.#parked.filter((task) => task.process !== process);
  }

  /** The clock of a process, whose wall clock is wrong by `skewMs`. */
  clock(process: SimProcess, skewMs: number): Clock {
    const clock: Clock = {
      now: () => this.#nowMs + skewMs,
      monotonic: () => this.#nowMs,
      sleep: (ms, signal) => sleepOnTimer(clock, ms, signal),
      timer: (ms, fn) => {
        let active = true;
        const run = () => {
          if (active) fn();
        };
        const timer = { process, run, dueMs: this.#nowMs + ms };
        this.#timers.add(timer);
        this.#nextDueMs = Math.min(this.#nextDueMs, timer.dueMs);
        return {
          [Symbol.dispose]: () => {
            active = false;
            this.#timers.delete(timer);
          },
        };
      },
    };
    return clock;
  }

  /** Runs steps until nothing can run any more, or until `beforeStep` returns false. Between two steps, all code runs as far as it can. */
  async run(beforeStep: () => boolean): Promise<void> {
    for (const lastStep = this.#steps + maxSteps; this.#steps < lastStep; ) {
      await settle();
      if (!beforeStep()) return;
      const task = this.#next();
      if (!task) return;
      this.#steps++;
      this.#nowMs += stepMs;
      task.run();
    }
    throw new Error(`not quiet after ${maxSteps} steps`);
  }

  #next(): Task | undefined {
    for (;;) {
      this.#releaseDue();
      const { length } = this.#ready;
      if (length === 0) {
        if (!this.#wait()) return undefined;
        continue;
      }
      const at = this.#random.int(length);
      const task = this.#ready[at] as Task;
      this.#ready[at] = this.#ready[length - 1] as Task;
      this.#ready.pop();
      if (task.process === undefined || task.process.state === "running") return task;
      if (task.process.state === "paused") this.#parked.push(task);
    }
  }

  #releaseDue(): void {
    if (this.#held.length > 0) {
      const due = this.#held.filter(({ untilStep }) => untilStep <= this.#steps);
      if (due.length > 0) {
        this.#held = this.#held.filter(({ untilStep }) => untilStep > this.#steps);
        this.#ready.push(...due);
      }
    }
    if (this.#nextDueMs > this.#nowMs) return;
    this.#nextDueMs = Number.POSITIVE_INFINITY;
    for (const timer of this.#timers) {
      if (timer.process?.state === "crashed") this.#timers.delete(timer);
      else if (timer.dueMs > this.#nowMs) this.#nextDueMs = Math.min(this.#nextDueMs, timer.dueMs);
      else {
        this.#timers.delete(timer);
        this.#ready.push(timer);
      }
    }
  }

  /** Nothing can run now. Ends the shortest delay, then the pauses, then lets time pass until the next timer. Returns false if none is left. */
  #wait(): boolean {
    if (this.#held.length > 0) {
      this.#steps = this.#held.reduce((least, { untilStep }) => Math.min(least, untilStep), Number.POSITIVE_INFINITY);
      return true;
    }
    const paused = new Set(this.#parked.flatMap(({ process }) => (process ? [process] : [])));
    for (const process of paused) this.resume(process);
    if (paused.size > 0) return true;
    let dueMs = Number.POSITIVE_INFINITY;
    for (const timer of this.#timers) if (timer.process?.state !== "crashed") dueMs = Math.min(dueMs, timer.dueMs);
    if (dueMs === Number.POSITIVE_INFINITY) return false;
    this.#nowMs = Math.max(this.#nowMs, dueMs);
    this.#nextDueMs = dueMs;
    return true;
  }
}
