import { mkdir, rename } from "node:fs/promises";
import { join } from "node:path";
import { linkSignals, makeDir, type Random, randomHex, SingleFlight } from "../base/index.ts";
import { type MonitorDeps, TaskTracker } from "../tasks/index.ts";
import { diskFull, isDiskFull } from "./fs-errors.ts";
import type { Trash } from "./trash.ts";

/** A derived directory, shared by all who pin it. Only `PinnedDirs` changes these fields. */
export interface PinnedDir {
  readonly repoId: string;
  readonly key: string;
  readonly serial: number;
  pins: number;
  /** How many calls wait for it to be filled. Undefined if they are not counted. */
  waiters?: number;
  /** Undefined until it is built. */
  path: string | undefined;
  /** How many items were put into it. */
  size: number;
  /** No later call gets the directory. It is removed when the last pin is released. */
  retired: boolean;
}

interface RepositoryDirs {
  newestN: number;
  newestKey: string;
  readonly dirs: Set<PinnedDir>;
}

export interface PinnedDirsOptions {
  readonly dir: string;
  /** How many unpinned directories are kept. */
  readonly maxIdle: number;
  /** How many fills may go on without a caller. */
  readonly maxDetachedFills: number;
}

export interface PinnedDirsDeps extends MonitorDeps {
  readonly trash: Trash;
  readonly random: Random;
  /** Aborts when the cache closes. This ends all fills. */
  readonly stopped: AbortSignal;
  /** Called when a directory is removed. */
  readonly onRemoved?: (dir: PinnedDir) => void;
}

/** Puts the items after the first `from` into the directory `into`. Must be idempotent. */
export type Fill = (into: string, from: number, signal: AbortSignal) => Promise<void>;

/**
 * Directories that can be rebuilt at any time, one for each key. Each build gets a new path. A built directory is append-only. Pinned
 * directories stay. Of the others, each repository keeps the one of its newest generation.
 */
export class PinnedDirs {
  readonly #options: PinnedDirsOptions;
  readonly #deps: PinnedDirsDeps;
  readonly #dirs = new Map<string, PinnedDir>();
  /** Directories without a pin, least recently used first. */
  readonly #idle = new Set<PinnedDir>();
  readonly #repositories = new Map<string, RepositoryDirs>();
  readonly #fills: SingleFlight<void>;
  readonly #running: TaskTracker;
  #nextSerial = 0;

  constructor(options: PinnedDirsOptions, deps: PinnedDirsDeps) {
    this.#options = options;
    this.#deps = deps;
    this.#running = new TaskTracker("cache_fill", deps);
    this.#fills = new SingleFlight({ maxDetached: options.maxDetachedFills });
  }

