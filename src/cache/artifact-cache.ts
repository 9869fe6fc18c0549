import { stat } from "node:fs/promises";
import { type Clock, CodedError, Mutex, Semaphore, SingleFlight, TaskTracker } from "../base/index.ts";
import type { Logger, Tracer } from "../observability/index.ts";
import type { Artifact, Generation, RepositoryStorage } from "../storage/index.ts";
import { artifactDigest } from "./artifact-digest.ts";
import { type Entry, newEntry, recheckAfterMs } from "./artifact-entry.ts";
import { ArtifactUsers } from "./artifact-users.ts";
import type { CacheDisk } from "./cache-disk.ts";
import type { CacheMetrics } from "./cache-metrics.ts";
import { digestFile } from "./digest-file.ts";
import { diskFull, isDiskFull } from "./disk-full.ts";
import { artifactPath, findArtifacts } from "./find-artifacts.ts";
import type { PinnedDir } from "./pinned-dirs.ts";
import { placeFile } from "./place-file.ts";
import { statIfExists } from "./stat-if-exists.ts";
import type { Trash } from "./trash.ts";

export interface ArtifactCacheOptions {
  readonly dir: string;
  readonly maxBytes: number;
  readonly minFreeBytes: number;
  /** Maximum concurrent downloads. */
  readonly maxFills: number;
}

export interface ArtifactCacheDeps {
  readonly storage: Pick<RepositoryStorage, "fetchArtifact">;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly metrics: CacheMetrics;
  readonly tracer?: Tracer | undefined;
  readonly trash: Trash;
  readonly disk: Pick<CacheDisk, "spareBytes">;
  /** Whether the store has lost an artifact, so that it must not be evicted. */
  readonly isOnlyCopy: (name: string) => boolean;
  /** Called for each directory that links to a removed artifact, so that no later call gets it. */
  readonly retire: (dir: PinnedDir) => void;
}

/** The result of a check or a download: the file was valid, it was downloaded, or it is missing. */
type Outcome = "kept" | "fetched" | "gone";

/**
 * The artifacts on local disk. Each is downloaded once and used only if its digest matches its name. The least recently used ones are
 * evicted first.
 */
export class ArtifactCache {
  readonly #options: ArtifactCacheOptions;
  readonly #deps: ArtifactCacheDeps;
  /** Least recently used first, once `#sortByUse` has run. */
  readonly #entries = new Map<string, Entry>();
  readonly #users = new ArtifactUsers();
  /** Lets one check or download of an artifact run at a time. */
  readonly #flights = new SingleFlight<Outcome>();
  readonly #running = new TaskTracker();
  readonly #fills: Semaphore;
  /** Serializes measuring the disk and evicting: concurrent calls would each evict for the same shortfall. */
  readonly #evictionLock = new Mutex();
  #sweep: Promise<void> | undefined;
  #sizeBytes = 0;
  /** Total size of the artifacts that are being downloaded. */
  #reservedBytes = 0;
  /** The files that running downloads write. */
  readonly #incoming = new Set<string>();
  /** The part of `#sizeBytes` and `#reservedBytes` in artifacts that are larger than the whole cache. They are evicted after use. */
  #oversizeBytes = 0;

  constructor(options: ArtifactCacheOptions, deps: ArtifactCacheDeps) {
    this.#options = options;
    this.#deps = deps;
    this.#fills = new Semaphore(options.maxFills);
  }

  get sizeBytes(): number {
    return this.#sizeBytes;
  }

  /** Bytes that the cache uses on the disk, including what running downloads have written. */
  async diskBytes(): Promise<number> {
    return this.#sizeBytes + (await this.#writtenBytes());
  }

