import { type ByteString, CodedError } from "../../../base/index.ts";
import type { ByteStream } from "../byte-stream.ts";

const blockBytes = 512;
/** Longer pax extended headers are rejected. They hold paths. */
const maxExtensionBytes = 1024 * 1024;

/** The header of a tar entry. */
export interface TarHeader {
  readonly type: "file" | "directory" | "link" | "other";
  /** A directory's path ends with a slash. */
  readonly path: ByteString;
  readonly linkTarget: ByteString;
  readonly mode: number;
  readonly modifiedSeconds: number;
  readonly sizeBytes: number;
  /** The raw header blocks, preceded by any extended headers. */
  readonly blocks: Buffer;
}

const types: Readonly<Partial<Record<string, TarHeader["type"]>>> = { 0: "file", "\0": "file", 5: "directory", 2: "link" };

/** Reads a tar archive as git writes it. */
export class TarReader {
  /** The id of the archived commit; empty if a tree was archived. Known once `next` has returned the first file. */
  comment: ByteString = "";
  readonly #stream: ByteStream;
  #remainingBytes = 0;

  constructor(stream: ByteStream) {
    this.#stream = stream;
  }

  /** Reads the next file's header. The previous file's content must have been consumed. Undefined at the end of the archive. */
  async next(): Promise<TarHeader | undefined> {
    const blocks: Buffer[] = [];
    let extensions: ReadonlyMap<string, ByteString> = new Map();
    for (;;) {
      const block = await this.#take(blockBytes);
      if (block[0] === 0) return undefined;
      blocks.push(block);
      const type = text(block, 156, 1) || "\0";
      const sizeBytes = number(block, 124, 12);
      if (type === "x" || type === "g") {
        if (sizeBytes > maxExtensionBytes) throw new CodedError("internal", "git wrote a tar header that is too long", { sizeBytes });
        const content = await this.#take(padded(sizeBytes));
        const records = readExtensions(content.subarray(0, sizeBytes));
        blocks.push(content);
        if (type === "g") this.comment = records.get("comment") ?? "";
        else extensions = records;
        continue;
      }
      const directory = text(block, 345, 155);
      const extendedSize = extensions.get("size");
      this.#remainingBytes = extendedSize === undefined ? sizeBytes : Number(extendedSize);
      return {
        type: types[type] ?? "other",
        path: extensions.get("path") ?? (directory === "" ? "" : `${directory}/`) + text(block, 0, 100),
        linkTarget: extensions.get("linkpath") ?? text(block, 157, 100),
        mode: number(block, 100, 8),
        modifiedSeconds: number(block, 136, 12),
        sizeBytes: this.#remainingBytes,
        blocks: Buffer.concat(blocks),
      };
    }
  }

  /** Yields the content of the current file. */
  async *content(): AsyncGenerator<Buffer> {
    const padding = padded(this.#remainingBytes) - this.#remainingBytes;
    while (this.#remainingBytes > 0) {
      if (!(await this.#stream.has(1))) throw truncatedError();
      const { chunk, at } = this.#stream;
      const part = chunk.subarray(at, at + this.#remainingBytes);
      this.#stream.at += part.length;
      this.#remainingBytes -= part.length;
      yield part;
    }
    await this.#take(padding);
  }

  async #take(count: number): Promise<Buffer> {
    if (!(await this.#stream.has(count))) throw truncatedError();
    const { chunk, at } = this.#stream;
    this.#stream.at += count;
    return chunk.subarray(at, at + count);
  }
}

/** Rounds `sizeBytes` up to whole blocks. */
export function padded(sizeBytes: number): number {
  return Math.ceil(sizeBytes / blockBytes) * blockBytes;
}

function truncatedError(): CodedError {
  return new CodedError("git_failed", "git wrote an archive without an end");
}

function text(block: Buffer, from: number, length: number): ByteString {
  const end = block.indexOf(0, from);
  return block.toString("latin1", from, end === -1 ? from + length : Math.min(end, from + length));
}

function number(block: Buffer, from: number, length: number): number {
  return checkNonNegative(Number.parseInt(text(block, from, length), 8) || 0);
}

/** A negative size would seek back to an earlier header and loop forever. */
function checkNonNegative(value: number): number {
  if (!Number.isSafeInteger(value) || value < 0) throw new CodedError("internal", "a tar header has an invalid number");
  return value;
}

/** Each record has the form `LENGTH KEY=VALUE\n`. */
function readExtensions(content: Buffer): ReadonlyMap<string, ByteString> {
  const records = new Map<string, ByteString>();
  for (let at = 0; at < content.length; ) {
    const length = checkNonNegative(Number.parseInt(content.toString("latin1", at, at + 10), 10));
    const record = content.toString("latin1", at, at + length);
    const match = /^\d+ ([^=]+)=(.*)\n$/s.exec(record);
    if (!match) throw new CodedError("internal", "git wrote a tar header in an unknown form");
    if (match[1] === "size") checkNonNegative(Number(match[2]));
    records.set(match[1] as string, match[2] as string);
    at += length;
  }
  return records;
}
