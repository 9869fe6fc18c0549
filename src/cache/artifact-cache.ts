import { stat } from "node:fs/promises";
import { backgroundClock, type Clock, CodedError, linkSignals, SingleFlight } from "../base/index.ts";
import type { Tracer } from "../observability/index.ts";
import { type Artifact, artifactsOf, type Generation } from "../storage/index.ts";
import { PeriodicTask, type TaskDeps, TaskTracker } from "../tasks/index.ts";
import { ArtifactDownloads, type ArtifactDownloadsDeps, type ArtifactDownloadsOptions } from "./artifact-downloads.ts";
import { type Entry, newEntry, recheckAfterMs } from "./artifact-entry.ts";
import { ArtifactIndex, type ArtifactIndexDeps } from "./artifact-index.ts";
import { ArtifactVerifier, type ArtifactVerifierDeps } from "./artifact-verifier.ts";
import { CacheSpace, type CacheSpaceDeps } from "./cache-space.ts";
import { artifactNameOf, artifactPath, findArtifacts, repoIdOf } from "./find-artifacts.ts";
import type { PinnedDir } from "./pinned-dirs.ts";
import { placeFile } from "./place-file.ts";
import { VerifiedFiles } from "./verified-files.ts";

export interface ArtifactCacheOptions extends ArtifactDownloadsOptions {
  readonly maxBytes: number;
  /** Where the stamps of verified files are kept. */
  readonly stampsDir: string;
}

/** What its parts need, without what they get from each other. */
export type ArtifactCacheDeps = TaskDeps &
  Omit<ArtifactIndexDeps, "discard"> &
  Omit<ArtifactVerifierDeps, "index" | "verified"> &
  Omit<ArtifactDownloadsDeps, "index" | "space"> &
  Omit<CacheSpaceDeps, "index"> & { readonly tracer?: Tracer | undefined };

/** The result of a check or a download: the file was valid, it was downloaded, or it is missing. */
type Outcome = "kept" | "fetched" | "gone";

/** How often the cache checks whether oversize artifacts must go, while it has some. */
const oversizeCheckIntervalMs = 4000;

/** The artifacts on local disk. Each is downloaded once and used only if its digest matches its name. */
export class ArtifactCache {
  readonly #options: ArtifactCacheOptions;
  readonly #deps: ArtifactCacheDeps;
  readonly #clock: Clock;
  readonly #index: ArtifactIndex;
  readonly #space: CacheSpace;
  readonly #downloads: ArtifactDownloads;
  readonly #verified: VerifiedFiles;
  readonly #verifier: ArtifactVerifier;
  /** Lets the callers of an artifact share one check or download. */
  readonly #flights = new SingleFlight<Outcome>();
  /** The latest check or download of each artifact, until it has ended. */
  readonly #latest = new Map<string, Promise<Outcome>>();
  readonly #running: TaskTracker;
  /** The generations that are known to fit into the cache. Warm reads get the same object again and again. */
  readonly #fitting = new WeakSet<Generation>();
  readonly #oversizeWatch: PeriodicTask;
  readonly #watchStopped: Promise<void>;

