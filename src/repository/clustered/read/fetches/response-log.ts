import type { FileHandle } from "node:fs/promises";
import { CodedError } from "../../../../base/index.ts";
import { blockBytes, FileBlocks, readFully } from "./file-blocks.ts";

/** The total memory and disk usage of all logs, which keep it up to date. */
export class ResponseUsage {
  memoryBytes = 0;
  diskBytes = 0;
  readonly blocks = new FileBlocks();
  /** The number of logs so far. */
  logs = 0;
}

interface Chunk {
  readonly at: number;
  readonly bytes: Uint8Array;
}

const nothing = new Uint8Array();

/** The bytes of a response in order: the first ones in a file, the others in memory. */
export class ResponseLog {
  readonly #usage: ResponseUsage;
  readonly #id: number;
  #file: FileHandle | undefined;
  #chunks: Chunk[] = [];
  #endAt = 0;
  #isDiscarding = false;
  memoryBytes = 0;
  diskBytes = 0;

  constructor(usage: ResponseUsage) {
    this.#usage = usage;
    this.#id = usage.logs++;
  }

  /** The number of bytes that were appended. */
  get endAt(): number {
    return this.#endAt;
  }

  append(bytes: Uint8Array): void {
    this.#chunks.push({ at: this.#endAt, bytes });
    this.#endAt += bytes.length;
    this.#count(bytes.length, 0);
  }

  /** The available bytes from `at` on; empty at the end. With `isShared`, others will soon read the same. */
  async read(at: number, isShared: boolean): Promise<Uint8Array> {
    if (this.#file && at < this.diskBytes) {
      const index = Math.floor(at / blockBytes);
      const isWhole = (index + 1) * blockBytes <= this.diskBytes;
      if (isShared && isWhole) return (await this.#usage.blocks.read(this.#id, this.#file, index)).subarray(at - index * blockBytes);
      return await readFully(this.#file, at, Buffer.allocUnsafeSlow(Math.min(blockBytes, this.diskBytes - at)));
    }
    const chunk = this.#chunks.findLast((candidate) => candidate.at <= at);
    return chunk?.bytes.subarray(at - chunk.at) ?? nothing;
  }

  /** Evicts the cached blocks of the file, which only serve concurrent readers. */
  evictBlocks(): void {
    this.#usage.blocks.evict(this.#id, Math.floor(this.diskBytes / blockBytes));
  }

  /**
   * Spills the bytes in memory to a file, which `open` provides on first use. One call at a time. Errors: those of `open` and of the disk.
   */
  async write(open: () => Promise<FileHandle>): Promise<void> {
    const file = this.#file ?? (await open());
    if (this.#isDiscarding) return file === this.#file ? undefined : await file.close();
    this.#file = file;
    const moved = [...this.#chunks];
    const sizeBytes = moved.reduce((sum, { bytes }) => sum + bytes.length, 0);
    const { bytesWritten } = await file.writev(
      moved.map(({ bytes }) => bytes),
      this.diskBytes,
    );
    if (bytesWritten < sizeBytes) throw new CodedError("limit_exceeded", "no disk space left for a response", { sizeBytes });
    // All readers may have passed the file meanwhile.
    if (this.#file !== file) return;
    this.#chunks.splice(0, moved.length);
    this.#count(-sizeBytes, sizeBytes);
  }

  /** Drops what ends at `at` or before. From then on, nothing more goes to the file. */
  discardUpTo(at: number): void {
    this.#isDiscarding = true;
    for (let [first] = this.#chunks; first && first.at + first.bytes.length <= at; [first] = this.#chunks) {
      this.#chunks.shift();
      this.#count(-first.bytes.length, 0);
    }
    if (!this.#file || this.diskBytes > at) return;
    this.evictBlocks();
    this.#count(0, -this.diskBytes);
    // The file is unlinked, so this removes it. Closing waits for pending reads and writes.
    this.#file.close().catch(() => {});
    this.#file = undefined;
  }

  #count(memoryBytes: number, diskBytes: number): void {
    this.memoryBytes += memoryBytes;
    this.diskBytes += diskBytes;
    this.#usage.memoryBytes += memoryBytes;
    this.#usage.diskBytes += diskBytes;
  }
}
