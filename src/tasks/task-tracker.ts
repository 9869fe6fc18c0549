import type { MonitorDeps, MonitoredWork } from "./task-monitor.ts";

/** One kind of background work that events start, such as the cleanup after a request. Its component awaits it when it closes. */
export class TaskTracker implements MonitoredWork {
  readonly name: string;
  readonly #promises = new Set<Promise<unknown>>();
  #paused = 0;

  constructor(name: string, { tasks }: MonitorDeps) {
    this.name = name;
    tasks?.addTracker(this);
  }

  get isRunning(): boolean {
    return this.#promises.size > this.#paused;
  }

  /** Returns `promise` and tracks it until it settles. */
  track<T>(promise: Promise<T>): Promise<T> {
    this.spawn(promise);
    return promise;
  }

  /** Tracks work that no caller awaits. The work reports its own failures. */
  spawn(promise: Promise<unknown>): void {
    this.#promises.add(promise);
    const untrack = () => void this.#promises.delete(promise);
    promise.then(untrack, untrack);
  }

  /** Awaits a delay of tracked work, which does not count as running meanwhile. */
  async pause(delay: Promise<void>): Promise<void> {
    this.#paused++;
    try {
      await delay;
    } finally {
      this.#paused--;
    }
  }

  /** Resolves when all currently tracked tasks have settled. */
  async settled(): Promise<void> {
    await Promise.allSettled(this.#promises);
  }
}
