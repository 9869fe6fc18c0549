/** A request body up to this size is buffered until the response begins. */
const maxBufferedBytes = 1024 * 1024;

/** A request body that can be read twice if it is small. */
export class ReplayableBody {
  readonly #source: AsyncIterator<Uint8Array>;
  readonly #buffered: Uint8Array[] = [];
  #bufferedBytes = 0;
  #overflowed = false;
  #ended = false;

  constructor(source: AsyncIterable<Uint8Array>) {
    this.#source = source[Symbol.asyncIterator]();
  }

  /** True if `read` still yields the whole body. */
  get replayable(): boolean {
    return !this.#overflowed;
  }

  /** Yields the bytes read before, then the rest of the source. Only one reader at a time. */
  async *read(): AsyncGenerator<Uint8Array> {
    yield* this.#buffered;
    while (!this.#ended) {
      const item = await this.#source.next();
      if (item.done) {
        this.#ended = true;
        return;
      }
      this.#buffer(item.value);
      yield item.value;
    }
  }

  /** Closes the source. */
  async close(): Promise<void> {
    this.#ended = true;
    await this.#source.return?.();
  }

  #buffer(chunk: Uint8Array): void {
    if (this.#overflowed) return;
    this.#bufferedBytes += chunk.length;
    if (this.#bufferedBytes > maxBufferedBytes) {
      this.#overflowed = true;
      this.#buffered.length = 0;
    } else this.#buffered.push(chunk);
  }
}
