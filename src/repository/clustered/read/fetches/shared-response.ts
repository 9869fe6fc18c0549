import { abortable, CodedError, sharedAbortController } from "../../../../base/index.ts";
import { blockBytes } from "./file-blocks.ts";
import { ResponseLog, type ResponseUsage } from "./response-log.ts";

export interface SharedResponseDeps {
  /** Computes the response. Called once; its signal aborts when no readers are left. */
  readonly compute: (signal: AbortSignal) => AsyncIterable<Uint8Array>;
  readonly usage: ResponseUsage;
  /** Called after each added chunk. It may spill chunks to the disk. */
  readonly onGrown: () => Promise<void>;
  /** Called once, when the response has ended or no readers are left. */
  readonly onEnd: (outcome: "complete" | "failed" | "abandoned") => void;
}

/** A larger chunk is pack data, so more will follow soon. Smaller ones are progress messages. */
const packChunkBytes = 4096;

interface Reader {
  at: number;
}

/**
 * A response that is computed once for any number of readers, each from its beginning. The fastest reader sets the pace, and the others
 * read from the log.
 */
export class SharedResponse {
  readonly log: ResponseLog;
  readonly #deps: SharedResponseDeps;
  readonly #source: AsyncIterator<Uint8Array>;
  readonly #stop = sharedAbortController();
  readonly #readers = new Set<Reader>();
  #step: Promise<void> | undefined;
  #end: "complete" | "failed" | "abandoned" | undefined;
  #failure: unknown;
  #isOpen = true;
  #wasShared = false;
  #onMoved = () => {};

  constructor(deps: SharedResponseDeps) {
    this.#deps = deps;
    this.log = new ResponseLog(deps.usage);
    this.#source = deps.compute(this.#stop.signal)[Symbol.asyncIterator]();
  }

  get hasReaders(): boolean {
    return this.#readers.size > 0;
  }

  /** Whether it had more than one reader. */
  get wasShared(): boolean {
    return this.#wasShared;
  }

  /** Yields the response from its beginning. Not allowed after `close`. Errors: those of the computation, the signal's reason. */
  async *read(signal: AbortSignal): AsyncGenerator<Uint8Array, void, undefined> {
    const reader: Reader = { at: 0 };
    this.#wasShared ||= this.log.endAt > 0 || this.hasReaders;
    this.#readers.add(reader);
    try {
      for (;;) {
        const chunk = await this.log.read(reader.at, this.#readers.size > 1);
        reader.at += chunk.length;
        this.#moved();
        if (chunk.length > 0) yield chunk;
        else if (this.#end === undefined) await abortable(this.#next(), signal);
        else if (reader.at === this.log.endAt) break;
      }
      if (this.#end === "failed") throw this.#failure;
    } finally {
      this.#readers.delete(reader);
      this.#moved();
      if (!this.hasReaders) this.log.evictBlocks();
      if (!this.hasReaders && this.#end === undefined) this.#abandon();
    }
  }

  /** Takes no further readers, and keeps only what the present ones still need. The fastest of them then waits for the others. */
  close(): void {
    this.#isOpen = false;
    this.#moved();
  }

  #moved(): void {
    if (this.#isOpen) return;
    this.log.discardUpTo(this.#slowestAt());
    this.#onMoved();
  }

  #slowestAt(): number {
    let at = this.log.endAt;
    for (const reader of this.#readers) at = Math.min(at, reader.at);
    return at;
  }

  /** Adds the next chunk, once for all readers that wait for it. */
  #next(): Promise<void> {
    this.#step ??= this.#grow().finally(() => {
      this.#step = undefined;
    });
    return this.#step;
  }

  async #grow(): Promise<void> {
    while (!this.#isOpen && this.#slowestAt() < this.log.endAt) {
      await new Promise<void>((resolve) => {
        this.#onMoved = resolve;
      });
    }
    const chunks: Uint8Array[] = [];
    let sizeBytes = 0;
    let end: "complete" | "failed" | undefined;
    try {
      for (;;) {
        const { done, value } = await this.#source.next();
        if (done) {
          end = "complete";
          break;
        }
        chunks.push(value);
        sizeBytes += value.length;
        if (this.#readers.size < 2 || value.length < packChunkBytes || sizeBytes + packChunkBytes > blockBytes) break;
      }
    } catch (error) {
      this.#failure = error;
      end = "failed";
    }
    if (sizeBytes > 0) {
      this.log.append(chunks.length === 1 ? (chunks[0] as Uint8Array) : Buffer.concat(chunks, sizeBytes));
      await this.#deps.onGrown();
    }
    if (end) this.#finish(end);
  }

  #abandon(): void {
    this.#finish("abandoned");
    this.#stop.abort(new CodedError("cancelled", "the response has no readers left"));
    void Promise.resolve(this.#source.return?.()).catch(() => {});
  }

  #finish(end: "complete" | "failed" | "abandoned"): void {
    if (this.#end !== undefined) return;
    this.#end = end;
    this.#deps.onEnd(end);
  }
}