  /** Pins the directory for `key`, which generation `n` of the repository uses. */
  pin(repoId: string, n: number, key: string): PinnedDir {
    const id = `${repoId}.${key}`;
    let dir = this.#dirs.get(id);
    if (!dir) {
      dir = { repoId, key, serial: this.#nextSerial++, pins: 0, path: undefined, size: 0, retired: false };
      this.#dirs.set(id, dir);
    }
    dir.pins++;
    this.#idle.delete(dir);
    this.#trackGeneration(dir, n);
    return dir;
  }

  /** Releases one pin. */
  unpin(dir: PinnedDir): void {
    dir.pins--;
    if (dir.pins > 0) return;
    const repository = this.#repositories.get(dir.repoId);
    if (dir.retired || dir.path === undefined || repository?.newestKey !== dir.key) this.#remove(dir);
    else {
      this.#idle.add(dir);
      this.#trimIdle();
    }
  }

  /**
   * Returns the path of a pinned directory with at least the first `size` items. If some are missing, `fill` adds them, once for all callers that
   * wait, and goes on if they leave. A new directory is filled elsewhere and then renamed into place.
   * Errors: `limit_exceeded` if the disk is full; those of `fill`.
   */
  async ready(dir: PinnedDir, size: number, signal: AbortSignal, fill: Fill): Promise<string> {
    while (dir.path === undefined || dir.size < size) {
      dir.waiters = (dir.waiters ?? 0) + 1;
      try {
        await this.#fills.run(String(dir.serial), signal, (ownSignal) => this.#running.track(this.#fill(dir, size, ownSignal, fill)));
      } finally {
        dir.waiters--;
      }
    }
    return dir.path;
  }

  /** Resolves when nothing is being built. */
  async settled(): Promise<void> {
    await this.#running.settled();
  }

  /** Makes sure that no later call gets the directory. It is removed when the last pin is released. */
  retire(dir: PinnedDir): void {
    if (dir.retired) return;
    dir.retired = true;
    this.#forget(dir);
    if (dir.pins === 0) this.#remove(dir);
  }

  /** Retires all directories, also those that are being built. */
  retireAll(): void {
    for (const dir of [...this.#dirs.values()]) this.retire(dir);
  }

  /** Retires the built directories of these repositories. */
  retireAllOf(repoIds: ReadonlySet<string>): void {
    for (const dir of [...this.#dirs.values()]) if (repoIds.has(dir.repoId) && dir.path !== undefined) this.retire(dir);
  }

  async #fill(dir: PinnedDir, size: number, abandoned: AbortSignal, fill: Fill): Promise<void> {
    using linked = linkSignals(abandoned, this.#deps.stopped);
    const { signal } = linked;
    // A pin for the work itself: the artifacts must not be evicted even if the caller that started it has left.
    dir.pins++;
    let into: string | undefined;
    try {
      if (dir.path !== undefined) {
        await fill(dir.path, dir.size, signal);
        dir.size = Math.max(dir.size, size);
        return;
      }
      into = await this.#deps.trash.newPath();
      await mkdir(into);
      await fill(into, 0, signal);
      const path = join(this.#options.dir, `${dir.repoId}.${dir.key.slice(0, 32)}.${randomHex(this.#deps.random, 4)}`);
      await makeDir(this.#options.dir);
      await rename(into, path);
      // If a build is aborted, the next caller starts another one, and the first may still complete.
      if (dir.path === undefined) Object.assign(dir, { path, size });
      else this.#deps.trash.discard(path);
    } catch (error) {
      if (into !== undefined) this.#deps.trash.discard(into);
      throw isDiskFull(error) ? diskFull({}, error) : error;
    } finally {
      this.unpin(dir);
    }
  }

  #trackGeneration(dir: PinnedDir, n: number): void {
    let repository = this.#repositories.get(dir.repoId);
    if (!repository) {
      repository = { newestN: n, newestKey: dir.key, dirs: new Set() };
      this.#repositories.set(dir.repoId, repository);
    }
    repository.dirs.add(dir);
    if (n < repository.newestN) return;
    repository.newestN = n;
    repository.newestKey = dir.key;
    for (const other of repository.dirs) if (other.key !== dir.key && other.pins === 0) this.#remove(other);
  }

  #trimIdle(): void {
    for (const dir of this.#idle) {
      if (this.#idle.size <= this.#options.maxIdle) return;
      this.#remove(dir);
    }
  }

  #forget(dir: PinnedDir): void {
    const id = `${dir.repoId}.${dir.key}`;
    if (this.#dirs.get(id) === dir) this.#dirs.delete(id);
  }

  #remove(dir: PinnedDir): void {
    dir.retired = true;
    this.#forget(dir);
    this.#idle.delete(dir);
    const repository = this.#repositories.get(dir.repoId);
    repository?.dirs.delete(dir);
    if (repository?.dirs.size === 0) this.#repositories.delete(dir.repoId);
    if (dir.path !== undefined) this.#deps.trash.discard(dir.path);
    this.#deps.onRemoved?.(dir);
  }
}
