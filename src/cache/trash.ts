import { mkdirSync, renameSync, rmSync } from "node:fs";
import { readdir, rm, rmdir, unlink } from "node:fs/promises";
import { join } from "node:path";
import { errnoOf, makeDir } from "../base/index.ts";
import type { Logger } from "../observability/index.ts";
import { type MonitorDeps, TaskTracker } from "../tasks/index.ts";

/**
 * Removes files and directories in the background. `discard` first moves them away, so that their paths are free for new files as soon as it
 * returns, however long the removal of a large pack takes.
 */
export class Trash {
  readonly #dir: string;
  readonly #logger: Logger;
  readonly #running: TaskTracker;
  #next = 0;

  constructor(options: { dir: string }, deps: { logger: Logger } & MonitorDeps) {
    this.#dir = options.dir;
    this.#logger = deps.logger;
    this.#running = new TaskTracker("cache_trash", deps);
  }

  /** Returns an unused path for a new file or directory. Its parent exists, even if another program has removed the whole cache. */
  async newPath(): Promise<string> {
    await makeDir(this.#dir);
    return this.#freshPath();
  }

  /** Removes `path` if it exists. */
  discard(path: string): void {
    const target = this.#freshPath();
    try {
      if (!tryRename(path, target)) {
        // Either `path` does not exist, or another program has removed the directory of the trash.
        mkdirSync(this.#dir, { recursive: true });
        if (!tryRename(path, target)) return;
      }
    } catch (error) {
      // A full disk may have no space for one more directory entry.
      this.#removeInPlace(path, error);
      return;
    }
    // Another program may remove it at the same time.
    const removal = removeTree(target).catch(() => rm(target, { recursive: true, force: true }));
    this.#running.spawn(removal.catch((error: unknown) => this.#logger.warn("cannot remove a discarded cache file", { error })));
  }

  /** Resolves when everything that was discarded so far is removed. */
  async settled(): Promise<void> {
    await this.#running.settled();
  }

  #removeInPlace(path: string, cause: unknown): void {
    try {
      rmSync(path, { recursive: true, force: true });
    } catch (error) {
      this.#logger.warn("cannot remove a discarded cache file", { error, cause });
    }
  }

  #freshPath(): string {
    return join(this.#dir, String(this.#next++));
  }
}

function tryRename(from: string, to: string): boolean {
  try {
    renameSync(from, to);
    return true;
  } catch (error) {
    if (errnoOf(error) !== "ENOENT") throw error;
    return false;
  }
}

/** Like `rm` with `recursive`, with half the file system calls. */
async function removeTree(path: string): Promise<void> {
  try {
    await unlink(path);
  } catch (error) {
    // Linux and other systems give different errors for a directory.
    if (!["EISDIR", "EPERM"].includes(errnoOf(error) ?? "")) throw error;
    const entries = await readdir(path, { withFileTypes: true });
    await Promise.all(entries.map((entry) => (entry.isDirectory() ? removeTree : unlink)(join(path, entry.name))));
    await rmdir(path);
  }
}
