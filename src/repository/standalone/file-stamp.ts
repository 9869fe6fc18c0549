import { type BigIntStats, lstatSync } from "node:fs";
import { lstat } from "node:fs/promises";
import { type ByteString, undefinedIfNotFound } from "../../base/index.ts";

/** File systems store times in steps of up to two seconds. Two changes within one step can look like one. */
const timestampGranularityMs = 2500;

/** The result of `stat` at one moment. */
export class FileStamp {
  readonly #stats: BigIntStats;
  /** False if the file changed so recently that `stat` may not show the next change. */
  readonly isStable: boolean;

  constructor(stats: BigIntStats, nowMs: number) {
    this.#stats = stats;
    this.isStable = nowMs - Math.max(Number(stats.mtimeNs / 1_000_000n), Number(stats.ctimeNs / 1_000_000n)) > timestampGranularityMs;
  }

  get kind(): "file" | "directory" | "link" | "other" {
    const stats = this.#stats;
    return stats.isFile() ? "file" : stats.isDirectory() ? "directory" : stats.isSymbolicLink() ? "link" : "other";
  }

  /** Identifies the file itself. It stays the same when the file is written to. */
  get identity(): string {
    return `${this.#stats.dev}:${this.#stats.ino}`;
  }

  get key(): string {
    const { size, mtimeNs, ctimeNs } = this.#stats;
    return `${this.identity}:${size}:${mtimeNs}:${ctimeNs}`;
  }

  /** Whether the file has certainly not changed since `before`. */
  isUnchangedSince(before: FileStamp | undefined): boolean {
    if (!before?.isStable) return false;
    const [old, now] = [before.#stats, this.#stats];
    return (
      old.ino === now.ino && old.mtimeNs === now.mtimeNs && old.ctimeNs === now.ctimeNs && old.size === now.size && old.dev === now.dev
    );
  }
}

/** One scan of the files of a repository. */
export class FileScan {
  readonly nowMs: number;
  /** Whether the kernel has the file attributes in memory. Synchronous calls are much faster then. */
  readonly #warm: boolean;

  constructor(nowMs: number, warm: boolean) {
    this.nowMs = nowMs;
    this.#warm = warm;
  }

  /** Does not follow links. Undefined if the path does not exist. */
  async stamp(path: ByteString): Promise<FileStamp | undefined> {
    return this.#warm ? this.stampNow(path) : this.#toStamp(await lstat(toPath(path), { bigint: true }).catch(undefinedIfNotFound));
  }

  /** The synchronous form of `stamp`. Undefined also if the attributes may not be in memory. */
  stampNow(path: ByteString): FileStamp | undefined {
    if (!this.#warm) return undefined;
    try {
      return this.#toStamp(lstatSync(toPath(path), { bigint: true, throwIfNoEntry: false }));
    } catch (error) {
      return undefinedIfNotFound(error);
    }
  }

  #toStamp(stats: BigIntStats | undefined): FileStamp | undefined {
    return stats && new FileStamp(stats, this.nowMs);
  }
}

/** The parsed content of a file. The file is read again only after a change. */
export class StampedFile<T> {
  readonly #path: ByteString;
  readonly #read: (stamp: FileStamp) => Promise<T | undefined>;
  #cached: { readonly stamp: FileStamp; readonly value: T | undefined } | undefined;

  constructor(path: ByteString, read: (stamp: FileStamp) => Promise<T | undefined>) {
    this.#path = path;
    this.#read = read;
  }

  /** Undefined if there is no file. Errors: those of `read`. */
  async value(scan: FileScan): Promise<T | undefined> {
    const stamp = await scan.stamp(this.#path);
    if (!stamp) {
      this.#cached = undefined;
      return undefined;
    }
    if (this.#cached && stamp.isUnchangedSince(this.#cached.stamp)) return this.#cached.value;
    // If the file changes between `stat` and read, the next scan sees a new stamp and reads again.
    const value = await this.#read(stamp).catch(undefinedIfNotFound);
    this.#cached = { stamp, value };
    return value;
  }
}

/** Converts a path of arbitrary bytes for the platform's functions. */
export function toPath(path: ByteString): string | Buffer {
  // biome-ignore lint/suspicious/noControlCharactersInRegex: all of ASCII
  return /^[\x00-\x7f]*$/.test(path) ? path : Buffer.from(path, "latin1");
}
