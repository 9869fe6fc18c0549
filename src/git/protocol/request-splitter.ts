import { parsePktLength } from "./pkt-line.ts";

/**
 * Splits a protocol version 2 connection into requests, each of which ends with a flush packet. The bytes of a request are streamed as they
 * arrive. Bytes that are not valid packets belong to the current request.
 */
export class RequestSplitter {
  readonly #source: AsyncIterator<Uint8Array>;
  #chunk: Uint8Array = new Uint8Array();
  #hasEnded = false;

  constructor(source: AsyncIterable<Uint8Array>) {
    this.#source = source[Symbol.asyncIterator]();
  }

  /** The next request, which must be read to its end before another. Undefined at the end of the stream or after an empty request. */
  async next(): Promise<AsyncIterableIterator<Uint8Array> | undefined> {
    if (this.#chunk.length === 0 && !(await this.#fill())) return undefined;
    // The flush packet that ends the connection may arrive in pieces.
    for (let start = this.#chunk; start.length < 4 && (await this.#fill()); start = this.#chunk) {
      this.#chunk = Buffer.concat([start, this.#chunk]);
    }
    const request = this.#request();
    const { value: first } = await request.next();
    if (!first || Buffer.from(first).toString("latin1") === "0000") return undefined;
    return prepended(first, request);
  }

  async *#request(): AsyncGenerator<Uint8Array, void, undefined> {
    const header = Buffer.alloc(4);
    let [headerBytes, payloadBytes, isPackets] = [0, 0, true];
    while (this.#chunk.length > 0 || (await this.#fill())) {
      const chunk = this.#chunk;
      let at = 0;
      while (at < chunk.length && isPackets) {
        if (payloadBytes > 0) {
          const skipped = Math.min(payloadBytes, chunk.length - at);
          payloadBytes -= skipped;
          at += skipped;
          continue;
        }
        header[headerBytes++] = chunk[at++] as number;
        if (headerBytes < 4) continue;
        headerBytes = 0;
        const length = parsePktLength(header);
        isPackets = length !== undefined;
        if (length === 0) {
          this.#chunk = chunk.subarray(at);
          yield chunk.subarray(0, at);
          return;
        }
        payloadBytes = Math.max(0, (length ?? 0) - 4);
      }
      this.#chunk = new Uint8Array();
      yield chunk;
    }
  }

  async #fill(): Promise<boolean> {
    while (!this.#hasEnded) {
      const { done, value } = await this.#source.next();
      if (done) this.#hasEnded = true;
      else if (value.length > 0) {
        this.#chunk = value;
        return true;
      }
    }
    return false;
  }
}

/** Unlike a generator, this lets the reader stop without ending the request. */
function prepended(first: Uint8Array, rest: AsyncGenerator<Uint8Array, void, undefined>): AsyncIterableIterator<Uint8Array> {
  let isFirst = true;
  return {
    [Symbol.asyncIterator]() {
      return this;
    },
    next: async () => {
      if (!isFirst) return await rest.next();
      isFirst = false;
      return { done: false, value: first };
    },
  };
}
