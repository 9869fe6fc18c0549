import type { Stats } from "node:fs";
import { open, readdir, readFile, rm, stat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { type Clock, Mutex, makeDir, neverAborted } from "../base/index.ts";
import type { Logger } from "../observability/index.ts";
import { type MonitorDeps, TaskTracker } from "../tasks/index.ts";
import type { Entry } from "./artifact-entry.ts";

export interface VerifiedFilesDeps extends MonitorDeps {
  readonly clock: Clock;
  readonly logger: Logger;
  /** Aborts when the cache closes. */
  readonly stopped: AbortSignal;
}

/** Hashing a smaller file costs less than an fsync. */
const minBytes = 1024 ** 2;
/** The fsync waits this long, so that it does not slow down the read that needed the file. */
const syncDelayMs = 2000;

/**
 * Persists across restarts which cached files were verified: `dir` has a stamp for each, with the file's size, modification time and
 * inode. A stamp is written only after an fsync of its file, so none outlives data that a power failure lost.
 */
export class VerifiedFiles {
  readonly #dir: string;
  readonly #deps: VerifiedFilesDeps;
  /** One fsync at a time, because each occupies a thread of the pool. */
  readonly #lock = new Mutex();
  readonly #running: TaskTracker;

  constructor(dir: string, deps: VerifiedFilesDeps) {
    this.#dir = dir;
    this.#deps = deps;
    this.#running = new TaskTracker("cache_stamp", deps);
  }

  /** Trusts the entries whose file still matches its stamp, and removes all other stamps. */
  async load(entryOf: (name: string) => Entry | undefined): Promise<void> {
    for (const name of await readdir(this.#dir).catch(() => [])) {
      const [entry, path] = [entryOf(name), join(this.#dir, name)];
      const found = entry && (await Promise.all([stat(entry.path), readFile(path, "utf8")]).catch(() => undefined));
      if (entry && found && stampOf(found[0]) === found[1]) entry.trustedMtimeMs = found[0].mtimeMs;
      else await rm(path, { recursive: true, force: true });
    }
  }

  /** Writes the stamp of a verified entry in the background. */
  add(entry: Entry): void {
    if (entry.sizeBytes < minBytes) return;
    const { clock, stopped } = this.#deps;
    // A closing cache skips the delay, but still writes its stamps.
    this.#enqueue(this.#running.pause(clock.sleep(syncDelayMs, stopped)), async () => {
      await using file = await open(entry.path, "r");
      await file.sync();
      const stats = await file.stat();
      if (stats.mtimeMs !== entry.trustedMtimeMs) return;
      await makeDir(this.#dir);
      await writeFile(join(this.#dir, entry.name), stampOf(stats));
    });
  }

  /** Removes an entry's stamp in the background. */
  delete(entry: Entry): void {
    if (entry.sizeBytes >= minBytes) this.#enqueue(Promise.resolve(), () => rm(join(this.#dir, entry.name), { force: true }));
  }

  /** Resolves when all pending stamps are written. */
  async settled(): Promise<void> {
    await this.#running.settled();
  }

  #enqueue(delay: Promise<void>, work: () => Promise<void>): void {
    const done = delay.catch(() => {}).then(() => this.#lock.run(work, neverAborted));
    // A missing stamp only costs a verification after the next start, and a stale one matches no file.
    this.#running.spawn(done.catch((error: unknown) => this.#deps.logger.debug("cannot update the stamp of a cached file", { error })));
  }
}

function stampOf({ size, mtimeMs, ino }: Stats): string {
  return `${size} ${mtimeMs} ${ino}\n`;
}
