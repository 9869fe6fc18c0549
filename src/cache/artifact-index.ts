import type { Clock } from "../base/index.ts";
import type { Artifact } from "../storage/index.ts";
import type { Entry } from "./artifact-entry.ts";
import { ArtifactUsers } from "./artifact-users.ts";
import type { CacheMetrics } from "./cache-metrics.ts";
import { artifactNameOf, partialName } from "./find-artifacts.ts";
import { OversizeArtifacts } from "./oversize-artifacts.ts";
import type { PinnedDir } from "./pinned-dirs.ts";

export interface ArtifactIndexDeps {
  readonly clock: Clock;
  readonly metrics: CacheMetrics;
  /** Whether the store has lost an artifact, so that it must not be evicted. */
  readonly isOnlyCopy: (name: string) => boolean;
  /** Called for each directory that links to a removed artifact, so that no later call gets it. */
  readonly retire: (dir: PinnedDir) => void;
  /** Removes an entry's file from the disk. */
  readonly discard: (entry: Entry) => void;
}

/** Which files the cache has, who uses them, and which to evict: the least recently used first. */
export class ArtifactIndex {
  readonly users = new ArtifactUsers();
  readonly oversize: OversizeArtifacts;
  readonly #maxBytes: number;
  readonly #deps: ArtifactIndexDeps;
  /** Least recently used first, once `#sortByUse` has run. */
  readonly #entries = new Map<string, Entry>();
  #sizeBytes = 0;

  constructor(options: { readonly maxBytes: number }, deps: ArtifactIndexDeps) {
    this.#maxBytes = options.maxBytes;
    this.#deps = deps;
    this.oversize = new OversizeArtifacts(options, deps);
  }

  get sizeBytes(): number {
    return this.#sizeBytes;
  }

  /** Bytes that eviction could free now. */
  get evictableBytes(): number {
    let bytes = 0;
    for (const entry of this.#entries.values()) if (this.#isEvictable(entry)) bytes += entry.sizeBytes;
    return bytes;
  }

  get(name: string): Entry | undefined {
    return this.#entries.get(name);
  }

  /** False once the entry was removed, even if its artifact is cached again. */
  has(entry: Entry): boolean {
    return this.#entries.get(entry.name) === entry;
  }

  all(): readonly Entry[] {
    return [...this.#entries.values()];
  }

  insert(entry: Entry): void {
    this.#entries.set(entry.name, entry);
    this.#sizeBytes += entry.sizeBytes;
  }

  /** Removes an entry and its file, unless that was done before. */
  remove(entry: Entry): void {
    if (!this.has(entry)) return;
    this.#entries.delete(entry.name);
    this.#sizeBytes -= entry.sizeBytes;
    // A directory without a path is still being built and has no links yet: it will ask for the file again.
    for (const user of this.users.of(entry.name)) if (user.path !== undefined) this.#deps.retire(user);
    this.#deps.discard(entry);
  }

  /** Reports that a directory no longer exists, so that the artifacts it linked to may be evicted. */
  release(user: PinnedDir): void {
    this.#sortByUse();
    for (const name of this.users.remove(user)) this.#evictNamed(name);
  }

  /** Evicts an artifact as soon as no directory links to it. */
  drop(name: string): void {
    if (this.users.markForEviction(name)) this.#evictNamed(name);
  }

  /** Evicts until the cache is within `maxBytes`, also once the `incoming` artifacts have arrived. Oversize artifacts do not count. */
  trim(incoming: readonly Artifact[] = []): void {
    let excessBytes = this.#sizeBytes - this.#maxBytes;
    for (const { name, sizeBytes } of incoming) if (!this.oversize.has(name)) excessBytes += sizeBytes;
    if (excessBytes <= 0) return;
    this.evict(excessBytes - this.#oversizeBytes(), (entry) => !this.isOversize(entry));
  }

  /** Evicts oversize artifacts that have been idle for too long, as far as they exceed the limit. */
  expireOversize(): void {
    const expired = new Set(this.#entriesOf(this.oversize.expire()));
    if (expired.size > 0) this.evict(this.#sizeBytes - this.#oversizeBytes() - this.#maxBytes, (entry) => expired.has(entry));
  }

  isOversize(entry: Entry): boolean {
    return this.oversize.has(artifactNameOf(entry.name));
  }

  /** Evicts at least `bytes` of the entries that `isChosen` accepts, if that many can be evicted. Returns false if nothing was. */
  evict(bytes: number, isChosen: (entry: Entry) => boolean = () => true): boolean {
    if (bytes <= 0) return false;
    const before = this.#sizeBytes;
    // Before the loop: evicting the last artifact of a directory must not move others.
    this.#sortByUse();
    for (const entry of this.#entries.values()) {
      if (before - this.#sizeBytes >= bytes) break;
      if (isChosen(entry) && this.#isEvictable(entry)) this.#evictEntry(entry);
    }
    return this.#sizeBytes < before;
  }

  #oversizeBytes(): number {
    return this.#entriesOf(this.oversize.names()).reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
  }

  /** The whole and the partial files of artifacts. */
  #entriesOf(names: Iterable<string>): readonly Entry[] {
    return [...names].flatMap((name) => [this.get(name), this.get(partialName(name))]).filter((entry) => entry !== undefined);
  }

  /** Only an eviction needs the order, so a read costs the same however many artifacts it uses. */
  #sortByUse(): void {
    for (const name of this.users.takeTouched()) {
      const entry = this.#entries.get(name);
      if (!entry) continue;
      this.#entries.delete(name);
      this.#entries.set(name, entry);
    }
  }

  #isEvictable({ name }: Entry): boolean {
    return !this.users.isPinned(name) && !this.#deps.isOnlyCopy(name);
  }

  #evictNamed(name: string): void {
    const entry = this.#entries.get(name);
    if (entry && !this.#deps.isOnlyCopy(name)) this.#evictEntry(entry);
  }

  #evictEntry(entry: Entry): void {
    this.#deps.metrics.evictions.add();
    this.#deps.metrics.evictedBytes.add(entry.sizeBytes);
    this.remove(entry);
  }
}
