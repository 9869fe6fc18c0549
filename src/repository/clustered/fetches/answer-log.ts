import type { FileHandle } from "node:fs/promises";
import { CodedError } from "../../../base/index.ts";
import { blockBytes, FileBlocks, readFully } from "./file-blocks.ts";

/** What all logs hold together. The logs keep it up to date. */
export class AnswerUsage {
  memoryBytes = 0;
  diskBytes = 0;
  readonly blocks = new FileBlocks();
  /** The number of logs so far. */
  logs = 0;
}

interface Piece {
  readonly at: number;
  readonly bytes: Uint8Array;
}

const nothing = new Uint8Array();

/** The bytes of an answer in their order: the first ones in a file, the others in memory. */
export class AnswerLog {
  readonly #usage: AnswerUsage;
  readonly #id: number;
  #file: FileHandle | undefined;
  #pieces: Piece[] = [];
  #endAt = 0;
  #isForgetting = false;
  memoryBytes = 0;
  diskBytes = 0;

  constructor(usage: AnswerUsage) {
    this.#usage = usage;
    this.#id = usage.logs++;
  }

  /** The number of bytes that were appended. */
  get endAt(): number {
    return this.#endAt;
  }

  append(bytes: Uint8Array): void {
    this.#pieces.push({ at: this.#endAt, bytes });
    this.#endAt += bytes.length;
    this.#count(bytes.length, 0);
  }

  /** The bytes from `at` on, as many as are at hand; none at the end. With `isShared`, others will soon read the same. */
  async read(at: number, isShared: boolean): Promise<Uint8Array> {
    if (this.#file && at < this.diskBytes) {
      const index = Math.floor(at / blockBytes);
      const isWhole = (index + 1) * blockBytes <= this.diskBytes;
      if (isShared && isWhole) return (await this.#usage.blocks.read(this.#id, this.#file, index)).subarray(at - index * blockBytes);
      return await readFully(this.#file, at, Buffer.allocUnsafeSlow(Math.min(blockBytes, this.diskBytes - at)));
    }
    const piece = this.#pieces.findLast((candidate) => candidate.at <= at);
    return piece?.bytes.subarray(at - piece.at) ?? nothing;
  }

  /** Frees the memory that only served to read the file once for several readers. */
  rest(): void {
    this.#usage.blocks.forget(this.#id, Math.floor(this.diskBytes / blockBytes));
  }

  /** Moves what is in memory into a file, which `open` gives for the first time. One call at a time. Errors: those of `open` and of the disk. */
  async write(open: () => Promise<FileHandle>): Promise<void> {
    const file = this.#file ?? (await open());
    if (this.#isForgetting) return file === this.#file ? undefined : await file.close();
    this.#file = file;
    const moved = [...this.#pieces];
    const sizeBytes = moved.reduce((sum, { bytes }) => sum + bytes.length, 0);
    const { bytesWritten } = await file.writev(
      moved.map(({ bytes }) => bytes),
      this.diskBytes,
    );
    if (bytesWritten < sizeBytes) throw new CodedError("limit_exceeded", "no disk space left for a response", { sizeBytes });
    // All readers may have passed the file meanwhile.
    if (this.#file !== file) return;
    this.#pieces.splice(0, moved.length);
    this.#count(-sizeBytes, sizeBytes);
  }

  /** Drops what ends at `at` or before. From then on, nothing more goes to the file. */
  forget(at: number): void {
    this.#isForgetting = true;
    for (let [first] = this.#pieces; first && first.at + first.bytes.length <= at; [first] = this.#pieces) {
      this.#pieces.shift();
      this.#count(-first.bytes.length, 0);
    }
    if (!this.#file || this.diskBytes > at) return;
    this.rest();
    this.#count(0, -this.diskBytes);
    // The file has no name, so this removes it. Closing waits for reads and writes that still run.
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
