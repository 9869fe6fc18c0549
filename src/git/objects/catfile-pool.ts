import { stat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { type Clock, CodedError, errnoOf, Mutex, makeDir, neverAborted, Semaphore, SingleFlight } from "../../base/index.ts";
import type { Counter, Metrics } from "../../observability/index.ts";
import type { ObjectFormat } from "../../refs/index.ts";
import { type MonitorDeps, TaskTracker } from "../../tasks/index.ts";
import { type ObjectSnapshot, objectsOf, type VersionView } from "../directories/version-view.ts";
import type { ProcessGate } from "../processes/process-gate.ts";
import { Catfile } from "./catfile.ts";

export interface CatfilePoolOptions {
  /** The maximum number of processes. At the limit, the longest-idle process is evicted; if none is idle, calls wait. Default: 32. */
  readonly maxProcesses: number;
  /** A process ends after it was idle for this long. Default: 30 s. */
  readonly idleMs: number;
  /** A directory for the skeleton repositories that the processes run in. It may be removed at any time. */
  readonly dir: string;
}

export interface CatfilePoolDeps extends MonitorDeps {
  readonly clock: Clock;
  readonly metrics: Metrics;
  readonly gate: ProcessGate;
}

/** This many calls may wait for a free process. */
const maxWaiting = 512;

/** Where a process reads objects. */
interface Source extends ObjectSnapshot {
  readonly format: ObjectFormat;
}

interface Entry {
  readonly catfile: Catfile;
  readonly permit: Disposable;
  users: number;
  idle: Disposable | undefined;
}

/**
 * `cat-file` processes that serve many calls, one process for each version of an object directory. They run in an empty repository, where
 * only object ids are valid names: refs are resolved from the caller's view.
 */
export class CatfilePool implements AsyncDisposable {
  readonly #options: CatfilePoolOptions;
  readonly #deps: CatfilePoolDeps;
  /** Least recently used first. */
  readonly #entries = new Map<string, Entry>();
  readonly #starting = new SingleFlight<Entry>();
  readonly #ending: TaskTracker;
  readonly #lookups: Counter;
  readonly #permits: Semaphore;
  readonly #preparing = new Mutex();
  #waiting = 0;
  #closed = false;

  constructor(options: CatfilePoolOptions, deps: CatfilePoolDeps) {
    this.#options = options;
    this.#deps = deps;
    this.#ending = new TaskTracker("cat_file_exit", deps);
    this.#permits = new Semaphore(options.maxProcesses, maxWaiting);
    this.#lookups = deps.metrics.counter("gitaly_catfile_cache_total", "Uses of pooled cat-file processes", ["type"]);
    deps.metrics.gauge("gitaly_catfile_cache_members", "Pooled cat-file processes", [], (gauge) => gauge.set(this.#entries.size));
  }

  /** Calls `use` with the process of `view`'s object directory. If the process dies, `use` runs once more with a new one. */
  async with<T>(view: VersionView, signal: AbortSignal, use: (catfile: Catfile) => Promise<T>): Promise<T> {
    const objects = await objectsOf(view, signal);
    const key = [objects.objectDir, objects.objectsVersion, ...(objects.alternates ?? [])].join("\0");
    for (let attempt = 1; ; attempt++) {
      const entry = await this.#borrow(key, { ...objects, format: view.objectFormat }, signal);
      try {
        return await use(entry.catfile);
      } catch (error) {
        if (attempt === 2 || entry.catfile.usable || signal.aborted) throw error;
      } finally {
        this.#release(key, entry);
      }
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#closed = true;
    for (const key of [...this.#entries.keys()]) this.#drop(key);
    await this.#ending.settled();
  }

  async #borrow(key: string, source: Source, signal: AbortSignal): Promise<Entry> {
    if (this.#closed) throw closedError();
    let entry = this.#entries.get(key);
    if (entry && !entry.catfile.usable) {
      this.#drop(key);
      entry = undefined;
    }
    this.#lookups.add(1, { type: entry ? "hit" : "miss" });
    entry ??= await this.#starting.run(key, signal, (ownSignal) => this.#start(key, source, ownSignal));
    entry.users++;
    entry.idle?.[Symbol.dispose]();
    entry.idle = undefined;
    if (this.#entries.get(key) === entry) {
      this.#entries.delete(key);
      this.#entries.set(key, entry);
    }
    return entry;
  }

  async #start(key: string, source: Source, signal: AbortSignal): Promise<Entry> {
    const permit = await this.#acquirePermit(signal);
    if (this.#closed) {
      permit[Symbol.dispose]();
      throw closedError();
    }
    const catfile = await this.#startProcess(source).catch((error: unknown) => {
      permit[Symbol.dispose]();
      throw error;
    });
    const entry: Entry = { catfile, permit, users: 0, idle: undefined };
    // Drops a process whose callers were cancelled while it started.
    this.#drop(key);
    this.#entries.set(key, entry);
    // The process starts out idle: its caller may have been cancelled.
    this.#startIdleTimer(key, entry);
    if (this.#closed) this.#drop(key);
    return entry;
  }

  async #startProcess({ format, objectDir, alternates }: Source): Promise<Catfile> {
    const gitDir = join(this.#options.dir, format);
    // One at a time, so that no process reads a half-written configuration.
    await this.#preparing.run(() => prepareSkeleton(gitDir, format), neverAborted);
    return await Catfile.start(this.#deps.gate, { gitDir, objectDir, alternates }, neverAborted, { longLived: true });
  }

  async #acquirePermit(signal: AbortSignal): Promise<Disposable> {
    this.#waiting++;
    try {
      this.#evictIdle();
      return await this.#permits.acquire(signal);
    } finally {
      this.#waiting--;
    }
  }

  /** Ends idle processes until every waiting call can get a permit. */
  #evictIdle(): void {
    for (const [key, entry] of this.#entries) {
      if (this.#entries.size + this.#waiting <= this.#options.maxProcesses) return;
      if (entry.users === 0 && entry.idle) this.#drop(key);
    }
  }

  #release(key: string, entry: Entry): void {
    entry.users--;
    if (entry.users > 0) return;
    if (this.#entries.get(key) !== entry) this.#end(entry);
    else if (!entry.catfile.usable) this.#drop(key);
    else {
      this.#startIdleTimer(key, entry);
      this.#evictIdle();
    }
  }

  #startIdleTimer(key: string, entry: Entry): void {
    entry.idle = this.#deps.clock.timer(this.#options.idleMs, () => this.#drop(key));
  }

  /** Takes a process out of the pool. A process in use ends after its last user. */
  #drop(key: string): void {
    const entry = this.#entries.get(key);
    if (!entry) return;
    this.#entries.delete(key);
    entry.idle?.[Symbol.dispose]();
    if (entry.users === 0 || this.#closed) this.#end(entry);
  }

  #end(entry: Entry): void {
    this.#ending.spawn(entry.catfile[Symbol.asyncDispose]().finally(() => entry.permit[Symbol.dispose]()));
  }
}

/** Attempts to write a skeleton, in case another program removes its directory meanwhile. */
const maxSkeletonAttempts = 3;

/** Makes an empty repository in `dir`, unless a complete one exists. */
async function prepareSkeleton(dir: string, format: ObjectFormat): Promise<void> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await writeSkeleton(dir, format);
    } catch (error) {
      if (attempt === maxSkeletonAttempts || errnoOf(error) !== "ENOENT") throw error;
    }
  }
}

async function writeSkeleton(dir: string, format: ObjectFormat): Promise<void> {
  const parts = await Promise.allSettled(["refs", "objects", "HEAD", "config"].map((name) => stat(join(dir, name))));
  if (parts.every(({ status }) => status === "fulfilled")) return;
  await makeDir(join(dir, "refs"));
  await makeDir(join(dir, "objects"));
  await writeFile(join(dir, "HEAD"), "ref: refs/heads/none\n");
  const extension = format === "sha256" ? "[extensions]\n\tobjectFormat = sha256\n" : "";
  const version = format === "sha256" ? 1 : 0;
  await writeFile(join(dir, "config"), `[core]\n\trepositoryFormatVersion = ${version}\n\tbare = true\n${extension}`);
}

function closedError(): CodedError {
  return new CodedError("git_failed", "git is closed");
}
