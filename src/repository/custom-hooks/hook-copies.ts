import { rm } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { type Clock, Mutex, neverAborted, startDeadline, TaskTracker } from "../../base/index.ts";
import type { RepositoryCache } from "../../cache/index.ts";
import type { HookDirectories } from "../../git/index.ts";
import type { Logger } from "../../observability/index.ts";
import { digestOfBytes, type Generation } from "../../storage/index.ts";
import type { Attachments } from "../clustered/attachments.ts";
import { linkRepository } from "./link-repository.ts";
import { SharedHookState } from "./shared-hook-state.ts";

export interface HookCopiesDeps {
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
}

/** How long a copy outlives its last hook, for the hook's background processes. Meanwhile the cache cannot free the space of its packs. */
const lingerMs = 600_000;
const maxIdle = 32;
const maxNameBytes = 255;
const saveTimeoutMs = 30_000;

/** The bare repositories in which `post-receive` scripts run in a cluster. Each has a stable path, which a clone can keep as its origin. */
export class HookCopies implements AsyncDisposable {
  readonly #dir: string;
  readonly #deps: HookCopiesDeps;
  readonly #copies = new Map<string, Copy>();
  /** The timers of unused copies by repository path, oldest first. */
  readonly #idle = new Map<string, Disposable>();
  readonly #removals = new TaskTracker();

  /** `dir` must be on the cache's file system, and empty. */
  constructor(dir: string, deps: HookCopiesDeps) {
    this.#dir = dir;
    this.#deps = deps;
  }

  /** Runs `work` on a copy of the newest generation. Errors: `repository_not_found`, those of the store and of `work`. */
  async with<T>(relativePath: string, work: (directories: HookDirectories) => Promise<T>, signal: AbortSignal): Promise<T> {
    const copy = this.#acquire(relativePath);
    try {
      const { generation, state, aliases } = await copy.mutex.run(() => this.#refresh(relativePath, copy, signal), signal);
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

  async [Symbol.asyncDispose](): Promise<void> {
    for (const relativePath of this.#idle.keys()) this.#remove(relativePath);
    await this.#removals.settled();
  }

  async #refresh(
    relativePath: string,
    copy: Copy,
    signal: AbortSignal,
  ): Promise<{ generation: Generation; state: SharedHookState; aliases: readonly string[] }> {
    await using pin = await this.#deps.cache.acquire(relativePath, signal);
    const { generation } = pin;
    if (copy.content?.repoId !== generation.repoId) {
      await rm(copy.gitDir, { recursive: true, force: true });
      copy.content = { repoId: generation.repoId, state: new SharedHookState(copy.gitDir, this.#deps.attachments) };
    }
    const { state } = copy.content;
    await linkRepository(await pin.snapshot(signal, { withRefs: true }), copy.gitDir);
    await state.loadIndex(generation, signal);
    return { generation, state, aliases: await state.otherPaths(generation, signal) };
  }

  #acquire(relativePath: string): Copy {
    this.#endIdle(relativePath);
    // Scripts take the repository's name from their directory.
    const name = Buffer.byteLength(basename(relativePath)) <= maxNameBytes ? basename(relativePath) : "repository.git";
    const gitDir = join(this.#dir, digestOfBytes(Buffer.from(relativePath)), name);
    const copy = this.#copies.get(relativePath) ?? { gitDir, mutex: new Mutex(), users: 0 };
    this.#copies.set(relativePath, copy);
    copy.users++;
    return copy;
  }

  #release(relativePath: string, copy: Copy): void {
    if (--copy.users > 0) return;
    this.#idle.set(
      relativePath,
      this.#deps.clock.timer(lingerMs, () => this.#remove(relativePath)),
    );
    const [oldest] = this.#idle.keys();
    if (oldest !== undefined && this.#idle.size > maxIdle) this.#remove(oldest);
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
      await rm(dirname(copy.gitDir), { recursive: true, force: true }).catch((error: unknown) => {
        this.#deps.logger.warn("cannot remove the copy of a repository in which hooks ran", { relativePath, error });
      });
      // A hook may have begun to wait for the copy meanwhile.
      if (copy.users === 0 && !this.#idle.has(relativePath)) this.#copies.delete(relativePath);
    };
    void this.#removals.track(copy.mutex.run(remove, neverAborted));
  }
}
