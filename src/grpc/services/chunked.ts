/** Maximum bytes per message. */
const maxMessageBytes = 128 * 1024;

/** Maximum bytes of list items per message. The rest of the message must fit in the remainder of 1 MiB. */
const defaultMaxBytes = 1024 * 1024 - 8192;

/** Groups `items` so that the sizes in a group add up to at most `maxBytes`. A larger item forms its own group. */
export function* chunked<T>(items: Iterable<T>, sizeOf: (item: T) => number, maxBytes: number = defaultMaxBytes): Generator<T[]> {
  const groups = new Chunker(sizeOf, maxBytes);
  for (const item of items) {
    const full = groups.add(item);
    if (full) yield full;
  }
  if (groups.current.length > 0) yield groups.current;
}

/** Like `chunked`, for an async stream of batches. */
export async function* chunkedBatches<T>(batches: AsyncIterable<Iterable<T>>, sizeOf: (item: T) => number): AsyncGenerator<T[]> {
  const groups = new Chunker(sizeOf, defaultMaxBytes);
  for await (const batch of batches) {
    for (const item of batch) {
      const full = groups.add(item);
      if (full) yield full;
    }
  }
  if (groups.current.length > 0) yield groups.current;
}

/** Like `chunked`, for an async stream of items. */
export async function* chunkedAsync<T>(
  items: AsyncIterable<T>,
  sizeOf: (item: T) => number,
  maxBytes: number = defaultMaxBytes,
): AsyncGenerator<T[]> {
  const groups = new Chunker(sizeOf, maxBytes);
  for await (const item of items) {
    const full = groups.add(item);
    if (full) yield full;
  }
  if (groups.current.length > 0) yield groups.current;
}

class Chunker<T> {
  current: T[] = [];
  readonly #sizeOf: (item: T) => number;
  readonly #maxBytes: number;
  #currentBytes = 0;

  constructor(sizeOf: (item: T) => number, maxBytes: number) {
    this.#sizeOf = sizeOf;
    this.#maxBytes = maxBytes;
  }

  /** Returns the previous group if `item` does not fit into it. */
  add(item: T): T[] | undefined {
    const size = this.#sizeOf(item);
    const full = this.current.length > 0 && this.#currentBytes + size > this.#maxBytes ? this.current : undefined;
    if (full) {
      this.current = [];
      this.#currentBytes = 0;
    }
    this.current.push(item);
    this.#currentBytes += size;
    return full;
  }
}

/** Splits `bytes` into chunks of at most `maxBytes`, by default 128 KiB. */
export function* splitBytes(bytes: Uint8Array, maxBytes = maxMessageBytes): Generator<Uint8Array> {
  for (let at = 0; at < bytes.length; at += maxBytes) yield bytes.subarray(at, at + maxBytes);
}
