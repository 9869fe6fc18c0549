import { readdir, rmdir, stat } from "node:fs/promises";
import { join } from "node:path";
import { type Clock, errnoOf, Semaphore } from "../../base/index.ts";
import type { GcOptions, Git } from "../../git/index.ts";
import type { DiskRepository } from "./disk-repository.ts";
import { KeyedMutex } from "./keyed-mutex.ts";
import { checkPackable } from "./refs/packed-refs-file.ts";

/** Repositories that are packed at once. */
const maxRunning = 2;
const maxWaiting = 1000;
/** Git may be about to put a ref into a younger directory. */
const emptyDirAgeMs = 86_400_000;
const staysEmpty: ReadonlySet<string> = new Set(["refs/heads", "refs/tags"]);
/** Gitaly once left passwords in such values. */
const credentials = /^http\..+\.extraheader$/s;

/** Packs standalone repositories on request. */
export class DiskHousekeeping {
  readonly #deps: { readonly git: Git; readonly clock: Clock };
  readonly #permits = new Semaphore(maxRunning, maxWaiting);
  readonly #running = new KeyedMutex();

  constructor(deps: { readonly git: Git; readonly clock: Clock }) {
    this.#deps = deps;
  }

  /** Runs `work` when no other such work runs in the repository. Git refuses a second repack, and a repack drops borrowed objects. */
  async exclusively({ gitDir }: DiskRepository, work: () => Promise<void>, signal: AbortSignal): Promise<void> {
    await this.#running.run(gitDir, work, signal);
  }

  /** Call this within `exclusively`. Errors: those of `Repositories.optimize`. */
  async optimize(repository: DiskRepository, options: GcOptions, signal: AbortSignal): Promise<void> {
    const { git } = this.#deps;
    using _permit = await this.#permits.acquire(signal);
    const view = await repository.read(signal);
    const snapshot = await view.snapshot(signal);
    const names = new Set(view.config.entries.map(({ name }) => name).filter((name) => credentials.test(name)));
    for (const name of names) await git.setConfig(snapshot, { name, value: undefined }, signal);
    await checkPackable(view.refs);
    await git.gc(snapshot, options, signal);
    for (const name of await readdir(join(snapshot.gitDir, "refs"))) await this.#removeEmpty(snapshot.gitDir, `refs/${name}`);
  }

  /** Deleted refs leave directories, in which git then looks for refs. */
  async #removeEmpty(gitDir: string, path: string): Promise<void> {
    const dir = join(gitDir, path);
    try {
      const isOld = this.#deps.clock.now() - (await stat(dir)).mtimeMs > emptyDirAgeMs;
      for (const entry of await readdir(dir, { withFileTypes: true })) {
        if (entry.isDirectory()) await this.#removeEmpty(gitDir, `${path}/${entry.name}`);
      }
      if (isOld && !staysEmpty.has(path)) await rmdir(dir);
    } catch (error) {
      if (!["ENOTEMPTY", "EEXIST", "ENOENT", "ENOTDIR"].includes(errnoOf(error) ?? "")) throw error;
    }
  }
}
