import { stat } from "node:fs/promises";
import { Mutex } from "../base/index.ts";
import type { Artifact } from "../storage/index.ts";
import type { ArtifactIndex } from "./artifact-index.ts";
import type { CacheDisk } from "./cache-disk.ts";
import { diskFull } from "./fs-errors.ts";
import type { Trash } from "./trash.ts";

export interface CacheSpaceDeps {
  readonly index: ArtifactIndex;
  readonly disk: Pick<CacheDisk, "spareBytes">;
  readonly trash: Trash;
}

/** The unit of `Stats.blocks`. */
const blockBytes = 512;

/** Makes room on the disk by eviction, and reserves it for running downloads. */
export class CacheSpace {
  readonly #deps: CacheSpaceDeps;
  /** Serializes measuring the disk and evicting: concurrent calls would each evict for the same shortfall. */
  readonly #lock = new Mutex();
  /** The artifacts that are being downloaded, by the path of their file. */
  readonly #incoming = new Map<string, Artifact>();

  constructor(deps: CacheSpaceDeps) {
    this.#deps = deps;
  }

  /** Bytes that running downloads have written. */
  async writtenBytes(): Promise<number> {
    const files = await Promise.all([...this.#incoming.keys()].map((path) => stat(path).catch(() => undefined)));
    // Parallel ranges leave holes.
    return files.reduce((sum, stats) => sum + (stats ? Math.min(stats.size, stats.blocks * blockBytes) : 0), 0);
  }

  /** Counts an artifact that is downloaded to `path` against the limits, until the result is disposed. */
  reserve(artifact: Artifact, path: string): Disposable {
    this.#incoming.set(path, artifact);
    return { [Symbol.dispose]: () => void this.#incoming.delete(path) };
  }

  /** Evicts until the reserved artifacts fit into the cache and onto the disk. Errors: `limit_exceeded` if the disk is too small. */
  async fitReserved(signal: AbortSignal): Promise<void> {
    const { index } = this.#deps;
    // An artifact that was just installed may still be reserved.
    index.trim([...this.#incoming.values()].filter(({ name }) => !index.get(name)));
    await this.ensureFree(0, signal);
  }

  /** Evicts until `bytes` more can be written beside the artifacts. Errors: `limit_exceeded` if the disk is too small. */
  async ensureFree(bytes: number, signal: AbortSignal): Promise<void> {
    await this.#lock.run(async () => {
      for (;;) {
        const shortfall = await this.#shortfall(bytes);
        if (shortfall <= 0) return;
        // If the artifact does not even fit into an empty cache, evicting the others would gain nothing.
        if (this.#deps.index.evictableBytes < shortfall || !(await this.#evict(shortfall))) throw diskFull({ neededBytes: shortfall });
      }
    }, signal);
  }

  /** Evicts `bytes`, or as much as it can, whatever the disk reports as free. */
  async free(bytes: number, signal: AbortSignal): Promise<void> {
    await this.#lock.run(() => this.#evict(bytes), signal);
  }

  /** Evicts oversize artifacts if the disk has less free space than the cache must leave. */
  async reclaimOversize(signal: AbortSignal): Promise<void> {
    const { index, trash } = this.#deps;
    await this.#lock.run(async () => {
      if (index.evict(await this.#shortfall(0), (entry) => index.isOversize(entry))) await trash.settled();
    }, signal);
  }

  async #shortfall(bytes: number): Promise<number> {
    // The free bytes are read first: what a download writes between the two reads must not look like a shortfall.
    const spareBytes = await this.#deps.disk.spareBytes();
    const reservedBytes = [...this.#incoming.values()].reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
    return bytes + reservedBytes - (await this.writtenBytes()) - spareBytes;
  }

  async #evict(bytes: number): Promise<boolean> {
    const hasEvicted = this.#deps.index.evict(bytes);
    await this.#deps.trash.settled();
    return hasEvicted;
  }
}
