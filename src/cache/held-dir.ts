import { stat } from "node:fs/promises";
import { join } from "node:path";
import { CodedError } from "../base/index.ts";
import { errnosOf } from "./fs-errors.ts";
import type { Fill, PinnedDir, PinnedDirs } from "./pinned-dirs.ts";

export interface HeldDirOptions {
  /** The generation's directory among `dirs`. */
  readonly repoId: string;
  readonly n: number;
  readonly key: string;
  /** How many items the generation has there. */
  readonly size: number;
  /** A file or directory that it always contains, for existence checks. */
  readonly sentinel: string;
}

/** A pin's hold on one of its generation's directories. A directory that is gone or damaged is replaced by a new one. */
export class HeldDir {
  readonly #options: HeldDirOptions;
  readonly #dirs: PinnedDirs;
  #current: PinnedDir;
  /** Directories that were replaced since. A git process of this pin may still read them. */
  readonly #former: PinnedDir[] = [];
  #checked = false;
  #released = false;

  constructor(options: HeldDirOptions, dirs: PinnedDirs) {
    this.#options = options;
    this.#dirs = dirs;
    this.#current = this.#pin();
  }

  /** The path, if the directory is fully built. Does not check that it still exists. */
  get path(): string | undefined {
    const { retired, path, size } = this.#current;
    return retired || size < this.#options.size ? undefined : path;
  }

  /** The directory to fill. Call `check` first. */
  get dir(): PinnedDir {
    return this.#current;
  }

  /**
   * Checks once that a directory built for another pin still exists, or that it `isIntact`. Errors: `cancelled` if the hold was released,
   * since a new pin would leak.
   */
  async check(isIntact = (path: string): Promise<boolean> => this.existsAt(path)): Promise<void> {
    const { path } = this.#current;
    if (!this.#checked && path !== undefined && !(await isIntact(path))) this.#dirs.retire(this.#current);
    this.#checked = true;
    if (this.#released) throw new CodedError("cancelled", "the pin was disposed while its snapshot was being made");
    if (!this.#current.retired) return;
    this.#former.push(this.#current);
    this.#current = this.#pin();
  }

  /** Another program is removing the cache, so the next `check` checks again. */
  invalidateCheck(): void {
    this.#checked = false;
  }

  /** Whether the directory still exists at `path`. */
  async existsAt(path: string): Promise<boolean> {
    return await stat(join(path, this.#options.sentinel)).then(
      () => true,
      (error: unknown) => !errnosOf(error).has("ENOENT"),
    );
  }

  async ready(signal: AbortSignal, fill: Fill): Promise<string> {
    return await this.#dirs.ready(this.#current, this.#options.size, signal, fill);
  }

  /** Retires the directory if `isComplete` returns false, so that no later snapshot gets it. Returns whether it did. */
  async retireUnless(isComplete: (path: string) => Promise<boolean>): Promise<boolean> {
    const { path } = this;
    const dir = this.#current;
    if (path === undefined || (await isComplete(path))) return false;
    this.#dirs.retire(dir);
    return true;
  }

  release(): void {
    this.#released = true;
    for (const dir of [this.#current, ...this.#former]) this.#dirs.unpin(dir);
  }

  #pin(): PinnedDir {
    return this.#dirs.pin(this.#options.repoId, this.#options.n, this.#options.key);
  }
}
