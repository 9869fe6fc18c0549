import { rm } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { type Clock, Mutex, neverAborted, startDeadline } from "../../base/index.ts";
import type { RepositoryCache, VersionPin } from "../../cache/index.ts";
import type { HookDirectories } from "../../git/index.ts";
import type { Logger } from "../../observability/index.ts";
import { digestOfBytes, type Generation } from "../../storage/index.ts";
import { type MonitorDeps, TaskTracker } from "../../tasks/index.ts";
import type { Attachments } from "../clustered/attachments/attachments.ts";
import { generationSizeBytes } from "../clustered/catalog-entry.ts";
import { linkRepository } from "./link-repository.ts";
import { SharedHookState } from "./shared-hook-state.ts";

export interface HookCopiesDeps extends MonitorDeps {
  readonly cache: Pick<RepositoryCache, "acquire">;
  readonly attachments: Pick<Attachments, "get" | "put">;
  readonly clock: Clock;
  readonly logger: Logger;
}

interface Copy {
  readonly gitDir: string;
  /** Serializes changes of the directory. Hooks run without it, because one may push to its own repository. */
  readonly mutex: Mutex;
  users: number;
  /** Undefined while the directory does not exist. */
  content?: { readonly repoId: string; readonly state: SharedHookState } | undefined;
  /** The generations whose files the directory may link, so that the cache counts them and a purge sees them. */
  readonly pins: VersionPin[];
  /** Whether it is removed as soon as no hook runs in it. */
  isObsolete: boolean;
}

/** How long a copy outlives its last hook, for the hook's background processes. */
const lingerMs = 600_000;
const maxIdle = 32;
/** The cache cannot evict the packs of a copy. The newest unused one stays whatever its size. */
const maxIdleBytes = 1024 ** 3;
const maxNameBytes = 255;
const saveTimeoutMs = 30_000;

/** The bare repositories in which `post-receive` scripts run in a cluster. Each has a stable path, which a clone can keep as its origin. */
export class HookCopies implements AsyncDisposable {
  readonly #dir: string;
  readonly #deps: HookCopiesDeps;
  readonly #copies = new Map<string, Copy>();
  /** The timers of unused copies by repository path, oldest first. */
  readonly #idle = new Map<string, Disposable>();
  readonly #removals: TaskTracker;

  /** `dir` must be on the cache's file system, and empty. */
  constructor(dir: string, deps: HookCopiesDeps) {
    this.#dir = dir;
    this.#deps = deps;
    this.#removals = new TaskTracker("hook_copy_removal", deps);
  }

