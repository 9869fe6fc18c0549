import { PeriodicTask, type TaskDeps } from "../../tasks/index.ts";

export interface UseLogDeps extends TaskDeps {
  /** Records for all nodes that repositories are in use. */
  readonly publish: (relativePaths: readonly string[], signal: AbortSignal) => Promise<void>;
}

const maxRepositories = 10_000;
const publishIntervalMs = 60_000;
/** A repository in constant use is published again after this time. */
const republishAfterMs = 3_600_000;
const failureLog = { message: "the other nodes do not learn which repositories are in use" };

interface Use {
  lastMs: number;
  /** When it was published; undefined if it was not. */
  publishedMs: number | undefined;
}

/** The repositories that the calls of this node use, so that others can fetch them before they take over. */
export class UseLog {
  readonly task: PeriodicTask;
  readonly #deps: UseLogDeps;
  /** By path, least recently used first. */
  readonly #uses = new Map<string, Use>();

  constructor(deps: UseLogDeps) {
    this.#deps = deps;
    this.task = new PeriodicTask(
      { name: "use_log", intervalMs: publishIntervalMs, jitter: 0.5, work: (signal) => this.publish(signal), failureLog },
      deps,
    );
  }

  /** Call this with each use. */
  note(relativePath: string): void {
    const use = this.#uses.get(relativePath) ?? { lastMs: 0, publishedMs: undefined };
    use.lastMs = this.#deps.clock.monotonic();
    this.#uses.delete(relativePath);
    this.#uses.set(relativePath, use);
    if (this.#uses.size <= maxRepositories) return;
    const [oldest] = this.#uses.keys();
    if (oldest !== undefined) this.#uses.delete(oldest);
  }

  /** Most recently used first; at most 10,000. */
  recent(): string[] {
    return [...this.#uses.keys()].reverse();
  }

  /** Publishes what was used and is not known to be in use. Errors: those of `publish`. */
  async publish(signal: AbortSignal): Promise<void> {
    const nowMs = this.#deps.clock.monotonic();
    const unpublished = [...this.#uses].filter(
      ([, { lastMs, publishedMs }]) => publishedMs === undefined || (lastMs > publishedMs && nowMs - publishedMs >= republishAfterMs),
    );
    if (unpublished.length === 0) return;
    await this.#deps.publish(
      unpublished.map(([path]) => path),
      signal,
    );
    for (const [, use] of unpublished) use.publishedMs = nowMs;
  }
}
