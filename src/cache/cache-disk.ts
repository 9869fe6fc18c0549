import { rm, statfs, writeFile } from "node:fs/promises";
import { makeDir } from "../base/index.ts";
import type { Logger } from "../observability/index.ts";
import { errnosOf, isDiskFull } from "./fs-errors.ts";
import type { Trash } from "./trash.ts";

/** Size and free space of a file system. */
export interface DiskSpace {
  /** Bytes that this user may still write. */
  readonly freeBytes: number;
  readonly totalBytes: number;
}

export interface CacheDiskOptions {
  /** The cache's own directory. */
  readonly dir: string;
  readonly maxBytes: number;
  readonly minFreeBytes: number;
}

export interface CacheDiskDeps {
  readonly logger: Logger;
  readonly trash: Trash;
  /** Default: `statfs`. */
  readonly diskSpace?: ((path: string) => Promise<DiskSpace>) | undefined;
}

/** With less space than this the cache can hold hardly any repository. */
const minUsableBytes = 128 * 1024 ** 2;

/** The part of the disk that the cache leaves free if `minFreeBytes` is more than the whole disk. */
const fallbackShare = 0.1;

/** Maximum attempts of a disk check while another program removes the cache. */
const maxAttempts = 3;

const probe = Buffer.alloc(4096);

/** The disk that holds the cache: how much the cache may still write there. */
export class CacheDisk {
  readonly #options: CacheDiskOptions;
  readonly #deps: CacheDiskDeps;
  #warned = false;

  constructor(options: CacheDiskOptions, deps: CacheDiskDeps) {
    this.#options = options;
    this.#deps = deps;
  }

  /** Free bytes minus those that the cache must leave free; negative if fewer are free. */
  async spareBytes(): Promise<number> {
    // Another program may have removed the directory, and `statfs` needs one.
    await makeDir(this.#options.dir);
    const { freeBytes, totalBytes } = await (this.#deps.diskSpace ?? diskSpaceOf)(this.#options.dir);
    const { minFreeBytes } = this.#options;
    if (minFreeBytes < totalBytes || minFreeBytes === 0) return freeBytes - minFreeBytes;
    const keptBytes = Math.floor(totalBytes * fallbackShare);
    if (!this.#warned) {
      this.#warned = true;
      const fields = { minFreeBytes, diskBytes: totalBytes, keptBytes };
      this.#deps.logger.warn(
        "cache.min_free_bytes is larger than the whole disk of the cache; a tenth of the disk is left free instead",
        fields,
      );
    }
    return freeBytes - keptBytes;
  }

  /**
   * Returns why the cache can take no repositories now and what to do about it; "" if it can. `cachedBytes` is what the cache could free
   * by eviction. Never rejects.
   */
  async checkHealth(cachedBytes: number): Promise<string> {
    for (let attempt = 1; ; attempt++) {
      try {
        return await this.#checkSpace(cachedBytes);
      } catch (error) {
        const errnos = errnosOf(error);
        // Another program is removing the cache, which is no reason to leave the ring.
        if (errnos.has("ENOENT") && attempt < maxAttempts) continue;
        return `the cache cannot be written (${[...errnos].join(", ") || "unknown error"}): check cache.dir and its disk`;
      }
    }
  }

  async #checkSpace(cachedBytes: number): Promise<string> {
    const isFull = await this.#isFull();
    const spareBytes = await this.spareBytes();
    const usableBytes = cachedBytes + (isFull ? Math.min(0, spareBytes) : spareBytes);
    const neededBytes = Math.min(minUsableBytes, this.#options.maxBytes);
    if (usableBytes >= neededBytes) return "";
    return (
      `the cache's disk has room for ${mebibytes(usableBytes)} of repositories and needs ${mebibytes(neededBytes)}: ` +
      "free some space, lower cache.min_free_bytes, or set cache.dir to a larger disk"
    );
  }

  /** Writes a small file, because the number of free bytes shows neither quotas nor missing permissions nor a read-only disk. */
  async #isFull(): Promise<boolean> {
    const path = await this.#deps.trash.newPath();
    try {
      await writeFile(path, probe);
      return false;
    } catch (error) {
      if (isDiskFull(error)) return true;
      throw error;
    } finally {
      await rm(path, { force: true });
    }
  }
}

function mebibytes(bytes: number): string {
  return `${Math.max(0, Math.floor(bytes / 1024 ** 2))} MiB`;
}

async function diskSpaceOf(path: string): Promise<DiskSpace> {
  const { bavail, blocks, bsize } = await statfs(path);
  return { freeBytes: bavail * bsize, totalBytes: blocks * bsize };
}
