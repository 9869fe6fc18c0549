import { renameSync } from "node:fs";
import { type Clock, CodedError, errnoOf, Semaphore } from "../base/index.ts";
import type { Logger } from "../observability/index.ts";
import type { Artifact, Generation, RepositoryStorage } from "../storage/index.ts";
import { newEntry } from "./artifact-entry.ts";
import type { ArtifactIndex } from "./artifact-index.ts";
import type { CacheMetrics } from "./cache-metrics.ts";
import type { CacheSpace } from "./cache-space.ts";
import { artifactPath, partialName } from "./find-artifacts.ts";
import { diskFull, isDiskFull, statIfExists } from "./fs-errors.ts";
import { placeFile } from "./place-file.ts";
import type { Trash } from "./trash.ts";

export interface ArtifactDownloadsOptions {
  readonly dir: string;
  readonly minFreeBytes: number;
  /** Maximum concurrent downloads. */
  readonly maxFills: number;
}

export interface ArtifactDownloadsDeps {
  readonly storage: Pick<RepositoryStorage, "fetchArtifact">;
  readonly index: ArtifactIndex;
  readonly space: CacheSpace;
  readonly trash: Trash;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly metrics: CacheMetrics;
}

/** Artifacts of this size get only half of the permits, so that a small repository never waits for large ones. */
const largeBytes = 16 * 1024 ** 2;
/** A shorter prefix is not worth keeping. */
const minPartialBytes = 1024 ** 2;

/** Downloads artifacts within the cache's limits. The prefix of an interrupted download stays in the cache, and the next one resumes it. */
export class ArtifactDownloads {
  readonly #options: ArtifactDownloadsOptions;
  readonly #deps: ArtifactDownloadsDeps;
  readonly #permits: Semaphore;
  readonly #largePermits: Semaphore;

  constructor(options: ArtifactDownloadsOptions, deps: ArtifactDownloadsDeps) {
    this.#options = options;
    this.#deps = deps;
    this.#permits = new Semaphore(options.maxFills);
    this.#largePermits = new Semaphore(Math.ceil(options.maxFills / 2));
  }

  /** Downloads and verifies an artifact, and has `install` move the file. Only one download of an artifact may run at a time. */
  async run(generation: Generation, artifact: Artifact, install: (file: string) => Promise<void>, signal: AbortSignal): Promise<void> {
    const { clock, index, metrics, space, trash } = this.#deps;
    const isAbandoned = () => index.users.isAbandoned(artifact.name);
    using _largePermit = artifact.sizeBytes >= largeBytes ? await this.#largePermits.acquire(signal, isAbandoned) : undefined;
    using _permit = await this.#permits.acquire(signal, isAbandoned);
    const file = await trash.newPath();
    const startedMs = clock.monotonic();
    const resumedBytes = this.#takePartial(artifact, file);
    using _reservation = space.reserve(artifact, file);
    metrics.fillsInFlight.add(1);
    try {
      await space.fitReserved(signal);
      await this.#fetch(generation, artifact, file, signal);
      await install(file);
      metrics.fillSeconds.observe((clock.monotonic() - startedMs) / 1000);
      metrics.fillBytes.add(artifact.sizeBytes - resumedBytes);
    } catch (error) {
      const isResumable = signal.aborted || CodedError.is(error, "store_unavailable");
      const keptBytes = isResumable ? await this.#keepPartial(artifact, file).catch(() => 0) : 0;
      if (keptBytes === 0) trash.discard(file);
      if (keptBytes > resumedBytes) {
        metrics.fillBytes.add(keptBytes - resumedBytes);
        this.#deps.logger.info("a download was interrupted; the next one resumes it", { artifact: artifact.name, keptBytes, error });
      }
      throw error;
    } finally {
      metrics.fillsInFlight.add(-1);
    }
  }

  async #fetch(generation: Generation, artifact: Artifact, file: string, signal: AbortSignal): Promise<void> {
    const fetch = () => this.#deps.storage.fetchArtifact(generation, artifact, file, signal, { resumable: true });
    try {
      await fetch();
    } catch (error) {
      if (!isDiskFull(error)) throw error;
      // Tries again even if nothing could be evicted: another call may have freed space.
      await this.#deps.space.free(artifact.sizeBytes + this.#options.minFreeBytes, signal);
      await fetch().catch((retryError: unknown) => {
        throw isDiskFull(retryError) ? diskFull({ neededBytes: artifact.sizeBytes }, retryError) : retryError;
      });
    }
  }

  /** Moves the cached prefix of an artifact to `file`, and returns its length. */
  #takePartial(artifact: Artifact, file: string): number {
    const partial = this.#deps.index.get(partialName(artifact.name));
    if (!partial) return 0;
    try {
      renameSync(partial.path, file);
      return partial.sizeBytes;
    } catch (error) {
      if (errnoOf(error) !== "ENOENT") throw error;
      return 0;
    } finally {
      this.#deps.index.remove(partial);
    }
  }

  /** Returns the length of the prefix; 0 if it was not kept. */
  async #keepPartial(artifact: Artifact, file: string): Promise<number> {
    const sizeBytes = (await statIfExists(file))?.size ?? 0;
    if (sizeBytes < minPartialBytes) return 0;
    const name = partialName(artifact.name);
    const path = artifactPath(this.#options.dir, name);
    placeFile("move", file, path);
    this.#deps.index.insert(newEntry(name, path, sizeBytes));
    return sizeBytes;
  }
}
