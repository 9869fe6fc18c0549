import { type Clock, Mutex } from "../base/index.ts";
import type { Logger } from "../observability/index.ts";
import type { Artifact } from "../storage/index.ts";
import { type MonitorDeps, TaskTracker } from "../tasks/index.ts";
import { artifactDigest, digestFile } from "./artifact-digest.ts";
import type { Entry } from "./artifact-entry.ts";
import type { ArtifactIndex } from "./artifact-index.ts";
import type { CacheMetrics } from "./cache-metrics.ts";
import { statIfExists } from "./fs-errors.ts";
import type { VerifiedFiles } from "./verified-files.ts";

export interface ArtifactVerifierDeps extends MonitorDeps {
  readonly index: ArtifactIndex;
  readonly verified: Pick<VerifiedFiles, "add">;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly metrics: CacheMetrics;
  /** Aborts when the cache closes. */
  readonly stopped: AbortSignal;
  /** Called with the name of an artifact that was removed because it is damaged. */
  readonly onDamaged: (name: string) => void;
}

/** A background verification waits this long, so that it does not slow down the first reads after a restart. */
const backgroundDelayMs = 5000;

/** Decides whether cached files can be used, and removes those that are damaged or gone. */
export class ArtifactVerifier {
  readonly #deps: ArtifactVerifierDeps;
  readonly #running: TaskTracker;
  /** One background verification at a time. */
  readonly #background = new Mutex();
  readonly #scheduled = new WeakSet<Entry>();
  #sweep: Promise<void> | undefined;

  constructor(deps: ArtifactVerifierDeps) {
    this.#deps = deps;
    this.#running = new TaskTracker("cache_verification", deps);
  }

  /** Whether the file exists and matches its name. Removes a file that does not. Hashes it only if it is not trusted. */
  async isIntact(artifact: Artifact, signal: AbortSignal): Promise<boolean> {
    const entry = this.#deps.index.get(artifact.name);
    if (!entry) return false;
    const stats = await statIfExists(entry.path);
    if (!stats) {
      this.#onLost(entry);
      return false;
    }
    if (stats.size !== artifact.sizeBytes) {
      this.onDamaged(entry);
      return false;
    }
    if (stats.mtimeMs === entry.trustedMtimeMs) {
      if (isUnchecked(entry)) this.#verifyInBackground(entry);
      return true;
    }
    if (!(await this.#verify(entry, signal))) return false;
    this.trust(entry, stats.mtimeMs);
    return true;
  }

  /** Records that the file, with this modification time, matches its name. */
  trust(entry: Entry, mtimeMs: number): void {
    entry.trustedMtimeMs = mtimeMs;
    entry.checkedAtMs = this.#deps.clock.monotonic();
    this.#deps.verified.add(entry);
  }

  /** Removes a file that does not match its name. */
  onDamaged(entry: Entry): void {
    const { index, logger, metrics } = this.#deps;
    if (!index.has(entry)) return;
    metrics.damaged.add();
    logger.warn("a cached artifact failed its checksum and was removed", { artifact: entry.name });
    index.remove(entry);
    this.#deps.onDamaged(entry.name);
  }

  /** Resolves when the background work has ended. */
  async settled(): Promise<void> {
    await this.#running.settled();
  }

  async #verify(entry: Entry, signal: AbortSignal): Promise<boolean> {
    const matches = (await digestFile(entry.path, signal)) === artifactDigest(entry.name);
    if (!matches) this.onDamaged(entry);
    return matches;
  }

  /** A stamp does not reveal damage that leaves the modification time unchanged, such as a failing disk's. */
  #verifyInBackground(entry: Entry): void {
    if (this.#scheduled.has(entry)) return;
    this.#scheduled.add(entry);
    const { clock, index, logger, stopped } = this.#deps;
    const verify = async () => {
      if (index.has(entry) && isUnchecked(entry) && (await this.#verify(entry, stopped))) entry.checkedAtMs = clock.monotonic();
    };
    const done = this.#running.pause(clock.sleep(backgroundDelayMs, stopped)).then(() => this.#background.run(verify, stopped));
    this.#running.spawn(
      done.catch((error: unknown) => {
        if (stopped.aborted) return;
        // The next use checks it.
        entry.trustedMtimeMs = undefined;
        logger.warn("cannot verify a cached artifact", { artifact: entry.name, error });
      }),
    );
  }

  /** Another program has removed the file, perhaps with the whole cache. Checks the other files too, so that the cache's size stays right. */
  #onLost(entry: Entry): void {
    this.#deps.index.remove(entry);
    this.#sweep ??= this.#running.track(this.#forgetLost()).finally(() => {
      this.#sweep = undefined;
    });
  }

  async #forgetLost(): Promise<void> {
    const { index, logger } = this.#deps;
    let files = 1;
    for (const entry of index.all()) {
      const lost = index.has(entry) && !(await statIfExists(entry.path).catch(() => true));
      if (!lost || !index.has(entry)) continue;
      index.remove(entry);
      files++;
    }
    logger.warn("files of the cache were removed by another program; they are fetched again when needed", { files });
  }
}

/** Whether only an earlier process has verified the entry. */
function isUnchecked(entry: Entry): boolean {
  return entry.checkedAtMs === Number.NEGATIVE_INFINITY;
}