  constructor(options: ArtifactCacheOptions, deps: ArtifactCacheDeps) {
    this.#options = options;
    this.#deps = deps;
    this.#running = new TaskTracker("cache_download", deps);
    this.#clock = backgroundClock(deps.clock);
    const background = { ...deps, clock: this.#clock };
    this.#verified = new VerifiedFiles(options.stampsDir, background);
    const discard = (entry: Entry) => {
      deps.trash.discard(entry.path);
      this.#verified.delete(entry);
    };
    const index = new ArtifactIndex(options, { ...deps, discard });
    this.#index = index;
    this.#space = new CacheSpace({ ...deps, index });
    this.#downloads = new ArtifactDownloads(options, { ...deps, index, space: this.#space });
    this.#verifier = new ArtifactVerifier({ ...background, index, verified: this.#verified });
    const intervalMs = () => (index.oversize.isEmpty ? Number.POSITIVE_INFINITY : oversizeCheckIntervalMs);
    const retry = { firstMs: oversizeCheckIntervalMs, maxMs: 60_000 };
    const failureLog = { message: "cannot measure the cache's disk" };
    this.#oversizeWatch = new PeriodicTask(
      { name: "cache_oversize", intervalMs, retry, work: (signal) => this.#expireOversize(signal), failureLog },
      deps,
    );
    this.#watchStopped = this.#oversizeWatch.run(deps.stopped);
  }

  get sizeBytes(): number {
    return this.#index.sizeBytes;
  }

  /** Bytes that the cache uses on the disk, including what running downloads have written. */
  async diskBytes(): Promise<number> {
    return this.sizeBytes + (await this.#space.writtenBytes());
  }

  /** Loads the files that an earlier process left, the oldest as the least recently used. Those without a stamp are verified at first use. */
  async load(): Promise<void> {
    const byRepository = new Map<string, Artifact[]>();
    for (const { name, path, sizeBytes } of await findArtifacts(this.#options.dir, (stray) => this.#deps.trash.discard(stray))) {
      this.#index.insert(newEntry(name, path, sizeBytes));
      const repoId = repoIdOf(name);
      const artifacts = byRepository.get(repoId) ?? [];
      artifacts.push({ name: artifactNameOf(name), sizeBytes });
      byRepository.set(repoId, artifacts);
    }
    for (const artifacts of byRepository.values()) this.#retainIfOversize(artifacts);
    await this.#verified.load((name) => this.#index.get(name));
    this.trim();
  }

  /** Call this for each use of a generation. If it is larger than the whole cache, it is kept beyond the limit while the disk has room. */
  noteGeneration(generation: Generation): void {
    if (!this.#fitting.has(generation) && !this.#retainIfOversize(artifactsOf(generation))) this.#fitting.add(generation);
  }

  /**
   * Downloads the artifact if needed and marks it as just used. `user` is the pinned directory that will link to its file.
   *
   * @returns the file's path, and whether it was downloaded.
   */
  async ensure(
    generation: Generation,
    artifact: Artifact,
    user: PinnedDir,
    signal: AbortSignal,
  ): Promise<{ path: string; fetched: boolean }> {
    const path = artifactPath(this.#options.dir, artifact.name);
    // Before the first `await`, so that no other call evicts the artifact meanwhile.
    this.#index.users.add(artifact.name, user);
    for (;;) {
      const outcome = await this.#singleFlight(artifact.name, signal, async (ownSignal) => {
        if (await this.#verifier.isIntact(artifact, ownSignal)) return "kept";
        const fill = () => this.#downloads.run(generation, artifact, (file) => this.#install("move", artifact, file), ownSignal);
        await (this.#deps.tracer?.step("fetch into the cache", { bytes: artifact.sizeBytes }, fill) ?? fill());
        return "fetched";
      });
      if (outcome !== "gone") return { path, fetched: outcome === "fetched" };
    }
  }

  /** Marks the artifacts that a directory links to as just used. */
  used(user: PinnedDir): void {
    this.#index.users.touch(user);
  }

  /**
   * Removes the files whose digest does not match their name, and returns their number. With `recompute`, also reads the files whose size and
   * modification time are unchanged.
   */
  async verify(artifacts: readonly Artifact[], recompute: boolean, signal: AbortSignal): Promise<number> {
    let damaged = 0;
    for (const artifact of artifacts) {
      const entry = this.#index.get(artifact.name);
      if (!entry) continue;
      if (recompute && entry.checkedAtMs + recheckAfterMs(entry.sizeBytes) <= this.#clock.monotonic()) entry.trustedMtimeMs = undefined;
      const outcome = await this.#singleFlight(artifact.name, signal, async (ownSignal) =>
        (await this.#verifier.isIntact(artifact, ownSignal)) ? "kept" : "gone",
      );
      if (outcome !== "kept") damaged++;
    }
    return damaged;
  }

  /** Verifies the digest of an artifact's file, however recently that was done. Undefined if the cache has no intact copy. */
  async verifiedPath(artifact: Artifact, signal: AbortSignal): Promise<string | undefined> {
    const entry = this.#index.get(artifact.name);
    if (!entry) return undefined;
    entry.trustedMtimeMs = undefined;
    return (await this.#verifier.isIntact(artifact, signal)) ? entry.path : undefined;
  }

  /** Removes a file in which a reader has found damage. */
  reject({ name }: Artifact): void {
    const entry = this.#index.get(name);
    if (entry) this.#verifier.onDamaged(entry);
  }

  /** Adds a hard link to a file that is known to match the artifact. */
  async link(artifact: Artifact, file: string, signal: AbortSignal): Promise<void> {
    await this.#singleFlight(artifact.name, signal, async (ownSignal) => {
      if (!(await this.#verifier.isIntact(artifact, ownSignal))) await this.#install("link", artifact, file);
      return "kept";
    });
  }

  /** Reports that a directory no longer exists, so that the artifacts it linked to may be evicted. */
  release(user: PinnedDir): void {
    this.#index.release(user);
  }

  /** Evicts artifacts until the cache is within `maxBytes`. */
  trim(): void {
    this.#index.trim();
  }

  /** Evicts artifacts as soon as no directory links to them. */
  drop(artifacts: readonly Artifact[]): void {
    for (const { name } of artifacts) this.#index.drop(name);
  }

  /** Evicts until `bytes` more can be written beside the artifacts. Errors: `limit_exceeded` if the disk is too small. */
  async ensureFreeSpace(bytes: number, signal: AbortSignal): Promise<void> {
    await this.#space.ensureFree(bytes, signal);
  }

  /** The total size of those artifacts that are not cached. */
  missingBytes(artifacts: readonly Artifact[]): number {
    return artifacts.reduce((sum, { name, sizeBytes }) => sum + (this.#index.get(name) ? 0 : sizeBytes), 0);
  }

  /** Resolves when the running downloads and checks of these repositories have ended. */
  async settled(repoIds: ReadonlySet<string>): Promise<void> {
    await Promise.allSettled([...this.#latest].filter(([name]) => repoIds.has(repoIdOf(name))).map(([, flight]) => flight));
  }

  /** Call this after `stopped` has aborted. Resolves when the background work has ended too. */
  async closed(): Promise<void> {
    await this.#running.settled();
    await Promise.all([this.#verifier.settled(), this.#watchStopped]);
    await this.#verified.settled();
  }

  #singleFlight(name: string, signal: AbortSignal, work: (signal: AbortSignal) => Promise<Outcome>): Promise<Outcome> {
    return this.#flights.run(name, signal, (ownSignal) => {
      // An aborted download may still be ending. It leaves the artifact, or a prefix to resume.
      const start = async () => {
        using linked = linkSignals(ownSignal, this.#deps.stopped);
        return await work(linked.signal);
      };
      const flight = this.#latest.get(name)?.then(start, start) ?? start();
      this.#latest.set(name, flight);
      return this.#running.track(flight).finally(() => {
        if (this.#latest.get(name) === flight) this.#latest.delete(name);
      });
    });
  }

  /** Installs a file whose digest was verified. */
  async #install(how: "move" | "link", artifact: Artifact, file: string): Promise<void> {
    const stats = await stat(file);
    if (stats.size !== artifact.sizeBytes) {
      throw new CodedError("corrupt", "an artifact does not have the size that its manifest names", { artifact: artifact.name });
    }
    // No `await` from here on, so that no other call sees the index and the directory differ.
    const path = artifactPath(this.#options.dir, artifact.name);
    placeFile(how, file, path);
    const entry = newEntry(artifact.name, path, artifact.sizeBytes);
    this.#index.insert(entry);
    this.#verifier.trust(entry, stats.mtimeMs);
  }

  #retainIfOversize(artifacts: readonly Artifact[]): boolean {
    if (!this.#index.oversize.noteUse(artifacts)) return false;
    this.#oversizeWatch.wake(oversizeCheckIntervalMs);
    return true;
  }

  async #expireOversize(signal: AbortSignal): Promise<void> {
    this.#index.expireOversize();
    await this.#space.reclaimOversize(signal);
  }
}
