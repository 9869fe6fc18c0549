import type { ByteString } from "../../base/index.ts";

const empty = Buffer.alloc(0);

/** Bytes that are streamed, or in memory already. */
export type Chunks = AsyncIterable<Uint8Array> | Iterable<Uint8Array>;

/** A pull-based reader of a byte stream. `chunk` and `at` are public for callers that scan many bytes at once. */
export class ByteStream {
  /** The buffered bytes. */
  chunk: Buffer = empty;
  /** The offset of the first unread byte in `chunk`. */
  at = 0;
  readonly #source: AsyncIterator<Uint8Array> | Iterator<Uint8Array>;

  constructor(source: Chunks) {
    this.#source = Symbol.asyncIterator in source ? source[Symbol.asyncIterator]() : source[Symbol.iterator]();
  }

  /** Waits until `count` bytes can be read. Returns false if the stream ends before. */
  async has(count: number): Promise<boolean> {
    while (this.chunk.length - this.at < count) {
      const rest = this.chunk.subarray(this.at);
      if (!(await this.next())) {
        this.chunk = rest;
        return false;
      }
      if (rest.length > 0) this.chunk = Buffer.concat([rest, this.chunk]);
    }
    return true;
  }

  /** Replaces `chunk` by the next bytes. Returns false at the end; `chunk` is empty then. */
  async next(): Promise<boolean> {
    const { done, value } = await this.#source.next();
    this.at = 0;
    this.chunk = done ? empty : Buffer.from(value.buffer, value.byteOffset, value.byteLength);
    return !done;
  }

  /**
   * The synchronous fast path of `until`: also undefined if the delimiter is not buffered yet. Most calls need not wait, and awaiting costs
   * much more.
   */
  bufferedUntil(delimiter: number): ByteString | undefined {
    const start = this.at;
    const end = this.chunk.indexOf(delimiter, start);
    if (end === -1) return undefined;
    this.at = end + 1;
    return this.chunk.toString("latin1", start, end);
  }

  /** Reads up to the next `delimiter`, which is consumed but not returned. Undefined at the end of the stream. */
  async until(delimiter: number): Promise<ByteString | undefined> {
    let text = "";
    for (;;) {
      const end = this.chunk.indexOf(delimiter, this.at);
      if (end !== -1) {
        text += this.chunk.toString("latin1", this.at, end);
        this.at = end + 1;
        return text;
      }
      text += this.chunk.toString("latin1", this.at);
      if (!(await this.next())) return text === "" ? undefined : text;
    }
  }

  async close(): Promise<void> {
    await this.#source.return?.();
  }
}

/** Buffers the content of a small file. */
export async function readAll(content: Chunks): Promise<Buffer> {
  const chunks: Uint8Array[] = [];
  for await (const chunk of content) chunks.push(chunk);
  return Buffer.concat(chunks);
}