  /** Loads the artifacts that an earlier process left, the oldest as the least recently used. Verifies their digests at first use. */
  async load(): Promise<void> {
    const found = await findArtifacts(this.#options.dir, (path) => this.#deps.trash.discard(path));
    for (const { name, path, sizeBytes } of found) this.#insert(newEntry(name, path, sizeBytes));
    this.trim();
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
    this.#users.add(artifact.name, user);
    for (;;) {
      const outcome = await this.#singleFlight(artifact.name, signal, async (ownSignal) => {
        if (await this.#isIntact(artifact, ownSignal)) return "kept";
        const fill = () => this.#fill(generation, artifact, ownSignal);
        await (this.#deps.tracer?.step("fetch into the cache", { bytes: artifact.sizeBytes }, fill) ?? fill());
        return "fetched";
      });
      if (outcome !== "gone") return { path, fetched: outcome === "fetched" };
    }
  }

  /** Marks the artifacts that a directory links to as just used. */
  used(user: PinnedDir): void {
    this.#users.touch(user);
  }

  /**
   * Removes the files whose digest does not match their name, and returns their number. With `recompute`, also reads the files whose size and
   * modification time are unchanged.
   */
  async verify(artifacts: readonly Artifact[], recompute: boolean, signal: AbortSignal): Promise<number> {
    let damaged = 0;
    for (const artifact of artifacts) {
      const entry = this.#entries.get(artifact.name);
      if (!entry) continue;
      if (recompute && entry.checkedAtMs + recheckAfterMs(entry.sizeBytes) <= this.#deps.clock.monotonic())
        entry.trustedMtimeMs = undefined;
      const outcome = await this.#singleFlight(artifact.name, signal, async (ownSignal) =>
        (await this.#isIntact(artifact, ownSignal)) ? "kept" : "gone",
      );
      if (outcome !== "kept") damaged++;
    }
    return damaged;
  }

  /** Verifies the digest of an artifact's file, however recently that was done. Undefined if the cache has no intact copy. */
  async verifiedPath(artifact: Artifact, signal: AbortSignal): Promise<string | undefined> {
    const entry = this.#entries.get(artifact.name);
    if (!entry) return undefined;
    entry.trustedMtimeMs = undefined;
    return (await this.#isIntact(artifact, signal)) ? entry.path : undefined;
  }

  /** Adds a hard link to a file that is known to match the artifact. */
  async link(artifact: Artifact, file: string, signal: AbortSignal): Promise<void> {
    await this.#singleFlight(artifact.name, signal, async (ownSignal) => {
      if (!(await this.#isIntact(artifact, ownSignal))) await this.#install("link", artifact, file);
      return "kept";
    });
  }

  /** Reports that a directory no longer exists, so that the artifacts it linked to may be evicted. */
  release(user: PinnedDir): void {
    this.#sortByUse();
    for (const name of this.#users.remove(user)) this.#evictNamed(name);
  }

  /** Evicts artifacts until the cache is within `maxBytes`, those that are larger than the whole cache first. */
  trim(): void {
    if (this.#sizeBytes <= this.#options.maxBytes) return;
    // Before the loop: evicting the last artifact of a directory must not move others.
    this.#sortByUse();
    for (const entry of this.#entries.values())
      if (entry.sizeBytes > this.#options.maxBytes && this.#isEvictable(entry)) this.#evict(entry);
    this.#evictWhile(() => this.#sizeBytes - this.#oversizeBytes > this.#options.maxBytes);
  }

  /** Evicts artifacts as soon as no directory links to them. */
  drop(artifacts: readonly Artifact[]): void {
    for (const { name } of artifacts) if (this.#users.markForEviction(name)) this.#evictNamed(name);
  }

  /** Evicts until `bytes` more can be written beside the artifacts. Errors: `limit_exceeded` if the disk is too small. */
  async ensureFreeSpace(bytes: number, signal: AbortSignal): Promise<void> {
    await this.#evictionLock.run(() => this.#freeFor(bytes), signal);
  }

  /** Resolves when all running downloads and checks have ended. */
  async settled(): Promise<void> {
    await this.#running.settled();
  }

  #singleFlight(name: string, signal: AbortSignal, work: (signal: AbortSignal) => Promise<Outcome>): Promise<Outcome> {
    return this.#flights.run(name, signal, (ownSignal) => this.#running.track(work(ownSignal)));
  }

  /** Only an eviction needs the order, so a read costs the same however many artifacts it uses. */
  #sortByUse(): void {
    for (const name of this.#users.takeTouched()) {
      const entry = this.#entries.get(name);
      if (!entry) continue;
      this.#entries.delete(name);
      this.#entries.set(name, entry);
    }
  }

  /** Whether the file exists and matches its name. Removes a file that does not. */
  async #isIntact(artifact: Artifact, signal: AbortSignal): Promise<boolean> {
    const entry = this.#entries.get(artifact.name);
    if (!entry) return false;
    const stats = await statIfExists(entry.path);
    if (!stats) {
      this.#onLost(entry);
      return false;
    }
    if (stats.size === artifact.sizeBytes) {
      if (stats.mtimeMs === entry.trustedMtimeMs) return true;
      const digest = await digestFile(entry.path, signal);
      if (digest === artifactDigest(artifact.name)) {
        entry.trustedMtimeMs = stats.mtimeMs;
        entry.checkedAtMs = this.#deps.clock.monotonic();
        return true;
      }
    }
    this.#onDamaged(entry);
    return false;
  }

  #onDamaged(entry: Entry): void {
    if (this.#entries.get(entry.name) !== entry) return;
    this.#deps.metrics.damaged.add();
    this.#deps.logger.warn("a cached artifact failed its checksum and was removed", { artifact: entry.name });
    this.#remove(entry);
  }

  /** Another program has removed the file, perhaps with the whole cache. Checks the other files too, so that `sizeBytes` stays right. */
  #onLost(entry: Entry): void {
    if (this.#entries.get(entry.name) === entry) this.#remove(entry);
    this.#sweep ??= this.#running.track(this.#forgetLost()).finally(() => {
      this.#sweep = undefined;
    });
  }

  async #forgetLost(): Promise<void> {
    let files = 1;
    for (const entry of [...this.#entries.values()]) {
      const lost = this.#entries.get(entry.name) === entry && !(await statIfExists(entry.path).catch(() => true));
      if (!lost || this.#entries.get(entry.name) !== entry) continue;
      this.#remove(entry);
      files++;
    }
    this.#deps.logger.warn("files of the cache were removed by another program; they are fetched again when needed", { files });
  }

  async #fill(generation: Generation, artifact: Artifact, signal: AbortSignal): Promise<void> {
    const { clock, metrics, storage, trash } = this.#deps;
    using _permit = await this.#fills.acquire(signal);
    const incoming = await trash.newPath();
    const startedMs = clock.monotonic();
    metrics.fillsInFlight.add(1);
    this.#reserve(artifact.sizeBytes, 1);
    this.#incoming.add(incoming);
    try {
      await this.#evictionLock.run(() => this.#evictFor(artifact), signal);
      try {
        await storage.fetchArtifact(generation, artifact, incoming, signal);
      } catch (error) {
        if (!isDiskFull(error)) throw error;
        // Tries again even if nothing could be evicted: another call may have freed space.
        await this.#evictionLock.run(() => this.#freeDisk(artifact.sizeBytes + this.#options.minFreeBytes), signal);
        await storage.fetchArtifact(generation, artifact, incoming, signal).catch((retryError: unknown) => {
          throw isDiskFull(retryError) ? diskFull({ neededBytes: artifact.sizeBytes }, retryError) : retryError;
        });
      }
      if (!(await this.#install("move", artifact, incoming))) trash.discard(incoming);
      metrics.fillSeconds.observe((clock.monotonic() - startedMs) / 1000);
      metrics.fillBytes.add(artifact.sizeBytes);
    } catch (error) {
      trash.discard(incoming);
      throw error;
    } finally {
      this.#reserve(artifact.sizeBytes, -1);
      this.#incoming.delete(incoming);
      metrics.fillsInFlight.add(-1);
    }
  }

  /** Installs a file whose digest was verified. Returns false if the cache has the artifact already. */
  async #install(how: "move" | "link", artifact: Artifact, file: string): Promise<boolean> {
    const stats = await stat(file);
    if (stats.size !== artifact.sizeBytes) {
      throw new CodedError("corrupt", "an artifact does not have the size that its manifest names", { artifact: artifact.name });
    }
    // No `await` from here on, so that no other call sees the map and the directory differ.
    // If all callers of a download leave, the next caller starts another one, and the first may still complete.
    if (this.#entries.has(artifact.name)) return false;
    const path = artifactPath(this.#options.dir, artifact.name);
    placeFile(how, file, path);
    const entry = newEntry(artifact.name, path, artifact.sizeBytes);
    entry.trustedMtimeMs = stats.mtimeMs;
    entry.checkedAtMs = this.#deps.clock.monotonic();
    this.#insert(entry);
    return true;
  }

  /** Evicts until `artifact`, whose bytes are reserved already, fits into the limits. Errors: `limit_exceeded` if it cannot fit. */
  async #evictFor(artifact: Artifact): Promise<void> {
    const { maxBytes } = this.#options;
    // An artifact that is larger than the whole cache is removed after use. Evicting the others for it would gain nothing.
    if (artifact.sizeBytes <= maxBytes) this.#evictWhile(() => this.#sizeBytes + this.#reservedBytes - this.#oversizeBytes > maxBytes);
    await this.#freeFor(0);
  }

  async #freeFor(bytes: number): Promise<void> {
    for (;;) {
      // The free bytes are read first: what a download writes between the two reads must not look like a shortfall.
      const spareBytes = await this.#deps.disk.spareBytes();
      const shortfall = bytes + this.#reservedBytes - (await this.#writtenBytes()) - spareBytes;
      if (shortfall <= 0) return;
      // If the artifact does not even fit into an empty cache, evicting the others would gain nothing.
      if (this.#evictableBytes() < shortfall || !(await this.#freeDisk(shortfall))) throw diskFull({ neededBytes: shortfall });
    }
  }

  /** Bytes that eviction could free now. */
  #evictableBytes(): number {
    let bytes = 0;
    for (const entry of this.#entries.values()) if (this.#isEvictable(entry)) bytes += entry.sizeBytes;
    return bytes;
  }

  async #writtenBytes(): Promise<number> {
    const sizes = await Promise.all([...this.#incoming].map(async (path) => (await stat(path).catch(() => undefined))?.size ?? 0));
    return sizes.reduce((sum, size) => sum + size, 0);
  }

  /** Evicts at least `bytes` if that many can be evicted. Returns false if nothing could be. */
  async #freeDisk(bytes: number): Promise<boolean> {
    const target = this.#sizeBytes - bytes;
    const before = this.#sizeBytes;
    this.#evictWhile(() => this.#sizeBytes > target);
    await this.#deps.trash.settled();
    return this.#sizeBytes < before;
  }

  #evictWhile(needed: () => boolean): void {
    if (!needed()) return;
    this.#sortByUse();
    for (const entry of this.#entries.values()) {
      if (!needed()) return;
      if (this.#isEvictable(entry)) this.#evict(entry);
    }
  }

  #isEvictable({ name }: Entry): boolean {
    return !this.#users.isPinned(name) && !this.#deps.isOnlyCopy(name);
  }

  #evictNamed(name: string): void {
    const entry = this.#entries.get(name);
    if (entry && !this.#deps.isOnlyCopy(name)) this.#evict(entry);
  }

  #evict(entry: Entry): void {
    this.#deps.metrics.evictions.add();
    this.#deps.metrics.evictedBytes.add(entry.sizeBytes);
    this.#remove(entry);
  }

  #reserve(sizeBytes: number, sign: 1 | -1): void {
    this.#reservedBytes += sign * sizeBytes;
    this.#countOversize(sizeBytes, sign);
  }

  #countOversize(sizeBytes: number, sign: 1 | -1): void {
    if (sizeBytes > this.#options.maxBytes) this.#oversizeBytes += sign * sizeBytes;
  }

  #insert(entry: Entry): void {
    this.#entries.set(entry.name, entry);
    this.#sizeBytes += entry.sizeBytes;
    this.#countOversize(entry.sizeBytes, 1);
  }

  #remove(entry: Entry): void {
    this.#entries.delete(entry.name);
    this.#sizeBytes -= entry.sizeBytes;
    this.#countOversize(entry.sizeBytes, -1);
    // A directory without a path is still being built and has no links yet: it will ask for the file again.
    for (const user of this.#users.of(entry.name)) if (user.path !== undefined) this.#deps.retire(user);
    this.#deps.trash.discard(entry.path);
  }
}