  /** Runs `work` on a copy of the newest generation. Errors: `repository_not_found`, those of the store and of `work`. */
  async with<T>(relativePath: string, work: (directories: HookDirectories) => Promise<T>, signal: AbortSignal): Promise<T> {
    const copy = this.#acquire(relativePath);
    try {
      const refresh = () => this.#refresh(relativePath, copy, signal);
      const { generation, state, aliases } = await copy.mutex.run(refresh, signal).catch((error: unknown) => {
        // It may be half linked, and each retry would add a pin.
        copy.isObsolete = true;
        throw error;
      });
      const result = await work({ gitDir: copy.gitDir, aliases });
      // The hook has run, so a failure here must not make it run again.
      using deadline = startDeadline(this.#deps.clock, saveTimeoutMs);
      await copy.mutex
        .run(() => state.saveIndex(generation, deadline.signal), deadline.signal)
        .catch((error: unknown) => {
          this.#deps.logger.warn("cannot store the index of a hook, so its next checkout may keep deleted files", { relativePath, error });
        });
      return result;
    } finally {
      this.#release(relativePath, copy);
    }
  }

  /** Removes the copies of these repositories. One in which a hook runs goes when that ends, and keeps its files pinned until then. */
  async purge(repoIds: ReadonlySet<string>): Promise<void> {
    for (const [relativePath, copy] of this.#copies) {
      if (!copy.pins.some(({ generation }) => repoIds.has(generation.repoId))) continue;
      copy.isObsolete = true;
      if (copy.users === 0) this.#remove(relativePath);
    }
    await this.#removals.settled();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const relativePath of this.#idle.keys()) this.#remove(relativePath);
    await this.#removals.settled();
    for (const { pins } of this.#copies.values()) await release(pins.splice(0));
  }

  async #refresh(
    relativePath: string,
    copy: Copy,
    signal: AbortSignal,
  ): Promise<{ generation: Generation; state: SharedHookState; aliases: readonly string[] }> {
    const pin = await this.#deps.cache.acquire(relativePath, signal);
    copy.pins.push(pin);
    const { generation } = pin;
    if (copy.content?.repoId !== generation.repoId) {
      await rm(copy.gitDir, { recursive: true, force: true });
      copy.content = { repoId: generation.repoId, state: new SharedHookState(copy.gitDir, this.#deps.attachments) };
    }
    const { state } = copy.content;
    await linkRepository(await pin.snapshot(signal, { withRefs: true }), copy.gitDir);
    await release(copy.pins.splice(0, copy.pins.length - 1));
    await state.loadIndex(generation, signal);
    return { generation, state, aliases: await state.otherPaths(generation, signal) };
  }

  #acquire(relativePath: string): Copy {
    this.#endIdle(relativePath);
    // Scripts take the repository's name from their directory.
    const name = Buffer.byteLength(basename(relativePath)) <= maxNameBytes ? basename(relativePath) : "repository.git";
    const gitDir = join(this.#dir, digestOfBytes(Buffer.from(relativePath)), name);
    const copy = this.#copies.get(relativePath) ?? { gitDir, mutex: new Mutex(), users: 0, pins: [], isObsolete: false };
    this.#copies.set(relativePath, copy);
    copy.users++;
    return copy;
  }

  #release(relativePath: string, copy: Copy): void {
    if (--copy.users > 0) return;
    if (copy.isObsolete) this.#remove(relativePath);
    else this.#beginIdle(relativePath);
  }

  #beginIdle(relativePath: string): void {
    this.#idle.set(
      relativePath,
      this.#deps.clock.timer(lingerMs, () => this.#remove(relativePath)),
    );
    for (const oldest of this.#idle.keys()) {
      if (oldest === relativePath || (this.#idle.size <= maxIdle && this.#idleBytes() <= maxIdleBytes)) return;
      this.#remove(oldest);
    }
  }

  #idleBytes(): number {
    const pins = [...this.#idle.keys()].flatMap((relativePath) => (this.#copies.get(relativePath) as Copy).pins);
    return pins.reduce((sum, { generation }) => sum + generationSizeBytes(generation), 0);
  }

  #endIdle(relativePath: string): void {
    this.#idle.get(relativePath)?.[Symbol.dispose]();
    this.#idle.delete(relativePath);
  }

  #remove(relativePath: string): void {
    this.#endIdle(relativePath);
    const copy = this.#copies.get(relativePath) as Copy;
    const remove = async () => {
      copy.content = undefined;
      copy.isObsolete = false;
      try {
        await rm(dirname(copy.gitDir), { recursive: true, force: true });
      } catch (error) {
        // The pins stay, so a purge tries again and does not report success.
        return this.#deps.logger.warn("cannot remove the copy of a repository in which hooks ran", { relativePath, error });
      }
      await release(copy.pins.splice(0));
      // A hook may have begun to wait for the copy meanwhile.
      if (this.#copies.get(relativePath) === copy && copy.users === 0 && !this.#idle.has(relativePath)) this.#copies.delete(relativePath);
    };
    this.#removals.spawn(copy.mutex.run(remove, neverAborted));
  }
}

async function release(pins: readonly VersionPin[]): Promise<void> {
  for (const pin of pins) await pin[Symbol.asyncDispose]();
}
